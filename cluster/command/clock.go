package command

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

var clockSpec = &Spec{
	Name: "clock", Usage: "clock " + memberList + " RATE|+TIME|-TIME", Example: "clock n1 2.0", parse: parseClock,
	slots: []slot{aMemberOf, anything},
}

// Clock changes the clocks of members. If Duration is nonzero, their wall clocks jump by that amount. Otherwise their
// clock rate is set to Rate, in thousandths of the nominal rate.
type Clock struct {
	Members  []raft.ID
	Duration clock.Time
	Rate     int64
}

func parseClock(p *lineParser) *Call {
	ids := p.firstMembers()
	rate := p.take()
	if strings.HasPrefix(rate.Text, "+") || strings.HasPrefix(rate.Text, "-") {
		return actionCall(opcode.SetClock, &Clock{Members: ids, Duration: p.jump(rate)})
	}
	value, err := strconv.ParseFloat(rate.Text, 64)
	thousandths := math.Round(value * clock.NominalRate)
	if p.err == nil && (err != nil || !clock.IsDecimal(rate.Text) || thousandths > maxRate*clock.NominalRate) {
		p.invalid(rate, clockUsage)
	}
	return actionCall(opcode.SetClock, &Clock{Members: ids, Rate: int64(thousandths)})
}

// jump parses a signed wall clock offset such as +1h or -30s.
func (p *lineParser) jump(w shellwords.Word) clock.Time {
	sign := w.Text[:1]
	by, ticks := p.durationOf(shellwords.Word{Text: w.Text[1:], Col: w.Col + 1})
	if p.err == nil && (ticks != 0 || by == 0) {
		p.invalid(w, clockUsage)
	}
	if sign == "-" {
		return -by
	}
	return by
}

// clockUsage lists example arguments: stopped, slow, nominal and fast rates, and two jumps.
const clockUsage = "0, 0.5, 1, 2, 100, +1h, -30s"

// maxRate is the highest clock rate, as a multiple of the nominal rate.
const maxRate = 100

// Args implements control.ClusterAction.
func (o *Clock) Args() []string {
	rate := strconv.FormatFloat(float64(o.Rate)/clock.NominalRate, 'f', -1, 64)
	switch {
	case o.Duration > 0:
		rate = "+" + o.Duration.Short()
	case o.Duration < 0:
		rate = "-" + (-o.Duration).Short()
	}
	return []string{strings.Join(memberWords(o.Members), ","), rate}
}

// Check implements cluster.Action.
func (o *Clock) Check(w *cluster.Cluster) error {
	if len(o.Members) == 0 {
		return &errdefs.CommandError{Reason: errdefs.MembersRequired}
	}
	return cmp.Or(w.CheckMembers(o.Members), cluster.CheckDuration(max(o.Duration, -o.Duration)))
}

// Do implements cluster.Action.
func (o *Clock) Do(w *cluster.Cluster, e *event.Event) {
	if o.Duration != 0 {
		w.SetWallClock(o.Members, e)
		return
	}
	w.SetClockRate(o.Members, o.Rate, e)
}

// Resize implements Resizable.
func (o *Clock) Resize(had, have int) control.ClusterAction {
	return &Clock{resizeMembers(o.Members, had, have), o.Duration, o.Rate}
}
