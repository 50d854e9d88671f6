package cluster

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/raft"
)

// deliver brings a message to its receiver, or loses it.
func (c *Cluster) deliver(it *event.Due, e *event.Event) bool {
	msg := it.Msg
	m := c.member(msg.To)
	e.Member, e.Inc, e.Op, e.Causes[0] = m.ID(), m.Inc(), msg.Op, msg.SentBy
	switch {
	case it.Fate == event.LostCut || c.net.At(msg.From, msg.To).Cut:
		e.Note.Code = event.LinkCut
	case it.Fate == event.LostLuck:
		e.Note.Code = event.LinkLossy
	case it.Fate == event.LostAddress:
		e.Note.Code = event.ReceiverMoved
	case !m.Up():
		e.Note.Code = event.ReceiverDown
	case c.apart(msg.Cluster, m.ClusterID()):
		e.Err = event.ErrClusterID
	case m.Deliver(msg, e):
		c.delivered++
		return true
	default: // the sender was removed
		e.Err = event.ErrRemovedMember.Error()
		m.NotifyRemoved(msg.From, e.ID)
	}
	e.Kind = event.Lost
	c.dropped++
	c.lost(msg, !m.Up() || e.Err == event.ErrClusterID, e.ID)
	return true
}

// route decides when a message arrives, and what becomes of it.
func (c *Cluster) route(msg *event.Message) (at clock.Time, fate event.Fate) {
	if msg.Type == raft.MsgSnap {
		at, fate = c.net.Stream(msg.From, msg.To, msg.Type, c.now, c.streamTime(msg.Size))
	} else {
		at, fate = c.net.Route(msg.From, msg.To, msg.Type, c.now)
	}
	if c.misaddressed(msg) {
		fate = event.LostAddress
	}
	return at, fate
}

// launch routes one message.
func (c *Cluster) launch(msg *event.Message) {
	at, fate := c.route(msg)
	if fate == event.Waits {
		c.held = append(c.held, event.Flight{Message: msg, DeliverAt: at, Held: true})
		return
	}
	c.queue.Push(at, event.Due{Work: event.Work{Kind: event.Deliver, Msg: msg}, Member: msg.To, Fate: fate})
}

func (c *Cluster) keepSent(e *event.Event, msg *event.Message) {
	if len(c.sent)+len(e.Sent)+1 > cap(c.sent) {
		c.sent = make([]*event.Message, 0, 512+len(e.Sent))
	}
	start := len(c.sent)
	if len(e.Sent) > 0 && start >= len(e.Sent) && &c.sent[start-len(e.Sent)] == &e.Sent[0] {
		start -= len(e.Sent) // the list is the arena's tail: it grows in place
	} else {
		c.sent = append(c.sent, e.Sent...)
	}
	c.sent = append(c.sent, msg)
	e.Sent = c.sent[start:len(c.sent):len(c.sent)]
}

// opOf is the client operation that a message serves: that of its newest entry, or of what it answers.
func (c *Cluster) opOf(msg *raft.Message) event.OpID {
	switch {
	case len(msg.Entries) > 0 && msg.Type == raft.MsgApp:
		last := msg.Entries[len(msg.Entries)-1]
		op, _ := c.proposals.get(last.Term, last.Index)
		return op
	case msg.Type == raft.MsgHeartbeat, msg.Type == raft.MsgHeartbeatResp:
		return 0
	}
	return event.OpID(msg.Origin.Op)
}

// streamTime is how long a link needs for a database.
func (c *Cluster) streamTime(bytes int64) clock.Time {
	return clock.Time(bytes) * clock.Second / clock.Time(c.config.Timing.SnapshotRate)
}

// report tells the sender of a message what became of it, as its connection does.
func (c *Cluster) report(msg *event.Message, arrived bool, by uint64) {
	delay := (c.config.Timing.LinkMin + c.config.Timing.LinkMax) / 2
	w := event.Work{Kind: event.PeerReport, Msg: msg, Arrived: arrived, Cause: by}
	c.after(delay, event.Due{Work: w, Member: msg.From, Inc: msg.SenderInc})
}

// lost reports what a sender notices: a broken stream, and that nobody takes its connection or what it sends. A cut or
// lossy link swallows messages in silence.
func (c *Cluster) lost(msg *event.Message, refused bool, by uint64) {
	switch {
	case msg.Type == raft.MsgSnap:
		c.report(msg, false, by)
	case msg.Type == raft.MsgApp && refused && c.sendsAhead(msg):
		c.report(msg, false, by)
	}
}

// misaddressed says whether the sender believes that the receiver listens elsewhere: what it sends arrives nowhere.
func (c *Cluster) misaddressed(msg *event.Message) bool {
	m := c.member(msg.From)
	if !m.Up() {
		return false
	}
	to := m.Member(msg.To)
	if to == nil || len(to.PeerURLs) == 0 || slices.Contains(to.PeerURLs, event.PeerURL(uint64(msg.To))) {
		return false
	}
	listens := func(url string) bool { return slices.Contains(event.URLs(c.given[msg.To], msg.To), url) }
	return !slices.ContainsFunc(to.PeerURLs, listens)
}

// serves says whether clients choose the member by themselves: while some have just started, one that answers.
func (c *Cluster) serves(id raft.ID) bool {
	answers := func(m *server.Server) bool { return m.AcceptsClients() && m.Serving() }
	m := c.member(id)
	return answers(m) || m.AcceptsClients() && !slices.ContainsFunc(c.members, answers)
}

// sendsAhead says whether the sender of a message still runs, and sends its receiver more before it hears of the last.
func (c *Cluster) sendsAhead(msg *event.Message) bool {
	m := c.member(msg.From)
	return m.Up() && m.Inc() == msg.SenderInc && slices.ContainsFunc(m.Raft().Progress, func(p raft.Progress) bool {
		return p.ID == msg.To && p.State == raft.Replicate
	})
}

// unanswered is what becomes of a question that reaches nobody: who asked for a client asks again.
func (c *Cluster) unanswered(w *event.Work, from raft.ID) {
	if w.Kind == event.PeerRequest {
		c.askAgain(w.Op, from, w.Cause)
	}
}

// askAgain lets a member take up a client's request once more a little later.
func (c *Cluster) askAgain(op event.OpID, at raft.ID, by uint64) {
	if o, _ := c.clients.Op(op); o != nil && o.State == event.OpPending {
		c.after(
			server.LeaseRetryInterval,
			event.Due{Work: event.Work{Kind: event.ClientRequest, From: at, Op: op, Cause: by}, Member: at},
		)
	}
}

// peerArrives says whether a question or an answer still finds its way.
func (c *Cluster) peerArrives(it *event.Due) bool {
	if c.net.At(it.From, it.Member).Cut {
		c.unanswered(&it.Work, it.From)
		return false
	}
	if o, _ := c.clients.Op(it.Op); it.Kind == event.PeerRequest && it.Op != 0 {
		return o != nil && o.State == event.OpPending
	}
	return true
}
