package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/client"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// tagOp defines a command that acts on a tagged client operation, such as a watch, lock or election.
type tagOp struct {
	kind  opcode.Code
	check func(*client.Clients, string) error
	do    func(*client.Clients, string, *event.Event)
}

// TagAction is the cluster action of a command such as unwatch or unlock, which acts on the client operation with the
// given tag.
type TagAction struct {
	Tag string
	op  *tagOp
}

func onTag(d *tagOp) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return actionCall(d.kind, &TagAction{p.tag(), d}) }
}

// Args implements control.ClusterAction.
func (o *TagAction) Args() []string { return []string{o.Tag} }

// Check implements cluster.Action.
func (o *TagAction) Check(w *cluster.Cluster) error { return o.op.check(w.Clients(), o.Tag) }

// Do implements cluster.Action.
func (o *TagAction) Do(w *cluster.Cluster, e *event.Event) { o.op.do(w.Clients(), o.Tag, e) }
