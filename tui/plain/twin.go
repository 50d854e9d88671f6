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
	c := t.Compare()
	return i18n.Comparison(l, t.Labels(l), &c)
}

// execTwin executes the twin command.
func (t *repl) execTwin(c *command.Call) {
	if c.Difference == nil && c.Name == "" {
		t.explain("twin")
		t.compared = nil
		t.followTwin()
		return
	}
	var err error
	if t.twin, err = twin.Exec(t.twin, t.s, c); err != nil {
		t.printError(err)
		return
	}
	t.compared = nil
	if t.followTwin(); t.twin == nil {
		t.say("plain.one-run")
	}
}

// followTwin synchronizes the twin and prints the comparison if it has changed.
func (t *repl) followTwin() {
	if t.twin == nil {
		return
	}
	if err := t.twin.Follow(); err != nil {
		t.printError(err)
		t.printError(t.endTwin())
		return
	}
	if c, err := t.twin.Rejected(); err != nil && c != t.rejected {
		t.rejected = c
		t.print(i18n.RejectedInRun(t.lang(), c.Text, true) + i18n.Error(t.lang(), err))
	}
	lines := Compare(t.lang(), t.twin)
	if !slices.Equal(lines, t.compared) {
		for _, line := range lines {
			t.printSpeakable(line)
		}
	}
	t.compared = lines
}

// endTwin closes the twin, if there is one.
func (t *repl) endTwin() error {
	if t.twin == nil {
		return nil
	}
	err := t.twin.Close()
	t.twin, t.rejected, t.compared = nil, nil, nil
	return err
}

// membersWithoutFsync returns the current members of the side on which fsync is off, or nil.
func (t *repl) membersWithoutFsync() []*state.MemberView {
	if s := t.twin.WithoutFsync(t.s); s != nil {
		return slices.Clone(s.View().Members)
	}
	return nil
}

// reportSurvivingData lists the disks whose unsynced data survived a power loss, so that a user who wants to see data
// loss knows to try again.
func (t *repl) reportSurvivingData(before []*state.MemberView) {
	if lucky := explain.UnsyncedSurvivors(before, t.membersWithoutFsync()); len(lucky) > 0 {
		t.sentence(i18n.Text("result-more.lucky-disk").In(t.lang(), "members", i18n.MemberList(t.lang(), lucky)))
	}
}
