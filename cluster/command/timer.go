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

// Timer leaves the election timers of members so many ticks.
type Timer struct {
	Members []raft.ID
	Ticks   int
}

func parseTimer(p *lineParser) *Call {
	return order(opcode.SetTimer, &Timer{p.firstMembers(), int(p.number(1, clock.MaxTicks))})
}

// Args implements control.Order.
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
	e.Command().Action = &Timer{able, o.Ticks} // history knows whom it was done to
	w.SetTimers(able, o.Ticks, e)
}

// Fit implements Fitting.
func (o *Timer) Fit(had, have int) control.ClusterAction {
	return &Timer{fitMembers(o.Members, had, have), o.Ticks}
}

// untimed refuses members without an election timer.
func untimed(m *state.MemberView) errdefs.Reason {
	if m.InitialCheck {
		return errdefs.MemberInInitialCheck
	}
	return rests(m)
}
