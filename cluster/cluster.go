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

// Cluster is a running simulation. Create one with New. It is not safe for concurrent use.
type Cluster struct {
	config       *config.Config // shared with views, so it is replaced and never modified
	origin       *server.Origin // nil unless the cluster was restored or reinitialized
	dir          string
	now          clock.Time
	events       uint64 // ID of the last event
	skipped      uint64 // number of scheduled events that turned out to do nothing
	hash         uint64 // hash of all events so far
	queue        clock.Queue[event.ScheduledEvent]
	completedOps int // operations that ended since the last sweepTimeouts
	net          *network.Network
	members      []*server.Server     // members[i] has ID i+1
	held         []transport.InFlight // messages held back by links, sorted by ID
	clients      *client.Clients
	lastMsg      uint64
	proposals    proposalRing         // maps recent log entries to client operations
	terms        state.CommittedTerms // terms of the committed entries
	milestones   milestoneState
	faults       fault.List                  // faults active after the last command; generic faults are stored only here
	externalURLs [config.MaxNodes + 1]string // peer URLs with which external clients added members

	generators [numSlots]generatorState
	generating GeneratorSlot // slot of the latest generated command
	activity   activityRecorder

	dropped, duplicated, delivered uint64

	traceArena  []raft.TraceEvent    // append-only backing store for Event.Trace
	sentArena   []*transport.Message // append-only backing store for Event.Sent
	view        *state.View
	partialView *state.View // cached result of PartialView
}

// New returns a cluster at time 0 with all members started. The members keep their backends in temporary files under
// dir, which the caller must remove after Close.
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

// bootstrap creates and starts the initial members on a healthy network. The argument is the ID of the causing event.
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

// Step executes the next event and stores it in *e, which the caller may keep. It returns false if no event is
// scheduled.
func (c *Cluster) Step(e *event.Event) bool {
	before := c.now
	for {
		it, ok := c.queue.Pop()
		if !ok {
			c.now = before
			return false
		}
		c.now = max(c.now, it.At) // work deferred by a pause may be overdue
		c.closeSamples()
		c.begin(e, &it.Value)
		happened := c.dispatch(&it.Value, e)
		if c.checkFatal(e) || happened {
			c.finish(e)
			return true
		}
		c.skipped++
	}
}

// checkFatal stops e's member if it has hit a fatal error, and reports whether it did. The error may have been
// triggered earlier, by a command or by reading a view.
func (c *Cluster) checkFatal(e *event.Event) bool {
	return e.Member != raft.None && c.member(e.Member).StopOnFatalError(e)
}

// begin initializes the fields that all events have.
func (c *Cluster) begin(e *event.Event, it *event.ScheduledEvent) {
	*e = event.Event{
		ID: c.events + 1, At: c.now, Kind: it.Kind, Member: it.Member, Incarnation: it.Incarnation, Op: it.Op, Msg: it.Msg,
	}
	e.Causes[0] = it.Cause
}

// finish classifies e and appends it to the history.
func (c *Cluster) finish(e *event.Event) {
	e.Level, e.Milestone = e.ComputeLevel(), c.isMilestone(e)
	if c.isBackgroundLoad(e) {
		e.Level, e.Milestone = min(e.Level, event.LevelProtocol), false
	}
	c.recordActivity(e)
	for _, m := range c.members {
		e.Roles = e.Roles.With(m.ID(), m.Role())
	}
	if len(e.Leases) > 0 && e.Applied().LeasesExpired {
		c.clients.NoteRevoked(e.Leases, e.Applied().N > 0)
	}
	c.events = e.ID
	c.hash = e.ChainHash(c.hash)
}

