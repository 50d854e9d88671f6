package cluster

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// View returns an immutable view of the current state.
func (c *Cluster) View() *state.View {
	if c.isCurrent(c.view) {
		return c.view
	}
	v := *c.PartialView()
	v.InFlight, v.ClientMessages = c.inFlight()
	c.view = &v
	return c.view
}

// isCurrent reports whether v is a view of the current state.
func (c *Cluster) isCurrent(v *state.View) bool {
	return v != nil && v.Event == c.events && v.At == c.now
}

// PartialView is like View, but may omit InFlight and ClientMessages, whose cost grows with the number of pending
// requests.
func (c *Cluster) PartialView() *state.View {
	switch {
	case c.isCurrent(c.view):
		return c.view
	case c.isCurrent(c.partialView):
		return c.partialView
	}
	v := &state.View{
		Event: c.events, At: c.now, Config: c.config, ClusterID: c.origin.ClusterID(c.config.Seed), Links: c.net.View(),
		Dropped: c.dropped, Duplicated: c.duplicated, Delivered: c.delivered, Terms: c.terms, Injected: c.faults,
		Workload: c.running(WorkloadSlot), Chaos: c.running(ChaosSlot), Activity: c.activity.Activity,
	}
	if c.origin != nil {
		v.RestoreEvent = c.origin.EventID
	}
	v.Members = make([]*state.MemberView, len(c.members))
	for i, m := range c.members {
		v.Members[i] = m.View()
	}
	c.clients.FillView(v, c.partialView)
	c.partialView = v
	return v
}

// Raft returns a member's Raft state, or nil if the member does not exist.
func (c *Cluster) Raft(id raft.ID) *raft.View {
	if id == raft.None || int(id) > len(c.members) {
		return nil
	}
	v := c.member(id).Raft()
	return &v
}

// Processes returns the state that the gRPC server needs for each member. It is much cheaper than View.
func (c *Cluster) Processes() []state.Process {
	all := make([]state.Process, len(c.members))
	for i, m := range c.members {
		all[i] = m.Process()
	}
	return all
}

// Metrics returns the counters of an existing member.
func (c *Cluster) Metrics(id raft.ID) state.Metrics { return c.member(id).Metrics() }

// Op returns a client operation, or nil if it is unknown or has been evicted.
func (c *Cluster) Op(id api.OpID) *api.Op {
	o, _ := c.clients.Op(id)
	return o
}

// Changes returns the watch events for revisions first through last from the store of a running member.
func (c *Cluster) Changes(id raft.ID, first, last int64) []mvcc.Event {
	return c.member(id).Store().Changes(first, last)
}

// inFlight returns the Raft messages in flight, sorted by ID, and the client messages, sorted by operation.
func (c *Cluster) inFlight() (flights []transport.InFlight, calls []state.ClientMessage) {
	flights = slices.Clone(c.held)
	c.queue.Each(func(it *clock.Item[event.ScheduledEvent]) {
		switch w := &it.Value; w.Kind {
		case event.Deliver:
			lost := w.Delivery != transport.Delivered || c.net.Link(w.Msg.From, w.Msg.To).Cut ||
				c.clusterIDMismatch(w.Msg.ClusterID, c.member(w.Msg.To).ClusterID())
			flights = append(flights, transport.InFlight{Message: w.Msg, DeliverAt: it.At, Lost: lost})
		case event.ClientRequest, event.ClientResponse, event.WatchEvent:
			if call, ok := c.clientMessage(it); ok {
				calls = append(calls, call)
			}
		}
	})
	slices.SortFunc(flights, byMessageID)
	slices.SortFunc(calls, func(a, b state.ClientMessage) int {
		return cmp.Or(cmp.Compare(a.Op, b.Op), cmp.Compare(a.ArriveAt, b.ArriveAt), cmp.Compare(a.Member, b.Member))
	})
	return flights, calls
}

// clientMessage describes a scheduled client request or response. It returns false if the message has not been sent
// yet, is internal to the cluster, or is stale.
func (c *Cluster) clientMessage(it *clock.Item[event.ScheduledEvent]) (state.ClientMessage, bool) {
	w := &it.Value
	o, _ := c.clients.Op(w.Op)
	if o == nil || w.From != raft.None || c.stale(w) {
		return state.ClientMessage{}, false
	}
	latency := c.config.Timing.Client
	if w.Response != nil && w.Response.Backup != nil {
		latency += c.streamTime(w.Response.Backup.Size)
	}
	sent := it.At - latency
	return state.ClientMessage{
		Op:         o.ID,
		Client:     o.Client(),
		Member:     w.Member,
		IsResponse: w.Kind != event.ClientRequest,
		SentAt:     sent,
		ArriveAt:   it.At,
	}, sent <= c.now
}
