package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
)

var holdSpec = &Spec{
	Name: "hold", Usage: "hold #ID | hold A->B [KIND...]", Example: "hold leader->n3 append", parse: parseHold,
	slots: []slot{aLink, aKind},
}

// Hold suspends delivery of one message, or of all future matching messages on the selected links, until they are
// released.
type Hold struct{ transport.MessageSelector }

func parseHold(p *lineParser) *Call {
	if id, ok := p.messageID(); ok || p.err != nil {
		return actionCall(opcode.Hold, &Hold{transport.MessageSelector{MsgID: id}})
	}
	return actionCall(opcode.Hold, &Hold{transport.MessageSelector{LinkSelector: p.links(true), Types: p.kinds()}})
}

// Args implements control.ClusterAction.
func (o *Hold) Args() []string { return messageWords(o.MessageSelector) }

// Check implements cluster.Action.
func (o *Hold) Check(w *cluster.Cluster) error {
	held, err := w.CheckMessages(o.MessageSelector)
	if held {
		return &errdefs.CommandError{Reason: errdefs.MessageHeld, N: int64(o.MsgID)}
	}
	return err
}

// Do implements cluster.Action.
func (o *Hold) Do(w *cluster.Cluster, e *event.Event) { w.Hold(o.MessageSelector, e) }
