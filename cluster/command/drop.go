package command

import (
	"strconv"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
)

var dropSpec = &Spec{
	Name: "drop", Usage: "drop #ID | drop A->B [KIND...] | drop A->B PERCENT%", Example: "drop n1->n2 append",
	parse: parseDrop,
	slots: []slot{aLink, aKind},
}

// Drop discards messages that are in flight.
type Drop struct{ transport.MessageSelector }

// Loss makes links drop the given percentage of future messages.
type Loss struct {
	transport.LinkSelector
	Percent int
}

func parseDrop(p *lineParser) *Call {
	if id, ok := p.messageID(); ok || p.err != nil {
		return actionCall(opcode.Drop, &Drop{transport.MessageSelector{MsgID: id}})
	}
	l := p.links(true)
	if w := p.peek(); strings.HasSuffix(w.Text, "%") && p.more() {
		p.take()
		return actionCall(opcode.Loss, &Loss{l, int(p.numberIn(w, strings.TrimSuffix(w.Text, "%"), 0, 100))})
	}
	return actionCall(opcode.Drop, &Drop{transport.MessageSelector{LinkSelector: l, Types: p.kinds()}})
}

// Args implements control.ClusterAction.
func (o *Drop) Args() []string { return messageWords(o.MessageSelector) }

// Check implements cluster.Action.
func (o *Drop) Check(w *cluster.Cluster) error {
	_, err := w.CheckMessages(o.MessageSelector)
	return err
}

// Do implements cluster.Action.
func (o *Drop) Do(w *cluster.Cluster, e *event.Event) { w.Drop(o.MessageSelector, e) }

// Args implements control.ClusterAction.
func (o *Loss) Args() []string {
	return []string{linkWords(o.LinkSelector), strconv.Itoa(o.Percent) + "%"}
}

// Check implements cluster.Action.
func (o *Loss) Check(w *cluster.Cluster) error {
	if o.Percent < 0 || o.Percent > 100 {
		return &errdefs.CommandError{Reason: errdefs.BadLoss, N: int64(o.Percent)}
	}
	return w.CheckLinks(o.LinkSelector)
}

// Do implements cluster.Action.
func (o *Loss) Do(w *cluster.Cluster, e *event.Event) { w.SetLoss(o.LinkSelector, o.Percent, e) }
