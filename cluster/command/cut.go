package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
)

var cutSpec = &Spec{
	Name: "cut", Usage: "cut A B | cut A->B", Example: "cut n1->n2", parse: parseCut,
	slots: []slot{anEnd},
}

// Cut disconnects the link between two members, in one or both directions.
type Cut struct{ transport.LinkSelector }

func parseCut(p *lineParser) *Call { return actionCall(opcode.Cut, &Cut{p.links(false)}) }

// Args implements control.ClusterAction.
func (o *Cut) Args() []string { return []string{linkWords(o.LinkSelector)} }

// Check implements cluster.Action.
func (o *Cut) Check(w *cluster.Cluster) error { return w.CheckLinks(o.LinkSelector) }

// Do implements cluster.Action.
func (o *Cut) Do(w *cluster.Cluster, e *event.Event) { w.Cut(o.LinkSelector, e) }
