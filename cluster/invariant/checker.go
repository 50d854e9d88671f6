package invariant

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Checker watches one history. Feed it every event once, in order. It is not safe for concurrent use.
type Checker struct {
	members []member // members[id-1]
	leaders []leadership
	newest  []elected // the last few leaderships with their logs
	chains  vector[column]
	commits vector[commit] // by index
	confs   []confAt       // ascending
	last    raft.Index     // the highest index that was ever committed
	revs    vector[uint64] // index of the entry that made a revision, see maker
	done    vector[uint64] // by operation: index of the entry that did what it asks for
	written written
	left    []departure
	since   uint64 // the event that restored it; 0: it began empty
	acks    []ack
	safe    raft.Index // the highest index that an acknowledged write stands at
	gaveUp  raft.Index // such a write of the cluster before, if a forced member began this one without it; 0: none
	watches []watchGhost
	leases  []leaseGhost
	locks   []lockGhost
	guarded []guardedWrite
	met     bool // the world as it was before anything happened

	lines        int  // that differ from the first, see version
	clocksDiffer bool // a clock was made to run fast or slow

	e     *event.Event
	world World
	found []Violation
}

// member is what the observer knows about one member.
type member struct {
	inc     uint32
	leading raft.Term  // while it leads
	last    raft.Index // of its log
	commit  raft.Index // of this incarnation
	applied raft.Index
	line    int             // of those that have the same keys, see version
	conf    *raft.ConfState // in force as far as the observer has seen
	votes   []vote          // granted to others, ascending by term
	disk    platter

	impossible []*raft.Rule // what was reported of this incarnation
	lasting    []Breach     // what it has broken and not done right since
	orphans    []string     // keys without their lease

	damaged  bool // its disk was made to do what no healthy one does
	stranger bool // it is being restored: what its disk holds is not known yet
	foreign  bool // it belongs to another cluster, which owes this one nothing
	former   bool // another member was made a new cluster without it, and nothing is expected of it any more
	rival    bool // it ran on: both may believe that they are the cluster
}

// New returns a checker for a cluster of nodes members at event 0.
func New(nodes int) *Checker {
	c := &Checker{members: make([]member, nodes)}
	for i := range c.members {
		c.members[i].inc = 1
	}
	return c
}

// Clone returns an independent checker in the same state. Memory is shared until one side writes.
func (c *Checker) Clone() *Checker {
	d := *c
	d.e, d.world, d.found = nil, nil, nil
	d.members = slices.Clone(c.members)
	for i := range d.members {
		d.members[i].votes = slices.Clip(d.members[i].votes)
		d.members[i].disk = d.members[i].disk.clone()
	}
	d.leaders, d.acks = slices.Clip(c.leaders), slices.Clip(c.acks)
	d.newest, d.watches = slices.Clone(c.newest), slices.Clone(c.watches)
	for i := range c.leases { // both sides append
		c.leases[i].keys = slices.Clip(c.leases[i].keys)
	}
	d.leases, d.locks, d.guarded = slices.Clone(c.leases), slices.Clone(c.locks), slices.Clip(c.guarded)
	d.chains, d.commits, d.revs = c.chains.clone(), c.commits.clone(), c.revs.clone()
	d.written, d.done, d.left = c.written.clone(), c.done.clone(), slices.Clip(c.left)
	return &d
}

// Check looks at what e changed and returns what it broke. w is the world right after e; it is only asked when e says
// that something changed which has to be looked up. The result is nil while all is well.
func (c *Checker) Check(e *event.Event, w World) []Violation {
	c.e, c.world, c.found = e, w, nil
	if !c.met {
		c.founded()
	}
	if e.Kind != event.UserCommand && e.Member != raft.None && c.member(e.Member).foreign {
		c.misleads()
		return nil
	}
	for i := range e.Changes {
		c.intervened(&e.Changes[i])
	}
	switch e.EffectiveKind() {
	case event.UserCommand:
		c.writesUnderLock()
		c.givesUp()
	case event.RestoreStep:
		c.appears()
	case event.WALWrite:
		c.member(e.Member).disk.write(e)
	case event.FsyncStart:
		c.member(e.Member).disk.begin()
	case event.FsyncDone:
		c.member(e.Member).disk.complete()
	case event.Apply:
		c.does()
		c.applies()
		c.guards()
	case event.SnapshotInstall:
		c.replaces()
	case event.ClientResponse:
		if c.e.Causes[0] < c.since {
			break // an answer of the cluster before
		}
		c.answers()
		c.readsRight()
		c.lists()
		c.promised()
		c.beginsWatch()
	case event.WatchEvent:
		c.delivers()
	}
	if e.DiskFailed {
		c.diskFails()
	}
	for i := range e.Trace {
		c.fact(&e.Trace[i])
	}
	for _, m := range e.Sent {
		c.sends(m)
	}
	if len(c.found) > 0 {
		c.leavesRivals()
	}
	c.e, c.world = nil, nil
	return c.found
}