// dispatch executes a scheduled event. It returns false if the event was stale or deferred, so that nothing happened.
func (c *Cluster) dispatch(it *event.ScheduledEvent, e *event.Event) bool {
	if cl := c.clients.PausedRecipient(it); cl != nil {
		// Next discards stale events. Discard them here too, so that the queue does not depend on calls to Next.
		if !c.stale(it) {
			cl.Defer(c.now, it)
		}
		return false
	}
	switch it.Kind {
	case event.UserCommand:
		return c.generate(it, e)
	case event.Deliver:
		return c.deliver(it, e)
	case event.ClientRequest:
		return c.clientRequest(it, e)
	case event.ClientResponse:
		done := c.clients.HandleResponse(it, e)
		c.shrink(it.Op)
		return done
	case event.ClientTimeout:
		return c.clients.HandleTimeout(it, e)
	case event.KeepAliveDue:
		return c.clients.SendKeepAlive(it, e)
	}
	if c.stale(it) {
		return false
	}
	m := c.member(it.Member)
	switch {
	case m.ShouldDefer(&it.Task): // m.Do defers the task, whatever its kind
	case it.Kind == event.WatchEvent:
		return c.clients.HandleWatchEvent(it, e)
	case it.From != raft.None: // sent by another member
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

// member returns the member with the given ID, which must exist.
func (c *Cluster) member(id raft.ID) *server.Server { return c.members[id-1] }

// after schedules an event after the delay d.
func (c *Cluster) after(d clock.Time, it event.ScheduledEvent) { c.queue.Push(c.now+d, it) }

// Now returns the time of the last event.
func (c *Cluster) Now() clock.Time { return c.now }

// SkippedEvents returns the number of scheduled events that turned out to do nothing. They are not part of the history,
// but they cost CPU time.
func (c *Cluster) SkippedEvents() uint64 { return c.skipped }

// Next returns a lower bound for the time of the next event, or false if nothing is scheduled. The event scheduled for
// that time may turn out to do nothing.
func (c *Cluster) Next() (clock.Time, bool) {
	for {
		it, ok := c.queue.Peek()
		switch {
		case !ok:
			return 0, false
		case c.stale(&it.Value):
			c.queue.Pop()
		case c.blockedByPause(&it.Value):
			return c.nextRunnable()
		default:
			return max(c.now, it.At), true // work deferred by a pause may be overdue
		}
	}
}

// nextRunnable is like Next, but scans the queue past the events of paused members and clients.
func (c *Cluster) nextRunnable() (at clock.Time, ok bool) {
	c.queue.Each(func(it *clock.Item[event.ScheduledEvent]) {
		if (!ok || it.At < at) && !c.stale(&it.Value) && !c.blockedByPause(&it.Value) {
			at, ok = it.At, true
		}
	})
	return max(c.now, at), ok
}

// blockedByPause reports whether a scheduled event must wait for a paused member or client.
func (c *Cluster) blockedByPause(it *event.ScheduledEvent) bool {
	if c.clients.PausedRecipient(it) != nil {
		return true
	}
	switch it.Kind {
	case event.Deliver, event.ClientResponse, event.ClientTimeout, event.KeepAliveDue, event.UserCommand:
		return false
	}
	return c.member(it.Member).ShouldDefer(&it.Task)
}

// opFinished reports whether an operation is no longer pending.
func (c *Cluster) opFinished(op api.OpID) bool {
	o, _ := c.clients.Op(op)
	return o == nil || o.State != api.OpPending
}

// sweepTimeouts removes the timeouts of finished operations from the event queue, to keep the queue cheap to clone. It
// is called whenever an operation ends, but scans the queue only after many operations have ended.
func (c *Cluster) sweepTimeouts() {
	if c.completedOps++; c.completedOps < sweepThreshold || c.completedOps < c.queue.Len()/2 {
		return
	}
	c.completedOps = 0
	c.queue.RemoveIf(func(it *clock.Item[event.ScheduledEvent]) bool {
		ends := it.Value.Kind == event.ClientTimeout || it.Value.Kind == event.RequestTimeout
		return ends && c.opFinished(it.Value.Op)
	})
}

// sweepThreshold is the minimum number of finished operations between two sweeps.
const sweepThreshold = 64

// stale reports whether a scheduled event is obsolete, for example because its member has restarted or its operation
// has ended.
func (c *Cluster) stale(it *event.ScheduledEvent) bool {
	switch it.Kind {
	case event.Deliver:
		return false
	case event.UserCommand:
		return c.generatorStale(it)
	case event.ClientRequest, event.ClientResponse, event.ClientTimeout, event.KeepAliveDue:
		return c.opFinished(it.Op)
	case event.RequestTimeout:
		if c.opFinished(it.Op) {
			return true
		}
	}
	return !c.member(it.Member).IsTaskValid(&it.Task, it.Incarnation)
}

// Events returns the ID of the last event, which is also the number of events so far.
func (c *Cluster) Events() uint64 { return c.events }

// Clone returns an independent cluster in the same state. It is cheap: memory is shared copy-on-write, and files are
// opened only when the clone is used.
func (c *Cluster) Clone() (*Cluster, error) {
	d := *c
	d.queue = c.queue.Clone()
	d.net = c.net.Clone()
	d.held = slices.Clone(c.held)
	d.terms.Runs = slices.Clone(c.terms.Runs)
	d.milestones.campaigns = slices.Clone(c.milestones.campaigns)
	d.activity.Samples = slices.Clip(c.activity.Samples)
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

// proposalRing maps recent log entries to the client operations that proposed them, so that replication events can be
// attributed to an operation.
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

// get returns the operation of an entry and the ID of the event that proposed it, or zeros if the entry is unknown.
func (r *proposalRing) get(term raft.Term, index raft.Index) (api.OpID, uint64) {
	s := &r.slots[index%raft.Index(len(r.slots))]
	if s.term == term && s.index == index {
		return s.op, s.event
	}
	return 0, 0
}
