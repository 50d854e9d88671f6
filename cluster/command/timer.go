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
	return actionCall(opcode.SetTimer, &Timer{p.firstMembers(), int(p.number(1, clock.MaxTicks))})
}

// Args implements control.ClusterAction.
func (o *Timer) Args() []string {
	return []string{strings.Join(memberWords(o.Members), ","), strconv.Itoa(o.Ticks)}
}

// Check implements cluster.Action.
func (o *Timer) Check(w *cluster.Cluster) error {
	_, err := w.Eligible(o.Members, requireTimer)
	return err
}

// Do implements cluster.Action.
func (o *Timer) Do(w *cluster.Cluster, e *event.Event) {
	eligible, _ := w.Eligible(o.Members, requireTimer)
	e.Command().Action = &Timer{eligible, o.Ticks} // record only the affected members
	w.SetTimers(eligible, o.Ticks, e)
}

// Resize implements Resizable.
func (o *Timer) Resize(had, have int) control.ClusterAction {
	return &Timer{resizeMembers(o.Members, had, have), o.Ticks}
}

// requireTimer returns the reason why m has no election timer, or "" if it has one.
func requireTimer(m *state.MemberView) errdefs.Reason {
	if m.InitialCheck {
		return errdefs.MemberInInitialCheck
	}
	return requireUp(m)
}
