package cluster

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/client"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/network"
	"etcdscope/cluster/server"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Cluster is a running world. Make it with New; it is not safe for concurrent use.
type Cluster struct {
	config       *config.Config // replaced, never changed: views share it
	origin       *server.Origin // nil: it began empty
	dir          string
	now          clock.Time
	events       uint64 // ID of the last event
	skipped      uint64 // that came to nothing
	hash         uint64 // of all events so far
	queue        clock.Queue[event.ScheduledEvent]
	completedOps int // operations that have ended since the last sweep
	net          *network.Network
	members      []*server.Server     // members[i] has ID i+1
	held         []transport.InFlight // messages that links hold back, in order of message ID
	clients      *client.Clients
	lastMsg      uint64
	proposals    proposalRing         // which operation an entry serves
	terms        state.CommittedTerms // of the committed entries
	milestones   milestoneState
	faults       fault.List                  // faults active after the last command; the only record of the generic ones
	externalURLs [config.MaxNodes + 1]string // the addresses under which real programs have added members

	dropped, duplicated, delivered uint64

	traceArena  []raft.TraceEvent    // arena of the facts of events: handed out in pieces, never reused
	sentArena   []*transport.Message // arena of the messages of events
	view        *state.View
	partialView *state.View // the same without what is on its way
}

// New starts a cluster at time 0 with all members up and nothing happened yet. Members' backends live in
// private files under dir, which the caller removes after Close.
func New(cfg config.Config, dir string) (*Cluster, error) {
	cfg, err := cfg.Complete()
	if err != nil {
		return nil, err
	}
	c := &Cluster{config: &cfg, dir: dir}
	c.clients = client.NewClients(clientEnv{c}, c.config)
	if err := c.bootstrap(0); err != nil {
		return nil, err
	}
	return c, nil
}

// bootstrap starts the members of the configuration on new machines, with whole links between them.
func (c *Cluster) bootstrap(by uint64) error {
	cfg := c.config
	c.net = network.New(cfg.Seed, cfg.Nodes, cfg.Timing.LinkMin, cfg.Timing.LinkMax)
	c.members = nil
	for i := range cfg.Nodes {
		m := c.newMember(raft.ID(i + 1))
		c.members = append(c.members, m)
		if m.Start(by); !m.Up() {
			return fmt.Errorf("member n%d: %s", m.ID(), m.DownReason())
		}
	}
	return nil
}

// Step makes the next event happen and describes it in *e (everything in it is fresh and the caller's to keep).
// It is false when nothing can ever happen again.
func (c *Cluster) Step(e *event.Event) bool {
	before := c.now
	for {
		it, ok := c.queue.Pop()
		if !ok {
			c.now = before
			return false
		}
		c.now = max(c.now, it.At) // what a paused member left undone may be older
		c.begin(e, &it.What)
		happened := c.dispatch(&it.What, e)
		if c.checkFatal(e) || happened {
			c.finish(e)
			return true
		}
		c.skipped++
	}
}

// checkFatal looks whether the member of e has met what it cannot live with: a command or a look from outside may have been
// the cause.
func (c *Cluster) checkFatal(e *event.Event) bool {
	return e.Member != raft.None && c.member(e.Member).StopOnFatalError(e)
}

// begin fills in what every event has.
func (c *Cluster) begin(e *event.Event, it *event.ScheduledEvent) {
	*e = event.Event{ID: c.events + 1, At: c.now, Kind: it.Kind, Member: it.Member, Incarnation: it.Incarnation, Op: it.Op, Msg: it.Msg}
	e.Causes[0] = it.Cause
}

// finish makes e part of history.
func (c *Cluster) finish(e *event.Event) {
	e.Level, e.Milestone = e.ComputeLevel(), c.isMilestone(e)
	for _, m := range c.members {
		e.Roles = e.Roles.With(m.ID(), m.Role())
	}
	c.events = e.ID
	c.hash = e.ChainHash(c.hash)
}

// dispatch dispatches; it is false when the item is stale and nothing happened.
func (c *Cluster) dispatch(it *event.ScheduledEvent, e *event.Event) bool {
	if cl := c.clients.Sleeper(it); cl != nil {
		if !c.stale(it) { // else Next may have dropped it already
			cl.Keep(c.now, it)
		}
		return false
	}
	switch it.Kind {
	case event.Deliver:
		return c.deliver(it, e)
	case event.ClientRequest:
		return c.clientRequest(it, e)
	case event.ClientResponse:
		done := c.clients.ClientResponse(it, e)
		c.shrink(it.Op)
		return done
	case event.ClientTimeout:
		return c.clients.ClientTimeout(it, e)
	case event.KeepAliveDue:
		return c.clients.KeepAliveDue(it, e)
	}
	if c.stale(it) {
		return false
	}
	m := c.member(it.Member)
	switch {
	case m.Defers(&it.Task): // Do puts it aside, whatever it is
	case it.Kind == event.WatchEvent:
		return c.clients.WatchEvent(it, e)
	case it.From != raft.None: // it comes from another member
		if !c.peerDeliverable(it) {
			return false
		}
	}
	done := m.Do(&it.Task, e)
	if done && it.Kind == event.SnapshotReceived {
		c.reportToSender(it.Msg, true, e.ID)
	}
	return done
}

// member returns the member with an ID that is known to exist.
func (c *Cluster) member(id raft.ID) *server.Server { return c.members[id-1] }

// after schedules it after a delay.
func (c *Cluster) after(d clock.Time, it event.ScheduledEvent) { c.queue.Push(c.now+d, it) }

