package cluster

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// host implements server.Host. It is the environment in which one member runs.
type host struct {
	cluster *Cluster
	server  *server.Server
}

// newMember returns a new member with its own host.
func (c *Cluster) newMember(id raft.ID) *server.Server {
	h := &host{cluster: c}
	h.server = server.New(id, h, c.config, c.dir, c.origin)
	return h.server
}

// Now returns the simulation time.
func (h *host) Now() clock.Time { return h.cluster.now }

// Schedule schedules a task for the member. The task is discarded if the member stops first.
func (h *host) Schedule(at clock.Time, w event.Task) {
	h.cluster.queue.Push(at, event.ScheduledEvent{Task: w, Member: h.server.ID(), Incarnation: h.server.Incarnation()})
}

// Send sends a Raft message.
func (h *host) Send(msg *transport.Message, e *event.Event) {
	c := h.cluster
	c.grow(msg.To) // a corrupt file may name any member
	c.lastMsg++
	msg.ID, msg.SentAt, msg.Op = c.lastMsg, c.now, c.opOf(&msg.Message)
	msg.ClusterID = h.server.ClusterID()
	c.appendSent(e, msg)
	c.send(msg)
}

// Respond sends a response to a client. If the response is a connection reset for a watch, the client reconnects
// immediately.
func (h *host) Respond(to api.OpID, r *api.Response, by uint64) {
	c := h.cluster
	if o, _ := c.clients.Op(to); r.Err == apierr.ErrConnReset && o != nil && o.Mode() == api.Streaming {
		c.clients.Reconnect(to, by)
		return
	}
	r.Header = h.server.Header()
	r.LeaseRead = r.Leader != raft.None && c.member(r.Leader).UsesLeaseReads() && c.config.On(config.RuleReadIndex)
	it := event.ScheduledEvent{
		Task: event.Task{Kind: event.ClientResponse, Op: to, Cause: by, Response: r}, Member: h.server.ID(),
	}
	latency := c.config.Timing.Client
	switch {
	case r.Backup != nil:
		latency += c.streamTime(r.Backup.Size)
	case r.Batches != nil:
		it.Kind, it.Incarnation = event.WatchEvent, h.server.Incarnation()
	}
	c.after(latency, it)
}

// ClientReady reports whether the client can receive a response, that is, it is neither paused nor reading slowly.
func (h *host) ClientReady(op api.OpID) bool { return !h.cluster.clients.IsSlowWatcher(op) }

// ConnectedSince reports whether the peer has been running, and the links in both directions uncut, since the given
// time.
func (h *host) ConnectedSince(to raft.ID, since clock.Time) bool {
	c, self := h.cluster, h.server.ID()
	return c.connected(self, to) && c.member(to).StartedAt() <= since && c.net.ConnectedSince(self, to) <= since &&
		c.net.ConnectedSince(to, self) <= since
}

// ActiveSince returns the time at which the current connection to a peer was established, or false if there is none.
func (h *host) ActiveSince(to raft.ID) (clock.Time, bool) {
	c, self := h.cluster, h.server.ID()
	if !c.connected(self, to) {
		return 0, false
	}
	return max(c.member(to).StartedAt(), c.net.ConnectedSince(self, to), c.net.ConnectedSince(to, self)), true
}

// RequestOf returns the client operation that proposed a recent entry, or 0.
func (h *host) RequestOf(term raft.Term, index raft.Index) api.OpID {
	op, _ := h.cluster.proposals.get(term, index)
	return op
}

// SendToPeer sends a non-Raft request or response to a peer, or forwards a client request. It returns false if the peer
// is down or foreign.
func (h *host) SendToPeer(to raft.ID, w event.Task) bool {
	c, self := h.cluster, h.server.ID()
	w.From = self
	switch {
	case w.Kind == event.ClientRequest:
		c.after(c.config.Timing.Client, event.ScheduledEvent{Task: w, Member: to})
		return true
	case w.Kind == event.PeerResponse && w.Response == nil:
		c.retryRequest(w.Op, to, w.Cause)
		return true
	}
	if int(to) > len(c.members) || !c.member(to).Up() ||
		c.clusterIDMismatch(h.server.ClusterID(), c.member(to).ClusterID()) {
		c.peerRequestFailed(&w, self)
		return false
	}
	at, delivery := c.net.Route(self, to, raft.MsgReadIndex, c.now)
	if delivery != transport.Delivered {
		c.peerRequestFailed(&w, self)
		return true
	}
	c.queue.Push(at, event.ScheduledEvent{Task: w, Member: to, Incarnation: c.member(to).Incarnation()})
	return true
}

// Trace adds a member's Raft trace events and dropped entries to e, and updates the ghost state.
func (h *host) Trace(trace []raft.TraceEvent, dropped []raft.Entry, e *event.Event) {
	c, m := h.cluster, h.server
	e.Trace = c.appendTrace(e.Trace, trace)
	c.recordDropped(m, dropped, e)
	for i := range trace {
		f := &trace[i]
		e.Milestone = c.isTraceMilestone(m, e, f) || e.Milestone
		switch f.Kind {
		case raft.TraceProposed:
			c.proposals.put(f.Term, f.Index, e.Op, e.ID)
			c.clients.SetEntry(e.Op, f.Term, f.Index)
		case raft.TraceCommit:
			c.terms.Add(m.Raft(), raft.Index(f.Aux), f.Index)
			if e.Op == 0 || e.Causes[1] == 0 {
				op, by := c.proposals.get(f.Term, f.Index)
				e.Causes[1] = by
				if e.Op == 0 {
					e.Op = op
				}
			}
		}
	}
}

// recordDropped records in e the entries that m's log discarded. Committed entries that a snapshot replaced are not
// lost, so it omits them.
func (c *Cluster) recordDropped(m *server.Server, gone []raft.Entry, e *event.Event) {
	if len(gone) == 0 {
		return
	}
	first := m.Raft().First
	if gone[0].Index < first {
		gone = slices.DeleteFunc(
			slices.Clone(gone),
			func(x raft.Entry) bool { return x.Index < first && c.terms.Contains(&x) },
		)
	}
	e.DroppedEntries = append(slices.Clip(e.DroppedEntries), gone...)
}

// connected reports whether b is up, belongs to the same cluster as a, and neither link between them is cut.
func (c *Cluster) connected(a, b raft.ID) bool {
	return int(b) <= len(c.members) && c.member(b).Up() && !c.net.Link(a, b).Cut && !c.net.Link(b, a).Cut &&
		!c.clusterIDMismatch(c.member(a).ClusterID(), c.member(b).ClusterID())
}

// appendTrace returns the concatenation of the trace events in have and more, stored in c.traceArena.
func (c *Cluster) appendTrace(have, more []raft.TraceEvent) []raft.TraceEvent {
	if len(c.traceArena)+len(have)+len(more) > cap(c.traceArena) {
		c.traceArena = make([]raft.TraceEvent, 0, 1024+len(have)+len(more))
	}
	start := len(c.traceArena)
	c.traceArena = append(append(c.traceArena, have...), more...)
	return c.traceArena[start:len(c.traceArena):len(c.traceArena)]
}
