package command

import (
	"cmp"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
)

var delaySpec = &Spec{
	Name: "delay", Usage: "delay A B DURATION | delay A->B DURATION", Example: "delay n1->n3 50ms",
	parse: parseDelay, slots: []slot{anEnd},
}

// Delay adds latency to links until they are healed. A delay given in Ticks is converted to Duration by Call.Resolve.
type Delay struct {
	transport.LinkSelector
	Duration clock.Time
	Ticks    int
}

func parseDelay(p *lineParser) *Call {
	l := p.links(false)
	t, ticks := p.duration()
	return actionCall(opcode.Delay, &Delay{l, t, ticks})
}

// Args implements control.ClusterAction.
func (o *Delay) Args() []string {
	return []string{linkWords(o.LinkSelector), clock.FormatSpan(o.Duration, o.Ticks)}
}

// Check implements cluster.Action.
func (o *Delay) Check(w *cluster.Cluster) error {
	return cmp.Or(w.CheckLinks(o.LinkSelector), cluster.CheckDuration(o.Duration))
}

// Do implements cluster.Action.
func (o *Delay) Do(w *cluster.Cluster, e *event.Event) { w.Delay(o.LinkSelector, o.Duration, e) }

// resolve implements tickResolver.
func (o *Delay) resolve(tick clock.Time) control.ClusterAction {
	if o.Duration != 0 {
		return o
	}
	return &Delay{LinkSelector: o.LinkSelector, Duration: clock.Time(o.Ticks) * tick}
}
