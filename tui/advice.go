package tui

import (
	"etcdscope/cluster/event"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n/whytext"
	"etcdscope/raft"
)

// triedAdvice caches the remedy for the banner's situation, because trying one takes longer than a frame.
type triedAdvice struct {
	about  adviceKey
	remedy whatif.Remedy
}

// adviceKey holds what a remedy depends on.
type adviceKey struct {
	command *event.Event // the user's latest command
	kind    explain.Kind
	member  raft.ID
	n       int
}

// advise implements screen.Input.Advise. It tries the banner's advice on a copy of the run, and replaces advice that
// does not work with a remedy that does.
func (x *explainer) advise(m *explain.Situation) (hint string, usual bool) {
	if m.Kind != explain.NoQuorum && m.Kind != explain.AlreadyBootstrapped && m.Kind != explain.ProposalLost {
		return "", true
	}
	s, _ := x.clock.shownSession()
	if about := (adviceKey{s.LastUserCommand(), m.Kind, m.Member, m.N}); about != x.advice.about {
		// A failed trial leaves the remedy empty, so that no advice is given.
		remedy, _ := whatif.Advise(s, m)
		x.advice = triedAdvice{about, remedy}
	}
	switch kind := x.advice.remedy.Kind; {
	case m.Kind == explain.ProposalLost: // writing again helps only if nothing needs repair
		return "", kind == whatif.Wait || kind == whatif.Unneeded
	case m.Kind == explain.NoQuorum && kind == whatif.HealAll:
		return "", true
	}
	return whytext.RemedyHint(x.look.lang, &x.advice.remedy), false
}
