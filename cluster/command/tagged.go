package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/client"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// tagDeed is all there is to a command about what a client has begun under a tag: a watch, a lock, an election.
type tagDeed struct {
	kind  opcode.Code
	check func(*client.Clients, string) error
	do    func(*client.Clients, string, *event.Event)
}

// Tagged is the order to do such a deed.
type Tagged struct {
	Tag  string
	deed *tagDeed
}

func onTag(d *tagDeed) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return order(d.kind, &Tagged{p.tag(), d}) }
}

// Args implements control.Order.
func (o *Tagged) Args() []string { return []string{o.Tag} }

// Check implements cluster.Action.
func (o *Tagged) Check(w *cluster.Cluster) error { return o.deed.check(w.Clients(), o.Tag) }

// Do implements cluster.Action.
func (o *Tagged) Do(w *cluster.Cluster, e *event.Event) { o.deed.do(w.Clients(), o.Tag, e) }
