package command

import (
	"strconv"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

var timerSpec = &Spec{
	Name: "timer", Usage: "timer " + memberList + " TICKS", Example: "timer n2 3", parse: parseTimer,
	slots: []slot{aMemberOf, anything},
}

// Timer sets the number of ticks left on the election timers of members.
type Timer struct {
	Members []raft.ID
	Ticks   int
}

func parseTimer(p *lineParser) *Call {
	return order(opcode.SetTimer, &Timer{p.firstMembers(), int(p.number(1, clock.MaxTicks))})
}

// Args implements control.ClusterAction.
func (o *Timer) Args() []string {
	return []string{strings.Join(memberWords(o.Members), ","), strconv.Itoa(o.Ticks)}
}

// Check implements cluster.Action.
func (o *Timer) Check(w *cluster.Cluster) error {
	_, err := w.Eligible(o.Members, untimed)
	return err
}

// Do implements cluster.Action.
func (o *Timer) Do(w *cluster.Cluster, e *event.Event) {
	able, _ := w.Eligible(o.Members, untimed)
	e.Command().Action = &Timer{able, o.Ticks} // record only the affected members
	w.SetTimers(able, o.Ticks, e)
}

// Resize implements Resizable.
func (o *Timer) Fit(had, have int) control.ClusterAction {
	return &Timer{fitMembers(o.Members, had, have), o.Ticks}
}

// requireTimer returns the reason why m has no election timer, or "" if it has one.
func untimed(m *state.MemberView) errdefs.Reason {
	if m.InitialCheck {
		return errdefs.MemberInInitialCheck
	}
	return rests(m)
}
