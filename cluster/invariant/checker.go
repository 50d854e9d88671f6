package invariant

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Checker checks the invariants over one history. Pass every event to Check exactly once, in order. A Checker is not
// safe for concurrent use.
type Checker struct {
	members       []member // members[id-1]
	leaders       []leadership
	recentLeaders []elected // the most recent leaders with their logs
	chains        vector[column]
	commits       vector[commit] // by log index
	confs         []confAt       // ascending
	last          raft.Index     // highest index ever committed
	revs          vector[uint64] // index of the entry that created each revision; see entryOf
	done          vector[uint64] // index of the entry that executed each operation, by OpID
	written       changeLog
	removals      []removal
	since         uint64 // event that restored this cluster, or 0
	acks          []ack
	ackedIndex    raft.Index // highest index of an acknowledged write
	lostAck       raft.Index // index of an acknowledged write lost by --force-new-cluster, or 0
	watches       []watchGhost
	leases        []leaseGhost
	locks         []lockGhost
	guarded       []guardedWrite
	initialized   bool // whether the initial state has been recorded

	lineages     int  // number of divergent lineages; see version
	clocksDiffer bool // whether any clock's rate was changed

	e     *event.Event
	state State
	found []Violation
}

// member is the ghost state of one member.
type member struct {
	incarnation uint32
	leading     raft.Term  // term in which it is leader, or 0
	last        raft.Index // last log index
	commit      raft.Index // commit index in this incarnation
	applied     raft.Index
	lineage     int             // lineage of the member's store; see the type version
	conf        *raft.ConfState // last observed configuration
	votes       []vote          // votes granted, ascending by term
	disk        diskGhost

	assertions []*raft.Rule    // Raft assertions already reported in this incarnation
	ongoing    []ViolationKind // ongoing violations; see firstViolation
	orphans    []string        // keys already reported as outliving their lease

	damaged  bool // whether a disk fault was injected
	replaced bool // whether its data directory was replaced and not yet inspected
	foreign  bool // whether it belongs to another cluster and is not checked
	former   bool // whether --force-new-cluster on another member excluded it
	rival    bool // whether it kept running after being excluded (split brain)
}

// New returns a Checker for a cluster with the given number of members, at event 0.
func New(nodes int) *Checker {
	c := &Checker{members: make([]member, nodes)}
	for i := range c.members {
		c.members[i].incarnation = 1
	}
	return c
}

// Clone returns an independent copy of c. Large structures are copy-on-write.
func (c *Checker) Clone() *Checker {
	d := *c
	d.e, d.state, d.found = nil, nil, nil
	d.members = slices.Clone(c.members)
	for i := range d.members {
		d.members[i].votes = slices.Clip(d.members[i].votes)
		d.members[i].disk = d.members[i].disk.clone()
	}
	d.leaders, d.acks = slices.Clip(c.leaders), slices.Clip(c.acks)
	d.recentLeaders, d.watches = slices.Clone(c.recentLeaders), slices.Clone(c.watches)
	for i := range c.leases { // both copies append to keys
		c.leases[i].keys = slices.Clip(c.leases[i].keys)
	}
	d.leases, d.locks, d.guarded = slices.Clone(c.leases), slices.Clone(c.locks), slices.Clip(c.guarded)
	d.chains, d.commits, d.revs = c.chains.clone(), c.commits.clone(), c.revs.clone()
	d.written, d.done, d.removals = c.written.clone(), c.done.clone(), slices.Clip(c.removals)
	return &d
}

// Check returns the violations caused by event e, or nil. w is the state right after e; it is only queried for what e
// changed.
func (c *Checker) Check(e *event.Event, w State) []Violation {
	c.e, c.state, c.found = e, w, nil
	if !c.initialized {
		c.bootstrap()
	}
	if e.Kind != event.UserCommand && e.Member != raft.None && c.member(e.Member).foreign {
		c.observeForeignWatch()
		return nil
	}
	for i := range e.Changes {
		c.observeChange(&e.Changes[i])
	}
	switch e.EffectiveKind() {
	case event.UserCommand:
		c.observeGuardedWrite()
		c.observeRevoke()
	case event.RestoreStep:
		c.observeRestoreStep()
	case event.WALWrite:
		c.member(e.Member).disk.write(e)
	case event.FsyncStart:
		c.member(e.Member).disk.fsyncStart()
	case event.FsyncDone:
		c.member(e.Member).disk.fsyncDone()
	case event.Apply:
		c.checkWriteOnce()
		c.checkApply()
		c.checkFencing()
	case event.SnapshotInstall:
		c.checkSnapshotBackend()
	case event.ClientResponse:
		if c.e.Causes[0] < c.since {
			break // a response from before the restore
		}
		c.checkResponse()
		c.checkReadValue()
		c.checkMemberList()
		c.recordTTL()
		c.observeWatchCreated()
	case event.WatchEvent:
		c.checkWatchBatch()
	}
	if e.DiskFailed {
		c.checkDiskFailure()
	}
	for i := range e.Trace {
		c.checkTrace(&e.Trace[i])
	}
	for _, m := range e.Sent {
		c.checkSend(m)
	}
	if len(c.found) > 0 {
		c.dropRivals()
	}
	c.e, c.state = nil, nil
	return c.found
}

