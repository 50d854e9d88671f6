package raft

import (
	"errors"
	"slices"

	"etcdscope/raft/quorum"
)

// Role is a member's Raft role. A learner has the role Follower.
type Role uint8

// The roles of Raft §5.1 and the pre-candidate of thesis §9.6.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

// String returns the role's name.
func (r Role) String() string {
	return [...]string{"follower", "pre-candidate", "candidate", "leader"}[r]
}

// Node is the Raft state machine of one member. Create it with New. It is not safe for concurrent use.
type Node struct {
	cfg         Config
	conf        ConfState // current configuration; copy-on-write, because views share its lists
	appended    []confAt  // configuration history of the log; kept only with Rules.ConfigOnAppend
	confApplied Index     // index of the last applied configuration change
	voters      quorum.Joint[ID]
	numVoters   int  // number of voters, incoming and outgoing combined
	peers       []ID // voters and learners, sorted

	role Role
	term Term
	vote ID
	lead ID
	log  entryLog

	elapsed          int // ticks since the election timer was reset; on a leader, since the last quorum check
	timeout          int // the election timer expires when elapsed reaches this value
	termTimeout      int // Config.Timeout for the current term; not affected by SetTimer
	heartbeatElapsed int

	votes      []Vote     // vote tally, sorted by ID and kept while leading; copy-on-write, shared with views
	progress   []progress // leader only: sorted by ID, including the leader itself
	commitHeld Index      // leader only: highest index for which TraceCommitHeld was recorded
	reads      readRounds

	transferee  ID     // leader only: target of the leadership transfer, or None
	pendingConf Index  // leader only: configuration changes are rejected until this index is applied
	uncommitted uint64 // leader only: bytes proposed but not applied; tracked only if limited

	offered  SnapshotMeta // the snapshot that the driver can send; Index is 0 if there is none
	restored Index        // index of the latest snapshot restored from a leader

	applyingSize uint64 // encoded size of the entries being applied; tracked only if limited
	applyPaused  bool   // whether Ready.Committed stays empty until the next call to Applied

	seq         uint64
	saved       HardState // the last HardState returned in a Ready
	ownVote     ownVote   // the candidate's own vote, until a Ready includes it
	outstanding []outstanding
	msgs        outbox // messages for Ready.Msgs
	afterSync   outbox // messages to send once the current state is durable (etcd's msgsAfterAppend)
	readStates  []ReadState

	trace   []TraceEvent
	dropped []Entry // entries most recently removed from the log; see TakeDropped
}

// New creates a node from its persisted state. The error lists every problem with c and p. The node takes ownership of
// the slices in p.
func New(c Config, p Persisted) (*Node, error) {
	if err := errors.Join(c.Validate(), p.validate(c.Rules)); err != nil {
		return nil, err
	}
	last := p.Snapshot.Index + Index(len(p.Entries))
	// The commit index is not synced on every change, so the applied index may be ahead of it.
	commit := max(p.HardState.Commit, p.Applied, p.Snapshot.Index)
	applied := min(max(p.Applied, p.Snapshot.Index), last)
	n := &Node{
		cfg: c, term: p.HardState.Term, vote: p.HardState.Vote,
		log: entryLog{
			prevIndex: p.Snapshot.Index, prevTerm: p.Snapshot.Term, entries: slices.Clip(p.Entries),
			persisting: last, durable: last,
			committed: min(commit, last), applying: applied, applied: applied,
		},
		saved: p.HardState, offered: p.Snapshot,
	}
	// A commit index beyond the last entry passes validation only if a safety rule is disabled.
	if commit > last {
		n.violate(TraceEvent{Rule: ruleDiskKeeps, Term: n.term, Index: last, Aux: uint64(commit)})
	}
	n.setInitialConf(&p)
	n.termTimeout = n.cfg.timeout(n.term)
	n.timeout = n.termTimeout
	return n, nil
}