// Now is the time of the last event.
func (c *Cluster) Now() clock.Time { return c.now }

// SkippedEvents is how often something that was planned came to nothing: that is no event, but it takes time.
func (c *Cluster) SkippedEvents() uint64 { return c.skipped }

// Next is when something is planned. Nothing happens before, and what is planned may come to nothing.
func (c *Cluster) Next() (clock.Time, bool) {
	for {
		it, ok := c.queue.Peek()
		switch {
		case !ok:
			return 0, false
		case c.stale(&it.What):
			c.queue.Pop()
		case c.blockedByPause(&it.What):
			return c.nextRunnable()
		default:
			return max(c.now, it.At), true // what a paused member left undone is older
		}
	}
}

// nextRunnable looks behind what paused members will leave undone.
func (c *Cluster) nextRunnable() (at clock.Time, ok bool) {
	c.queue.Each(func(it *clock.Item[event.ScheduledEvent]) {
		if (!ok || it.At < at) && !c.stale(&it.What) && !c.blockedByPause(&it.What) {
			at, ok = it.At, true
		}
	})
	return max(c.now, at), ok
}

// blockedByPause says whether an item waits for a member or a client that is paused.
func (c *Cluster) blockedByPause(it *event.ScheduledEvent) bool {
	if c.clients.Sleeper(it) != nil {
		return true
	}
	switch it.Kind {
	case event.Deliver, event.ClientResponse, event.ClientTimeout, event.KeepAliveDue:
		return false
	}
	return c.member(it.Member).Defers(&it.Task)
}

// opFinished says whether no client waits for the answer to an operation.
func (c *Cluster) opFinished(op api.OpID) bool {
	o, _ := c.clients.Op(op)
	return o == nil || o.State != api.OpPending
}

// sweepTimeouts takes time limits out of the queue whose operations were answered in time: every copy of the world has one of
// the queue. It waits until there are many, so that an answer costs little.
func (c *Cluster) sweepTimeouts() {
	if c.completedOps++; c.completedOps < sweepThreshold || c.completedOps < c.queue.Len()/2 {
		return
	}
	c.completedOps = 0
	c.queue.RemoveIf(func(it *clock.Item[event.ScheduledEvent]) bool {
		ends := it.What.Kind == event.ClientTimeout || it.What.Kind == event.RequestTimeout
		return ends && c.opFinished(it.What.Op)
	})
}

// sweepThreshold is how many operations must have ended at least before anybody looks for what they left.
const sweepThreshold = 64

// stale says whether nothing will come of an item: its process is gone, or its client has been answered.
func (c *Cluster) stale(it *event.ScheduledEvent) bool {
	switch it.Kind {
	case event.Deliver:
		return false
	case event.ClientRequest, event.ClientResponse, event.ClientTimeout, event.KeepAliveDue:
		return c.opFinished(it.Op)
	case event.RequestTimeout:
		if c.opFinished(it.Op) {
			return true
		}
	}
	return !c.member(it.Member).Expects(&it.Task, it.Incarnation)
}

// Events is the ID of the last event.
func (c *Cluster) Events() uint64 { return c.events }

// Clone returns an independent world in the same state. It shares memory until one side writes, and it costs
// little: files are only opened again when the clone is used.
func (c *Cluster) Clone() (*Cluster, error) {
	d := *c
	d.queue = c.queue.Clone()
	d.net = c.net.Clone()
	d.held = slices.Clone(c.held)
	d.terms.Runs = slices.Clone(c.terms.Runs)
	d.milestones.campaigns = slices.Clone(c.milestones.campaigns)
	d.traceArena, d.sentArena = nil, nil
	d.clients = c.clients.Clone(clientEnv{&d})
	d.members = make([]*server.Server, len(c.members))
	for i, m := range c.members {
		h := &host{cluster: &d}
		n, err := m.Clone(h)
		if err != nil {
			return nil, fmt.Errorf("clone member n%d: %w", m.ID(), err)
		}
		h.server, d.members[i] = n, n
	}
	return &d, nil
}

// Close releases the members' files.
func (c *Cluster) Close() error {
	var first error
	for _, m := range c.members {
		if err := m.Close(); err != nil && first == nil {
			first = err
		}
	}
	return first
}

// opBytes is about how much memory a request takes: at its client, at members and in the views of both.
const opBytes = 1 << 10

// Bytes is about how much memory this cluster holds that its clones do not share.
func (c *Cluster) Bytes() int64 {
	total := 64<<10 + c.queue.Bytes() + int64(len(c.clients.Ops))*opBytes
	for _, m := range c.members {
		total += m.Bytes() + 8<<10
	}
	return total
}

// proposalRing remembers which operation the newest proposals serve, so that events far from the client can say so.
type proposalRing struct {
	slots [512]struct {
		term  raft.Term
		index raft.Index
		op    api.OpID
		event uint64
	}
}

func (r *proposalRing) put(term raft.Term, index raft.Index, op api.OpID, event uint64) {
	s := &r.slots[index%raft.Index(len(r.slots))]
	s.term, s.index, s.op, s.event = term, index, op, event
}

// get returns the operation of an entry and the event that proposed it, or zeros.
func (r *proposalRing) get(term raft.Term, index raft.Index) (api.OpID, uint64) {
	s := &r.slots[index%raft.Index(len(r.slots))]
	if s.term == term && s.index == index {
		return s.op, s.event
	}
	return 0, 0
}
