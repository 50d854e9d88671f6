package cluster

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// deliver brings a message to its receiver, or loses it.
func (c *Cluster) deliver(it *event.ScheduledEvent, e *event.Event) bool {
	msg := it.Msg
	m := c.member(msg.To)
	e.Member, e.Incarnation, e.Op, e.Causes[0] = m.ID(), m.Incarnation(), msg.Op, msg.SentBy
	switch {
	case it.Delivery == transport.DroppedByCut || c.net.At(msg.From, msg.To).Cut:
		e.Note.Code = event.LinkCut
	case it.Delivery == transport.DroppedByLoss:
		e.Note.Code = event.LinkLossy
	case it.Delivery == transport.DroppedMisaddressed:
		e.Note.Code = event.WrongAddress
	case !m.Up():
		e.Note.Code = event.ReceiverDown
	case c.clusterIDMismatch(msg.ClusterID, m.ClusterID()):
		e.Err = apierr.ErrClusterIDMismatch
	case m.Deliver(msg, e):
		c.delivered++
		return true
	default: // the sender was removed
		e.Err = apierr.ErrMemberRemoved.Error()
		m.NotifyRemoved(msg.From, e.ID)
	}
	e.Kind = event.Lost
	c.dropped++
	c.reportLoss(msg, !m.Up() || e.Err == apierr.ErrClusterIDMismatch, e.ID)
	return true
}

// route decides when a message arrives, and what becomes of it.
func (c *Cluster) route(msg *transport.Message) (at clock.Time, delivery transport.Delivery) {
	if msg.Type == raft.MsgSnap {
		at, delivery = c.net.Stream(msg.From, msg.To, msg.Type, c.now, c.streamTime(msg.Size))
	} else {
		at, delivery = c.net.Route(msg.From, msg.To, msg.Type, c.now)
	}
	if c.misaddressed(msg) {
		delivery = transport.DroppedMisaddressed
	}
	return at, delivery
}

// send routes one message.
func (c *Cluster) send(msg *transport.Message) {
	at, delivery := c.route(msg)
	if delivery == transport.Held {
		c.held = append(c.held, transport.InFlight{Message: msg, DeliverAt: at, Held: true})
		return
	}
	c.queue.Push(at, event.ScheduledEvent{Task: event.Task{Kind: event.Deliver, Msg: msg}, Member: msg.To, Delivery: delivery})
}

func (c *Cluster) appendSent(e *event.Event, msg *transport.Message) {
	if len(c.sentArena)+len(e.Sent)+1 > cap(c.sentArena) {
		c.sentArena = make([]*transport.Message, 0, 512+len(e.Sent))
	}
	start := len(c.sentArena)
	if len(e.Sent) > 0 && start >= len(e.Sent) && &c.sentArena[start-len(e.Sent)] == &e.Sent[0] {
		start -= len(e.Sent) // the list is the arena's tail: it grows in place
	} else {
		c.sentArena = append(c.sentArena, e.Sent...)
	}
	c.sentArena = append(c.sentArena, msg)
	e.Sent = c.sentArena[start:len(c.sentArena):len(c.sentArena)]
}

// opOf is the client operation that a message serves: that of its newest entry, or of what it answers.
func (c *Cluster) opOf(msg *raft.Message) api.OpID {
	switch {
	case len(msg.Entries) > 0 && msg.Type == raft.MsgApp:
		last := msg.Entries[len(msg.Entries)-1]
		op, _ := c.proposals.get(last.Term, last.Index)
		return op
	case msg.Type == raft.MsgHeartbeat, msg.Type == raft.MsgHeartbeatResp:
		return 0
	}
	return api.OpID(msg.Origin.Op)
}

// streamTime is how long a link needs for a database.
func (c *Cluster) streamTime(bytes int64) clock.Time {
	return clock.Time(bytes) * clock.Second / clock.Time(c.config.Timing.SnapshotRate)
}

// reportToSender tells the sender of a message what became of it, as its connection does.
func (c *Cluster) reportToSender(msg *transport.Message, arrived bool, by uint64) {
	delay := (c.config.Timing.LinkMin + c.config.Timing.LinkMax) / 2
	w := event.Task{Kind: event.PeerReport, Msg: msg, Arrived: arrived, Cause: by}
	c.after(delay, event.ScheduledEvent{Task: w, Member: msg.From, Incarnation: msg.SenderIncarnation})
}

// reportLoss reports what a sender notices: a broken stream, and that nobody takes its connection or what it sends. A cut or
// lossy link swallows messages in silence.
func (c *Cluster) reportLoss(msg *transport.Message, rejected bool, by uint64) {
	switch {
	case msg.Type == raft.MsgSnap:
		c.reportToSender(msg, false, by)
	case msg.Type == raft.MsgApp && rejected && c.replicating(msg):
		c.reportToSender(msg, false, by)
	}
}

// misaddressed says whether the sender believes that the receiver listens elsewhere: what it sends arrives nowhere.
func (c *Cluster) misaddressed(msg *transport.Message) bool {
	m := c.member(msg.From)
	if !m.Up() {
		return false
	}
	to := m.Member(msg.To)
	if to == nil || len(to.PeerURLs) == 0 || slices.Contains(to.PeerURLs, api.PeerURL(uint64(msg.To))) {
		return false
	}
	listens := func(url string) bool { return slices.Contains(api.PeerURLs(c.externalURLs[msg.To], msg.To), url) }
	return !slices.ContainsFunc(to.PeerURLs, listens)
}

// selectable says whether clients choose the member by themselves: while some have just started, one that answers.
func (c *Cluster) selectable(id raft.ID) bool {
	answers := func(m *server.Server) bool { return m.AcceptsClients() && m.Serving() }
	m := c.member(id)
	return answers(m) || m.AcceptsClients() && !slices.ContainsFunc(c.members, answers)
}

// replicating says whether the sender of a message still runs, and sends its receiver more before it hears of the last.
func (c *Cluster) replicating(msg *transport.Message) bool {
	m := c.member(msg.From)
	return m.Up() && m.Incarnation() == msg.SenderIncarnation && slices.ContainsFunc(m.Raft().Progress, func(p raft.Progress) bool {
		return p.ID == msg.To && p.State == raft.Replicate
	})
}

// peerRequestFailed is what becomes of a question that reaches nobody: who asked for a client asks again.
func (c *Cluster) peerRequestFailed(w *event.Task, from raft.ID) {
	if w.Kind == event.PeerRequest {
		c.retryRequest(w.Op, from, w.Cause)
	}
}

// retryRequest lets a member take up a client's request once more a little later.
func (c *Cluster) retryRequest(op api.OpID, at raft.ID, by uint64) {
	if o, _ := c.clients.Op(op); o != nil && o.State == api.OpPending {
		c.after(
			server.LeaseRetryInterval,
			event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, From: at, Op: op, Cause: by}, Member: at},
		)
	}
}

// peerDeliverable says whether a question or an answer still finds its way.
func (c *Cluster) peerDeliverable(it *event.ScheduledEvent) bool {
	if c.net.At(it.From, it.Member).Cut {
		c.peerRequestFailed(&it.Task, it.From)
		return false
	}
	if o, _ := c.clients.Op(it.Op); it.Kind == event.PeerRequest && it.Op != 0 {
		return o != nil && o.State == api.OpPending
	}
	return true
}
