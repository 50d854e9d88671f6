package cluster

import (
	"cmp"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// View returns the present as an immutable value.
func (c *Cluster) View() *event.View {
	if c.shows(c.view) {
		return c.view
	}
	v := *c.Brief()
	v.Flights, v.Calls = c.underway()
	c.view = &v
	return c.view
}

// shows says whether a view is of the present.
func (c *Cluster) shows(v *event.View) bool { return v != nil && v.Event == c.events && v.At == c.now }

// Brief is the View for who does not ask what is on its way: that costs the more the more clients wait. It may lack
// Flights and Calls.
func (c *Cluster) Brief() *event.View {
	switch {
	case c.shows(c.view):
		return c.view
	case c.shows(c.brief):
		return c.brief
	}
	v := &event.View{
		Event: c.events, At: c.now, Config: c.config, Cluster: c.origin.ClusterID(c.config.Seed), Links: c.net.View(),
		Dropped: c.dropped, Duplicated: c.duplicated, Delivered: c.delivered, Terms: c.terms,
	}
	if c.origin != nil {
		v.Restore = c.origin.EventID
	}
	v.Members = make([]*event.MemberView, len(c.members))
	for i, m := range c.members {
		v.Members[i] = m.View()
	}
	c.clients.Show(v, c.brief)
	c.brief = v
	return v
}

// Raft is one member's part in Raft, or nil when there is no such member.
func (c *Cluster) Raft(id raft.ID) *raft.View {
	if id == raft.None || int(id) > len(c.members) {
		return nil
	}
	v := c.member(id).Raft()
	return &v
}

// Processes are the members as their ports show them. That costs much less than a view.
func (c *Cluster) Processes() []event.Process {
	all := make([]event.Process, len(c.members))
	for i, m := range c.members {
		all[i] = m.Process()
	}
	return all
}

// Op is a client's request, or nil when it is forgotten.
func (c *Cluster) Op(id event.OpID) *event.Op {
	o, _ := c.clients.Op(id)
	return o
}

// Changes lists what the revisions first to last have changed in the keys of a member that runs.
func (c *Cluster) Changes(id raft.ID, first, last int64) []mvcc.Event {
	return c.member(id).Store().Changes(first, last)
}

// underway lists what is on its way: between members in order of message, to and from clients in order of operation.
func (c *Cluster) underway() (flights []event.Flight, calls []event.Call) {
	flights = slices.Clone(c.held)
	c.queue.Each(func(it *clock.Item[event.Due]) {
		switch w := &it.What; w.Kind {
		case event.Deliver:
			lost := w.Fate != event.Arrives || c.net.At(w.Msg.From, w.Msg.To).Cut ||
				c.apart(w.Msg.Cluster, c.member(w.Msg.To).ClusterID())
			flights = append(flights, event.Flight{Message: w.Msg, DeliverAt: it.At, Lost: lost})
		case event.ClientRequest, event.ClientResponse, event.WatchEvent:
			if call, ok := c.calls(it); ok {
				calls = append(calls, call)
			}
		}
	})
	slices.SortFunc(flights, byMessage)
	slices.SortFunc(calls, func(a, b event.Call) int {
		return cmp.Or(cmp.Compare(a.Op, b.Op), cmp.Compare(a.ArriveAt, b.ArriveAt), cmp.Compare(a.Member, b.Member))
	})
	return flights, calls
}

// calls is false for what a client has not sent yet, and for what nobody waits for any more.
func (c *Cluster) calls(it *clock.Item[event.Due]) (event.Call, bool) {
	w := &it.What
	o, _ := c.clients.Op(w.Op)
	if o == nil || w.From != raft.None || c.stale(w) {
		return event.Call{}, false
	}
	takes := c.config.Timing.Client
	if w.Reply != nil && w.Reply.Backup != nil {
		takes += c.streamTime(w.Reply.Backup.Size)
	}
	sent := it.At - takes
	return event.Call{
		Op:       o.ID,
		Client:   o.Client(),
		Member:   w.Member,
		Answer:   w.Kind != event.ClientRequest,
		SentAt:   sent,
		ArriveAt: it.At,
	}, sent <= c.now
}
