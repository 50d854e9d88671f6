package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

var healSpec = &Spec{
	Name: "heal", Usage: "heal [A B | A->B]", Example: "heal", parse: parseHeal, slots: []slot{anEnd},
}

// Heal clears the faults on the selected links, or on all links if From is raft.None.
type Heal struct{ transport.LinkSelector }

func parseHeal(p *lineParser) *Call {
	if !p.more() {
		return actionCall(opcode.Heal, &Heal{})
	}
	first := p.peek()
	l := p.links(false)
	if p.err == nil && l.OneWay && l.From == 0 {
		p.invalid(first, "heal, heal n1 any")
	}
	return actionCall(opcode.Heal, &Heal{l})
}

// Args implements control.ClusterAction.
func (o *Heal) Args() []string {
	if o.From == raft.None {
		return nil
	}
	return []string{linkWords(o.LinkSelector)}
}

// Check implements cluster.Action.
func (o *Heal) Check(w *cluster.Cluster) error { return w.CheckLinks(o.LinkSelector) }

// Do implements cluster.Action.
func (o *Heal) Do(w *cluster.Cluster, e *event.Event) { w.Heal(o.LinkSelector, e) }
