package tui

import (
	"slices"

	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// A disk may write by itself what no fsync has asked for. A user who then cuts the power without fsync sees no loss,
// and must not take that for the rule.

// forgetful is the run that goes on without fsync, or nil: there a power cut shows what that is for, and a kill does
// not.
func (m *Model) forgetful() *session.Session { return m.other.twin.Forgetful(m.s) }

// forgetting are the members of that run as they are now.
func (m *Model) forgetting() []*state.MemberView {
	if s := m.forgetful(); s != nil {
		return slices.Clone(s.View().Members)
	}
	return nil
}

// tellLuck says after a power cut which disks have kept everything, though some of it was not synced.
func (m *Model) tellLuck(before []*state.MemberView) {
	if lucky := explain.Lucky(before, m.forgetting()); len(lucky) > 0 {
		l := m.lang
		m.say(i18n.Text("result-more.lucky-disk").In(l, "members", i18n.Members(l, lucky)))
	}
}
