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

// machine is what a member runs on: the world as that member finds it.
type machine struct {
	world  *Cluster
	member *server.Server
}

// newMember returns a member on a machine of its own.
func (c *Cluster) newMember(id raft.ID) *server.Server {
	h := &machine{world: c}
	h.member = server.New(id, h, c.config, c.dir, c.origin)
	return h.member
}

// Now is the true time.
func (h *machine) Now() clock.Time { return h.world.now }

// Schedule plans work of the member. It is forgotten when the member dies before.
func (h *machine) Schedule(at clock.Time, w event.Task) {
	h.world.queue.Push(at, event.ScheduledEvent{Task: w, Member: h.member.ID(), Incarnation: h.member.Inc()})
}

// Send puts a message on its link.
func (h *machine) Send(msg *transport.Message, e *event.Event) {
	c := h.world
	c.grow(msg.To) // a damaged file may name anybody
	c.lastMsg++
	msg.ID, msg.SentAt, msg.Op = c.lastMsg, c.now, c.opOf(&msg.Message)
	msg.ClusterID = h.member.ClusterID()
	c.keepSent(e, msg)
	c.launch(msg)
}

// Respond answers a client over its connection. One that breaks lets a watching client go elsewhere at once.
func (h *machine) Respond(to api.OpID, r *api.Response, by uint64) {
	c := h.world
	if o, _ := c.clients.Op(to); r.Err == apierr.ErrConnReset && o != nil && o.Mode() == api.Streaming {
		c.clients.Reconnect(to, by)
		return
	}
	r.Header = h.member.Header()
	r.LeaseRead = r.Leader != raft.None && c.member(r.Leader).UsesLeaseReads() && c.config.On(config.RuleReadIndex)
	it := event.ScheduledEvent{Task: event.Task{Kind: event.ClientResponse, Op: to, Cause: by, Response: r}, Member: h.member.ID()}
	takes := c.config.Timing.Client
	switch {
	case r.Backup != nil:
		takes += c.streamTime(r.Backup.Size)
	case r.Batches != nil:
		it.Kind, it.Incarnation = event.WatchEvent, h.member.Inc()
	}
	c.after(takes, it)
}

// ClientReady is false for a client that is paused or reads slowly.
func (h *machine) ClientReady(op api.OpID) bool { return !h.world.clients.Slow(op) }

// ConnectedSince says whether both directions work and the other one runs, and have since a time.
func (h *machine) ConnectedSince(to raft.ID, since clock.Time) bool {
	c, self := h.world, h.member.ID()
	return c.reaches(self, to) && c.member(to).StartedAt() <= since && c.net.Whole(self, to) <= since &&
		c.net.Whole(to, self) <= since
}

// RequestOf looks at what the newest proposals were made for.
func (h *machine) RequestOf(term raft.Term, index raft.Index) api.OpID {
	op, _ := h.world.proposals.get(term, index)
	return op
}

// SendToPeer sends a question or an answer over a link, and hands a client's request on.
func (h *machine) SendToPeer(to raft.ID, w event.Task) bool {
	c, self := h.world, h.member.ID()
	w.From = self
	switch {
	case w.Kind == event.ClientRequest:
		c.after(c.config.Timing.Client, event.ScheduledEvent{Task: w, Member: to})
		return true
	case w.Kind == event.PeerResponse && w.Response == nil:
		c.askAgain(w.Op, to, w.Cause)
		return true
	}
	if int(to) > len(c.members) || !c.member(to).Up() || c.apart(h.member.ClusterID(), c.member(to).ClusterID()) {
		c.unanswered(&w, self)
		return false
	}
	at, fate := c.net.Route(self, to, raft.MsgReadIndex, c.now)
	if fate != transport.Delivered {
		c.unanswered(&w, self)
		return true
	}
	c.queue.Push(at, event.ScheduledEvent{Task: w, Member: to, Incarnation: c.member(to).Inc()})
	return true
}

// Trace keeps what the observer of the world wants to know.
func (h *machine) Trace(facts []raft.TraceEvent, dropped []raft.Entry, e *event.Event) {
	c, m := h.world, h.member
	e.Trace = c.keepFacts(e.Trace, facts)
	c.takeDropped(m, dropped, e)
	for i := range facts {
		f := &facts[i]
		e.Milestone = c.factStops(m, e, f) || e.Milestone
		switch f.Kind {
		case raft.TraceProposed:
			c.proposals.put(f.Term, f.Index, e.Op, e.ID)
			c.clients.Carried(e.Op, f.Term, f.Index)
		case raft.TraceCommit:
			c.terms.Add(m.Raft(), raft.Index(f.Old), f.Index)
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

// takeDropped notes what the member's log has thrown away. A snapshot replaces the log, but what is part of it is
// not lost.
func (c *Cluster) takeDropped(m *server.Server, gone []raft.Entry, e *event.Event) {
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

// reaches says whether two members have a working connection.
func (c *Cluster) reaches(a, b raft.ID) bool {
	return int(b) <= len(c.members) && c.member(b).Up() && !c.net.At(a, b).Cut && !c.net.At(b, a).Cut &&
		!c.apart(c.member(a).ClusterID(), c.member(b).ClusterID())
}

// keepFacts appends facts to an event's list, in memory that is never reused.
func (c *Cluster) keepFacts(have, more []raft.TraceEvent) []raft.TraceEvent {
	if len(c.facts)+len(have)+len(more) > cap(c.facts) {
		c.facts = make([]raft.TraceEvent, 0, 1024+len(have)+len(more))
	}
	start := len(c.facts)
	c.facts = append(append(c.facts, have...), more...)
	return c.facts[start:len(c.facts):len(c.facts)]
}
