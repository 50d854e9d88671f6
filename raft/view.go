package raft

import (
	"slices"

	"etcdscope/raft/quorum"
)

// Progress is the leader's replication state for one peer.
type Progress struct {
	ID          ID
	Match, Next Index
	State       ProgressState
	Inflight    int    // number of MsgApp messages in flight
	Bytes       uint64 // entry data in flight; tracked only if View.MaxInflightBytes is set
	Active      bool   // whether the peer has responded since the last quorum check
	Learner     bool
	Paused      bool   // whether the next MsgApp must wait for a response
	Snapshot    Index  // StateSnapshot only: index of the snapshot in flight
	ReadAck     uint64 // latest read round acknowledged by the peer
}

// ReadRounds summarizes a leader's pending linearizable reads.
type ReadRounds struct {
	Round   uint64 // latest heartbeat round of the term, or 0; see also Progress.ReadAck
	Oldest  uint64 // round of the oldest pending read
	Index   Index  // read index of the oldest pending read
	Pending int    // number of reads waiting for a quorum to acknowledge their round
	Waiting int    // number of reads waiting for the first commit of the current term
}

// ProgressState is the leader's replication mode for a peer, like etcd's tracker.StateType.
type ProgressState uint8

// The replication modes.
const (
	StateProbe ProgressState = iota
	StateReplicate
	StateSnapshot
)

// String returns the state's name.
func (s ProgressState) String() string { return [...]string{"probe", "replicate", "snapshot"}[s] }

// View is an immutable copy of a node's state, for rendering and invariant checks. It shares the log with the node, so
// creating one takes time proportional to the number of members only.
type View struct {
	ID               ID
	Role             Role
	Term             Term
	Vote, Lead       ID
	Commit, Applied  Index
	First, Last      Index // index range of the in-memory log; First is 1 until the first compaction
	FirstTerm        Term  // term of entry First-1, which has been compacted
	Snapshot         Index // index of a received snapshot that is not installed yet, or 0
	DurableIndex     Index // last index on stable storage
	Elapsed, Timeout int   // election timer in ticks; it expires when Elapsed reaches Timeout
	HeartbeatElapsed int
	Lease            int // leader lease in ticks, during which vote requests are ignored; 0 if disabled
	Conf             ConfState
	Votes            []Vote     // a candidate's tally, or the one that elected a leader; sorted by ID
	Progress         []Progress // leader only: sorted by ID, including the leader itself
	MaxInflight      int        // leader only: limit on in-flight MsgApp messages per peer
	MaxInflightBytes uint64     // leader only: limit on in-flight bytes per peer, or 0
	Reads            ReadRounds // leader only
	Transferee       ID         // target of the leadership transfer in progress, or None
	PendingConf      Index      // a leader rejects configuration changes until this index is applied
	entries          []Entry
	appended         []confAt
	voters           quorum.Joint[ID] // quorum configuration under the rules in effect
}

// Vote is a vote response counted by a candidate.
type Vote struct {
	ID      ID
	Granted bool
	Order   int // order of arrival, starting at 1
}

// Lead returns the ID of the current leader, or None if it is unknown.
func (n *Node) Lead() ID { return n.lead }

// Role returns the node's role.
func (n *Node) Role() Role { return n.role }

// IsLearner reports whether the node is a follower that its configuration lists as a learner.
func (n *Node) IsLearner() bool {
	return n.role == Follower && slices.Contains(n.conf.Learners, n.cfg.ID)
}

// View returns an immutable copy of the node's state.
func (n *Node) View() View {
	v := View{
		ID: n.cfg.ID, Role: n.role, Term: n.term, Vote: n.vote, Lead: n.lead,
		Commit: n.log.committed, Applied: n.log.applied,
		First: n.log.prevIndex + 1, FirstTerm: n.log.prevTerm, Last: n.log.lastIndex(),
		Snapshot: n.log.snapshot.index(), DurableIndex: n.log.durable,
		Elapsed: n.elapsed, Timeout: n.timeout, HeartbeatElapsed: n.heartbeatElapsed,
		Conf: n.conf, Votes: n.votes, entries: slices.Clip(n.log.entries),
		Transferee: n.transferee, PendingConf: n.pendingConf, appended: n.appended,
		voters: n.voters,
	}
	if n.cfg.checkQuorum() && !n.cfg.Rules.NoVoteLease {
		v.Lease = n.cfg.ElectionTick
	}
	if n.role != Leader {
		return v
	}
	v.MaxInflight, v.MaxInflightBytes = n.cfg.maxInflight(), n.cfg.MaxInflightBytes
	v.Reads = n.reads.view()
	v.Progress = make([]Progress, len(n.progress))
	for i := range n.progress {
		p := &n.progress[i]
		v.Progress[i] = Progress{
			ID: p.id, Match: p.match, Next: p.next, State: p.state,
			Inflight: p.inflight.count, Bytes: p.inflight.bytes, Active: p.active, Learner: p.learner,
			Paused: p.isPaused(), Snapshot: p.pending, ReadAck: p.readAck,
		}
	}
	return v
}

// Entry returns the entry at index i, or false if i is out of range.
func (v *View) Entry(i Index) (Entry, bool) {
	if i < v.First || i-v.First >= Index(len(v.entries)) {
		return Entry{}, false
	}
	return v.entries[i-v.First], true
}

// CanWin reports whether the member is a candidate that can still reach a quorum.
func (v *View) CanWin() bool {
	return v.Role == Candidate && v.voters.Vote(func(id ID) quorum.Ballot { return ballotOf(id, v.Votes) }) != quorum.Lost
}

// ConfAt returns the configuration in effect at index i. It differs from Conf only with Rules.ConfigOnAppend.
func (v *View) ConfAt(i Index) ConfState {
	for _, c := range slices.Backward(v.appended) {
		if c.index <= i {
			return c.conf
		}
	}
	return v.Conf
}

// LastTerm returns the term of the last entry, even if it has been compacted, or 0 if the log is empty.
func (v *View) LastTerm() Term {
	if e, ok := v.Entry(v.Last); ok {
		return e.Term
	}
	return v.FirstTerm
}

// PendingChange returns the unapplied configuration change that blocks further changes on a leader, or false if there
// is none. A new leader blocks changes until its whole log is applied, even if the log contains no such entry.
func (v *View) PendingChange() (Entry, bool) {
	for i := v.PendingConf; i > v.Applied; i-- {
		if e, ok := v.Entry(i); ok && e.Type != EntryNormal {
			return e, true
		}
	}
	return Entry{}, false
}

// WithoutData returns a copy of v whose entries have no data, for observers that keep a view for long.
func (v *View) WithoutData() View {
	c := *v
	c.entries = slices.Clone(v.entries)
	for i := range c.entries {
		c.entries[i].Data = nil
	}
	return c
}
