package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
)

var duplicateSpec = &Spec{
	Name: "dup", Usage: "dup #ID", Example: "dup #17", parse: parseDuplicate, slots: []slot{aMessage},
}

// Duplicate delivers an in-flight message a second time.
type Duplicate struct{ transport.MessageSelector }

func parseDuplicate(p *lineParser) *Call {
	id, ok := p.messageID()
	if !ok && p.more() {
		p.invalid(p.peek(), p.spec.Usage)
	} else if !ok {
		p.missing()
	}
	return actionCall(opcode.Duplicate, &Duplicate{transport.MessageSelector{MsgID: id}})
}

// Args implements control.ClusterAction.
func (o *Duplicate) Args() []string { return messageWords(o.MessageSelector) }

// Check implements cluster.Action.
func (o *Duplicate) Check(w *cluster.Cluster) error {
	_, err := w.CheckMessages(o.MessageSelector)
	return err
}

// Do implements cluster.Action.
func (o *Duplicate) Do(w *cluster.Cluster, e *event.Event) { w.Duplicate(o.MessageSelector, e) }
