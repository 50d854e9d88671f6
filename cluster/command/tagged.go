package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/client"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// tagOp defines a command that acts on a tagged client operation, such as a watch, lock or election.
type tagDeed struct {
	kind  opcode.Code
	check func(*client.Clients, string) error
	do    func(*client.Clients, string, *event.Event)
}

// TagAction is the cluster action of a command such as unwatch or unlock, which acts on the client operation with the
// given tag.
type Tagged struct {
	Tag  string
	deed *tagDeed
}

func onTag(d *tagDeed) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return order(d.kind, &Tagged{p.tag(), d}) }
}

// Args implements control.ClusterAction.
func (o *Tagged) Args() []string { return []string{o.Tag} }

// Check implements cluster.Action.
func (o *Tagged) Check(w *cluster.Cluster) error { return o.deed.check(w.Clients(), o.Tag) }

// Do implements cluster.Action.
func (o *Tagged) Do(w *cluster.Cluster, e *event.Event) { o.deed.do(w.Clients(), o.Tag, e) }
