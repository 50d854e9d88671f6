package plain

import (
	"slices"

	"etcdscope/cluster/command"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/twin"
)

// Compare describes the state of a run and its twin, and where they diverged.
func Compare(l i18n.Lang, t *twin.Twin) []string {
	d, v := t.Difference(), t.Right().View()
	c := t.Compare()
	return i18n.Comparison(l, i18n.Sides(l, d.Change, d.Orders(), t.Left().View().Config, v.Config), &c)
}

// execTwin executes the twin command.
func (t *talk) orderTwin(c *command.Call) {
	if c.Difference == nil && c.Name == "" {
		t.explain("twin")
		t.compared = nil
		t.beside()
		return
	}
	var err error
	if t.twin, err = twin.Order(t.twin, t.s, c); err != nil {
		t.complain(err)
		return
	}
	t.compared = nil
	if t.beside(); t.twin == nil {
		t.say("plain.one-run")
	}
}

// followTwin synchronizes the twin and prints the comparison if it has changed.
func (t *talk) beside() {
	if t.twin == nil {
		return
	}
	if err := t.twin.Follow(); err != nil {
		t.complain(err)
		t.complain(t.endTwin())
		return
	}
	if c, err := t.twin.Refused(); err != nil && c != t.refused {
		t.refused = c
		t.print(i18n.RejectedOnSide(t.lang(), c.Text, true) + i18n.Error(t.lang(), err))
	}
	lines := Compare(t.lang(), t.twin)
	if !slices.Equal(lines, t.compared) {
		for _, line := range lines {
			t.hear(line)
		}
	}
	t.compared = lines
}

// endTwin closes the twin, if there is one.
func (t *talk) endTwin() error {
	if t.twin == nil {
		return nil
	}
	err := t.twin.Close()
	t.twin, t.refused, t.compared = nil, nil, nil
	return err
}

// membersWithoutFsync returns the current members of the side on which fsync is off, or nil.
func (t *talk) forgetting() []*state.MemberView {
	if s := t.twin.Forgetful(t.s); s != nil {
		return slices.Clone(s.View().Members)
	}
	return nil
}

// reportSurvivingData lists the disks whose unsynced data survived a power loss, so that a user who wants to see data
// loss knows to try again.
func (t *talk) luck(before []*state.MemberView) {
	if lucky := explain.UnsyncedSurvivors(before, t.forgetting()); len(lucky) > 0 {
		t.sentence(i18n.Text("result-more.lucky-disk").In(t.lang(), "members", i18n.MembersAloud(t.lang(), lucky)))
	}
}
