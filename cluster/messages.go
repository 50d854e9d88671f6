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

// deliver delivers a message to its receiver or drops it.
func (c *Cluster) deliver(it *event.ScheduledEvent, e *event.Event) bool {
	msg := it.Msg
	m := c.member(msg.To)
	e.Member, e.Incarnation, e.Op, e.Causes[0] = m.ID(), m.Incarnation(), msg.Op, msg.SendEvent
	switch {
	case it.Delivery == transport.DroppedByCut || c.net.Link(msg.From, msg.To).Cut:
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
	default: // the sender has been removed from the cluster
		e.Err = apierr.ErrMemberRemoved.Error()
		m.NotifyRemoved(msg.From, e.ID)
	}
	e.Kind = event.Lost
	c.dropped++
	c.reportLoss(msg, !m.Up() || e.Err == apierr.ErrClusterIDMismatch, e.ID)
	return true
}

// route returns the arrival time and outcome of a message that is sent now.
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

// send schedules the delivery of a message, or holds it.
func (c *Cluster) send(msg *transport.Message) {
	at, delivery := c.route(msg)
	if delivery == transport.Held {
		c.held = append(c.held, transport.InFlight{Message: msg, DeliverAt: at, Held: true})
		return
	}
	c.queue.Push(at, event.ScheduledEvent{
		Task: event.Task{Kind: event.Deliver, Msg: msg}, Member: msg.To, Delivery: delivery,
	})
}

// sentArenaLen is small, because one event keeps all the messages in its arena alive, and they can be large.
const sentArenaLen = 16

func (c *Cluster) appendSent(e *event.Event, msg *transport.Message) {
	if len(c.sentArena)+len(e.Sent)+1 > cap(c.sentArena) {
		c.sentArena = make([]*transport.Message, 0, sentArenaLen+len(e.Sent))
	}
	start := len(c.sentArena)
	if len(e.Sent) > 0 && start >= len(e.Sent) && &c.sentArena[start-len(e.Sent)] == &e.Sent[0] {
		start -= len(e.Sent) // e.Sent is at the end of the arena, so it can grow in place
	} else {
		c.sentArena = append(c.sentArena, e.Sent...)
	}
	c.sentArena = append(c.sentArena, msg)
	e.Sent = c.sentArena[start:len(c.sentArena):len(c.sentArena)]
}

// opOf returns the client operation to which a message belongs: the operation that proposed the message's last entry,
// or the operation of the message being responded to.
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

// streamTime returns the time needed to transfer a snapshot of the given size.
func (c *Cluster) streamTime(bytes int64) clock.Time {
	return clock.Time(bytes) * clock.Second / clock.Time(c.config.Timing.SnapshotRate)
}

// reportToSender tells the sender whether a message arrived, as etcd's transport does.
func (c *Cluster) reportToSender(msg *transport.Message, arrived bool, by uint64) {
	delay := (c.config.Timing.LinkMin + c.config.Timing.LinkMax) / 2
	w := event.Task{Kind: event.PeerReport, Msg: msg, Delivered: arrived, Cause: by}
	c.after(delay, event.ScheduledEvent{Task: w, Member: msg.From, Incarnation: msg.SenderIncarnation})
}

// reportLoss reports the losses that a sender can detect: a failed snapshot transfer, and a MsgApp that the receiver
// refused during replication. Other messages are lost silently.
func (c *Cluster) reportLoss(msg *transport.Message, rejected bool, by uint64) {
	switch {
	case msg.Type == raft.MsgSnap:
		c.reportToSender(msg, false, by)
	case msg.Type == raft.MsgApp && rejected && c.replicating(msg):
		c.reportToSender(msg, false, by)
	}
}

// misaddressed reports whether the sender cannot reach the receiver because all the peer URLs that the sender has for
// the receiver are wrong.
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

// selectable reports whether clients may choose the member as their endpoint. A member that is not ready yet qualifies
// only if no other member is ready.
func (c *Cluster) selectable(id raft.ID) bool {
	ready := func(m *server.Server) bool { return m.AcceptsClients() && m.Serving() && !m.Stopping() }
	m := c.member(id)
	return ready(m) || m.AcceptsClients() && !slices.ContainsFunc(c.members, ready)
}

// replicating reports whether the sender of msg is still running and has the receiver in the Replicate state.
func (c *Cluster) replicating(msg *transport.Message) bool {
	m := c.member(msg.From)
	return m.Up() && m.Incarnation() == msg.SenderIncarnation &&
		slices.ContainsFunc(m.Raft().Progress, func(p raft.Progress) bool {
			return p.ID == msg.To && p.State == raft.StateReplicate
		})
}

// peerRequestFailed handles a peer request that could not be delivered, by retrying the client request that caused it.
func (c *Cluster) peerRequestFailed(w *event.Task, from raft.ID) {
	if w.Kind == event.PeerRequest {
		c.retryRequest(w.Op, from, w.Cause)
	}
}

// retryRequest makes a member process a pending client request again after a short delay.
func (c *Cluster) retryRequest(op api.OpID, at raft.ID, by uint64) {
	if o, _ := c.clients.Op(op); o != nil && o.State == api.OpPending {
		c.after(
			server.LeaseRetryInterval,
			event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, From: at, Op: op, Cause: by}, Member: at},
		)
	}
}

// peerDeliverable reports whether a peer request or response should be delivered: its link is not cut, and its client
// request, if any, is still pending.
func (c *Cluster) peerDeliverable(it *event.ScheduledEvent) bool {
	if c.net.Link(it.From, it.Member).Cut {
		c.peerRequestFailed(&it.Task, it.From)
		return false
	}
	if o, _ := c.clients.Op(it.Op); it.Kind == event.PeerRequest && it.Op != 0 {
		return o != nil && o.State == api.OpPending
	}
	return true
}