// fact dispatches one thing that the acting member did.
func (c *Checker) fact(f *raft.TraceEvent) {
	m := c.member(c.e.Member)
	switch f.Kind {
	case raft.TraceElected:
		c.elect(m, f)
	case raft.TraceStepDown:
		m.leading = 0
	case raft.TraceTerm, raft.TraceCandidate:
		m.disk.promise(c.e.ID, f.Term, self(f, c.e.Member))
		if f.Kind == raft.TraceCandidate {
			c.campaigns()
		}
	case raft.TraceVoteGranted:
		if c.e.Msg == nil || c.e.Msg.Type != raft.MsgPreVote {
			m.disk.promise(c.e.ID, f.Term, f.Peer)
		}
	case raft.TraceProposed:
		c.proposed(m, f)
	case raft.TraceTruncated:
		c.truncated(m, f)
	case raft.TraceAppended:
		c.appended(m, f)
	case raft.TraceCommit:
		c.committed(m, f)
	case raft.TraceSnapshotInstalled:
		c.installed(m, f)
	case raft.TraceConfig:
		c.configured(m, f)
	case raft.TraceViolation:
		c.contract(m, f)
	}
}

// self returns the member that gets a vote by f: a candidate votes for itself, adopting a term votes for none.
func self(f *raft.TraceEvent, id raft.ID) raft.ID {
	if f.Kind == raft.TraceCandidate {
		return id
	}
	return raft.None
}

// sends looks at a message that leaves.
func (c *Checker) sends(msg *transport.Message) {
	if msg.Reject || c.e.Member != msg.From {
		return
	}
	switch msg.Type {
	case raft.MsgVoteResp:
		c.grants(msg)
	case raft.MsgAppResp:
		c.acknowledges(msg)
	}
}

// intervened takes in what a command did to disks, clocks and rules, and meets members that start again.
func (c *Checker) intervened(x *fault.Change) {
	switch x.Kind {
	case fault.ClockChanged:
		c.clocksDiffer = c.clocksDiffer || !x.Jump
	case fault.RuleOff, fault.RuleOn, fault.PresetApplied:
		if x.Rule == configOnApply || x.Kind == fault.PresetApplied {
			c.forgetConfs()
		}
		c.listens()
	case fault.Restored:
		c.restored(x)
	case fault.Reinitialized:
		c.begins()
	case fault.PowerLost:
		for _, id := range x.Members {
			c.member(id).disk.powerCut()
		}
	case fault.DiskFaulty, fault.DiskRepaired:
		for _, id := range x.Members {
			c.member(id).damaged = c.member(id).damaged || x.Disk != fault.DiskTear
		}
	case fault.Wiped:
		for _, id := range x.Members {
			d := &c.member(id).disk
			*d = platter{wiped: max(d.holds(), d.wiped), blank: true}
		}
	case fault.Started:
		c.started(x)
	}
}

// started takes in members that a command started.
func (c *Checker) started(x *fault.Change) {
	for _, id := range x.Members {
		m := c.member(id)
		other := x.ReplacedData && c.view().Member(uint64(id)).Up // else it refused that, and keeps its own
		m.stranger = m.stranger || other || x.ForceNewCluster && !m.blank()
	}
	for _, v := range c.view().Members {
		switch m := c.member(v.ID); {
		case v.Incarnation == m.inc:
		case v.Up && x.ForceNewCluster && !m.blank() && !c.view().IsForeign(v):
			c.forced(v)
		case v.Up:
			c.comesBack(m, v)
		case x.ReplacedData && slices.Contains(x.Members, v.ID):
			m.inc = v.Incarnation
		default:
			c.staysDown(m, v)
		}
	}
}

// listens takes in members of another cluster whose messages all accept from now on, because the rule against that is
// off.
func (c *Checker) listens() {
	for _, v := range c.view().Members {
		if m := c.member(v.ID); m.foreign && !m.former && !c.view().IsForeign(v) {
			m.foreign = false
			c.meets(m, v)
		}
	}
}

// comesBack takes in a member that runs again. What the disk of another cluster's member holds is not known.
func (c *Checker) comesBack(m *member, v *state.MemberView) {
	m.leading, m.impossible = 0, nil
	m.stranger = m.stranger || v.ClusterID != c.view().ClusterID
	if m.foreign = m.former || c.view().IsForeign(v); m.foreign {
		m.inc = v.Incarnation
		return
	}
	c.restarted(m, v)
	m.disk.blank = false
}

// restarted takes in a member that started again: a new incarnation knows only what its disk told it.
func (c *Checker) restarted(m *member, v *state.MemberView) {
	if founds := m.disk.wiped > 0 && v.Raft.Last > 0; m.stranger || founds {
		c.meets(m, v)
		return
	}
	c.recovered(m, v)
	c.recoveredState(v)
	c.attached(v)
	c.sameConf(v.ID, v.Raft.Applied)
	m.inc, m.leading, m.impossible = v.Incarnation, 0, nil
	m.knows(&v.Raft)
	m.last, m.commit, m.applied = v.Raft.Last, v.Raft.Commit, v.Raft.Applied
	m.disk = c.reread(&m.disk, &v.Raft)
	c.chain(&v.Raft, v.Raft.First, v.Raft.Last)
}

// member returns what is known of a member; one that joins is met here for the first time.
func (c *Checker) member(id raft.ID) *member {
	for int(id) > len(c.members) {
		c.members = append(c.members, member{})
	}
	return &c.members[id-1]
}

// contract reports what Raft itself found impossible: once, though a leader may say it again with every heartbeat.
func (c *Checker) contract(m *member, f *raft.TraceEvent) {
	if !slices.Contains(m.impossible, f.Rule) {
		m.impossible = append(slices.Clip(m.impossible), f.Rule)
		c.violate(Impossible, Violation{Fact: *f})
	}
}
