package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

var releaseSpec = &Spec{
	Name: "release", Usage: "release [#ID | A->B]", Example: "release", parse: parseRelease, slots: []slot{aHeld},
}

// Release delivers the selected held messages. The zero selector releases all of them.
type Release struct{ transport.MessageSelector }

func parseRelease(p *lineParser) *Call {
	if !p.more() {
		return actionCall(opcode.Release, &Release{})
	}
	if id, ok := p.messageID(); ok || p.err != nil {
		return actionCall(opcode.Release, &Release{transport.MessageSelector{MsgID: id}})
	}
	l := p.links(true)
	l.OneWay = l.From != 0 || l.To != 0 // any->any selects all held messages
	return actionCall(opcode.Release, &Release{transport.MessageSelector{LinkSelector: l}})
}

// Args implements control.ClusterAction.
func (o *Release) Args() []string {
	if o.MsgID == 0 && o.From == raft.None && o.To == raft.None {
		return nil
	}
	return messageWords(o.MessageSelector)
}

// Check implements cluster.Action.
func (o *Release) Check(w *cluster.Cluster) error {
	held, err := w.CheckMessages(o.MessageSelector)
	if err == nil && o.MsgID != 0 && !held {
		return &errdefs.CommandError{Reason: errdefs.MessageNotHeld, N: int64(o.MsgID)}
	}
	return err
}

// Do implements cluster.Action.
func (o *Release) Do(w *cluster.Cluster, e *event.Event) { w.Release(o.MessageSelector, e) }