// checkTrace checks one Raft trace event of the current event's member.
func (c *Checker) checkTrace(f *raft.TraceEvent) {
	m := c.member(c.e.Member)
	switch f.Kind {
	case raft.TraceElected:
		c.elect(m, f)
	case raft.TraceStepDown:
		m.leading = 0
	case raft.TraceTerm, raft.TraceCandidate:
		m.disk.changeHardState(c.e.ID, f.Term, impliedVote(f, c.e.Member))
		if f.Kind == raft.TraceCandidate {
			c.checkCampaign()
		}
	case raft.TraceVoteGranted:
		if c.e.Msg == nil || c.e.Msg.Type != raft.MsgPreVote {
			m.disk.changeHardState(c.e.ID, f.Term, f.Peer)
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
		c.reportAssertion(m, f)
	}
}

// impliedVote returns the vote implied by f: id for a candidate, or raft.None for a member that adopts a term.
func impliedVote(f *raft.TraceEvent, id raft.ID) raft.ID {
	if f.Kind == raft.TraceCandidate {
		return id
	}
	return raft.None
}

// checkSend checks an outgoing message.
func (c *Checker) checkSend(msg *transport.Message) {
	if msg.Reject || c.e.Member != msg.From {
		return
	}
	switch msg.Type {
	case raft.MsgVoteResp:
		c.checkVote(msg)
	case raft.MsgAppResp:
		c.checkAppendPersisted(msg)
	}
}

// observeChange updates the ghost state for an injected fault, a rule change or a restart.
func (c *Checker) observeChange(x *fault.Change) {
	switch x.Kind {
	case fault.ClockChanged:
		c.clocksDiffer = c.clocksDiffer || !x.Jump
	case fault.RuleOff, fault.RuleOn, fault.PresetApplied:
		if x.Rule == configOnApply || x.Kind == fault.PresetApplied {
			c.forgetConfs()
		}
		c.adoptForeign()
	case fault.Restored:
		c.restored(x)
	case fault.Reinitialized:
		c.reinitialize()
	case fault.PowerLost:
		for _, id := range x.Members {
			c.member(id).disk.powerLoss()
		}
	case fault.DiskFaulty, fault.DiskRepaired:
		for _, id := range x.Members {
			c.member(id).damaged = c.member(id).damaged || x.Disk != fault.DiskTear
		}
	case fault.Wiped:
		for _, id := range x.Members {
			d := &c.member(id).disk
			*d = diskGhost{wiped: max(d.holds(), d.wiped), blank: true}
		}
	case fault.Started:
		c.observeStart(x)
	}
}

// observeStart handles members started by a command.
func (c *Checker) observeStart(x *fault.Change) {
	for _, id := range x.Members {
		m := c.member(id)
		// A member that rejected the replacement data directory stays down and keeps its old data.
		other := x.ReplacedData && c.view().Member(uint64(id)).Up
		m.replaced = m.replaced || other || x.ForceNewCluster && !m.blank()
	}
	for _, v := range c.view().Members {
		switch m := c.member(v.ID); {
		case v.Incarnation == m.incarnation:
		case v.Up && x.ForceNewCluster && !m.blank() && !c.view().IsForeign(v):
			c.forced(v)
		case v.Up:
			c.observeUp(m, v)
		case x.ReplacedData && slices.Contains(x.Members, v.ID):
			m.incarnation = v.Incarnation
		default:
			c.checkFailedStart(m, v)
		}
	}
}

// adoptForeign starts checking members of another cluster once the cluster ID check is disabled.
func (c *Checker) adoptForeign() {
	for _, v := range c.view().Members {
		if m := c.member(v.ID); m.foreign && !m.former && !c.view().IsForeign(v) {
			m.foreign = false
			c.initMember(m, v)
		}
	}
}

// observeUp updates the ghost state of a member that has restarted. A member of a foreign cluster is not checked,
// because the checker does not know what its disk contains.
func (c *Checker) observeUp(m *member, v *state.MemberView) {
	m.leading, m.assertions = 0, nil
	m.replaced = m.replaced || v.ClusterID != c.view().ClusterID
	if m.foreign = m.former || c.view().IsForeign(v); m.foreign {
		m.incarnation = v.Incarnation
		return
	}
	c.restarted(m, v)
	m.disk.blank = false
}

// restarted checks a restarted member and resets its ghost state to what it recovered from disk.
func (c *Checker) restarted(m *member, v *state.MemberView) {
	if bootstraps := m.disk.wiped > 0 && v.Raft.Last > 0; m.replaced || bootstraps {
		c.initMember(m, v)
		return
	}
	c.recovered(m, v)
	c.recoveredState(v)
	c.checkOrphans(v)
	c.sameConf(v.ID, v.Raft.Applied)
	m.incarnation, m.leading, m.assertions = v.Incarnation, 0, nil
	m.initConf(&v.Raft)
	m.last, m.commit, m.applied = v.Raft.Last, v.Raft.Commit, v.Raft.Applied
	m.disk = c.recoverDisk(&m.disk, &v.Raft)
	c.chain(&v.Raft, v.Raft.First, v.Raft.Last)
}

// member returns the ghost state of a member, creating it for a new member.
func (c *Checker) member(id raft.ID) *member {
	for int(id) > len(c.members) {
		c.members = append(c.members, member{})
	}
	return &c.members[id-1]
}

// reportAssertion reports a failed Raft assertion once per incarnation, because it can recur with every heartbeat.
func (c *Checker) reportAssertion(m *member, f *raft.TraceEvent) {
	if !slices.Contains(m.assertions, f.Rule) {
		m.assertions = append(slices.Clip(m.assertions), f.Rule)
		c.violate(RaftAssertionFailed, Violation{Trace: *f})
	}
}