// setConf sets the current configuration. The node takes ownership of the lists in c.
func (n *Node) setConf(c ConfState) {
	n.conf = c
	n.voters = quorum.Joint[ID]{Incoming: c.Voters, Outgoing: c.VotersOutgoing, Half: n.cfg.Rules.SmallQuorum}
	voters := n.voters.IDs()
	n.peers = slices.Concat(voters, c.Learners)
	slices.Sort(n.peers)
	if n.cfg.Rules.LearnersCount {
		n.voters.Incoming = slices.Concat(c.Voters, c.Learners)
		voters = n.voters.IDs()
	}
	n.numVoters = len(voters)
}

// isVoter reports whether id is an incoming or outgoing voter in the current configuration.
func (n *Node) isVoter(id ID) bool {
	return slices.Contains(n.conf.Voters, id) || slices.Contains(n.conf.VotersOutgoing, id)
}

// Clone returns an independent copy of the node. The log, configuration and votes are copy-on-write.
func (n *Node) Clone() *Node {
	c := *n
	c.log = n.log.clone()
	c.appended = slices.Clone(n.appended)
	c.progress = slices.Clone(n.progress)
	for i := range c.progress {
		c.progress[i].inflight = n.progress[i].inflight.clone()
	}
	c.reads = n.reads.clone()
	c.outstanding = slices.Clone(n.outstanding)
	c.msgs, c.afterSync = n.msgs.clone(), n.afterSync.clone()
	c.readStates = slices.Clone(n.readStates)
	c.trace = slices.Clone(n.trace)
	return &c
}

// Step processes a message from a peer. The only possible error is ErrProposalDropped, for a dropped MsgProp or
// MsgReadIndex. Other messages that have no effect are recorded as TraceIgnored.
func (n *Node) Step(m Message) error { return n.step(&m) }

func (n *Node) step(m *Message) error {
	switch {
	case m.To != n.cfg.ID:
		n.ignore(m, ruleWrongRecipient)
		return nil
	case m.Type.isResponse() && !slices.Contains(n.peers, m.From):
		n.ignore(m, ruleUnknownPeer)
		return nil
	case m.Type == MsgProp:
		return n.handleProposal(m)
	case m.Type == MsgReadIndex:
		return n.handleReadIndex(m)
	case m.Term == 0:
		n.ignore(m, ruleMalformed)
		return nil
	}
	if m.Term > n.term && !n.stepHigherTerm(m) {
		return nil
	}
	if m.Term < n.term {
		n.stepLowerTerm(m)
		return nil
	}
	n.stepTerm(m)
	return nil
}

// stepTerm handles a message from the current term, or a pre-vote message for a later term.
func (n *Node) stepTerm(m *Message) {
	switch m.Type {
	case MsgVote, MsgPreVote:
		n.handleVote(m)
	case MsgVoteResp, MsgPreVoteResp:
		n.handleVoteResponse(m)
	case MsgApp, MsgHeartbeat, MsgSnap:
		n.handleFromLeader(m)
	case MsgAppResp:
		n.handleAppendResponse(m)
	case MsgHeartbeatResp:
		n.handleHeartbeatResponse(m)
	case MsgReadIndexResp:
		n.handleReadIndexResponse(m)
	case MsgTransferLeader:
		n.handleTransfer(m)
	case MsgTimeoutNow:
		n.handleTimeoutNow(m)
	default:
		n.ignore(m, ruleMalformed)
	}
}

// handleFromLeader handles a MsgApp, MsgHeartbeat or MsgSnap from the leader of the current term.
func (n *Node) handleFromLeader(m *Message) {
	if n.role == Leader {
		n.violate(TraceEvent{Rule: ruleTwoLeaders, Peer: m.From, Term: n.term})
		return
	}
	if n.role != Follower {
		n.becomeFollower(n.term, ruleLeaderOfTerm, m.From)
	}
	n.resetTimer(ruleTimerLeader, m.From)
	n.learnLeader(m.From)
	switch m.Type {
	case MsgApp:
		n.handleAppend(m)
	case MsgHeartbeat:
		n.handleHeartbeat(m)
	case MsgSnap:
		n.handleSnapshot(m)
	}
}
