package raft

import "slices"

// readRequest is a pending ReadIndex request on the leader.
type readRequest struct {
	from    ID // the member that receives the response
	context uint64
	index   Index  // the read index: the commit index when the request started
	round   uint64 // the heartbeat round that a quorum must acknowledge
}

// readRounds holds a leader's pending reads. Reads that arrive before a round's heartbeats are sent share that round,
// because the responses prove that the node was still the leader after each of them arrived.
type readRounds struct {
	round   uint64 // number of the latest round in this term
	open    bool   // whether that round's heartbeats have yet to be returned in a Ready
	pending []readRequest
	waiting []readRequest // reads waiting for the first commit of the current term
}

func (r *readRounds) clone() readRounds {
	c := *r
	c.pending, c.waiting = slices.Clone(r.pending), slices.Clone(r.waiting)
	return c
}

func (r *readRounds) view() ReadRounds {
	v := ReadRounds{Round: r.round, Pending: len(r.pending), Waiting: len(r.waiting)}
	if len(r.pending) > 0 {
		v.Oldest, v.Index = r.pending[0].round, r.pending[0].index
	}
	return v
}

// pendingRound returns the round number to attach to heartbeats, or 0 if no read is pending.
func (r *readRounds) pendingRound() uint64 {
	if len(r.pending) == 0 {
		return 0
	}
	return r.round
}

// ReadIndex requests a read index for a linearizable read. The result is delivered as a ReadState with the same
// context, or never, for example if the leader fails. It returns ErrProposalDropped if no leader is known. The caller
// must not reuse a context while a response to it may still arrive.
func (n *Node) ReadIndex(context uint64) error {
	if n.role != Leader {
		return n.forward(&Message{Type: MsgReadIndex, Context: context})
	}
	n.startRead(readRequest{from: n.cfg.ID, context: context})
	return nil
}

// handleReadIndex starts the read of a MsgReadIndex on a leader, and forwards the message otherwise.
func (n *Node) handleReadIndex(m *Message) error {
	if n.role != Leader {
		return n.forward(m)
	}
	n.startRead(readRequest{from: m.From, context: m.Context})
	return nil
}

// startRead adds the read to a heartbeat round. If the leader has not committed an entry in its term, its commit index
// may be stale, so the read is postponed.
func (n *Node) startRead(r readRequest) {
	r.index = n.log.committed
	event := TraceEvent{Kind: TraceReadIndex, Rule: ruleReadWaits, Peer: r.from, Term: n.term, Index: r.index}
	if n.cfg.SingletonReads && len(n.conf.Voters) == 1 && !n.conf.Joint() {
		n.respondToRead(r, ruleReadSingle)
		return
	}
	if !n.committedInTerm() && !n.cfg.Rules.ReadBeforeOwnCommit {
		n.reads.waiting = append(n.reads.waiting, r)
		n.record(event)
		return
	}
	switch {
	case n.cfg.Rules.ReadWithoutQuorum:
		n.respondToRead(r, ruleSwitchedOff)
		return
	case n.cfg.ReadOnly == ReadOnlyLeaseBased:
		n.respondToRead(r, ruleReadLease)
		return
	}
	joins := n.reads.open || n.cfg.Rules.JoinRunningRound && len(n.reads.pending) > 0
	if !joins {
		n.reads.round++
		n.reads.open = true
	}
	r.round = n.reads.round
	n.reads.pending = append(n.reads.pending, r)
	event.Rule, event.N = ruleReadRound, int(r.round)
	n.record(event)
	if !joins {
		n.broadcastHeartbeat()
	}
	n.confirmReads() // a single voter is a quorum by itself
}

// startWaitingReads starts the reads that were postponed until the first commit of the term.
func (n *Node) startWaitingReads() {
	waiting := n.reads.waiting
	n.reads.waiting = nil
	for _, r := range waiting {
		n.startRead(r)
	}
}

// confirmReads responds to the reads of every round that a quorum has acknowledged.
func (n *Node) confirmReads() {
	if len(n.reads.pending) == 0 {
		return
	}
	confirmed := n.voters.Committed(func(id ID) uint64 {
		p := n.peer(id)
		switch {
		case id == n.cfg.ID:
			return n.reads.round
		case p == nil:
			return 0
		}
		return p.readAck
	})
	done := 0
	for done < len(n.reads.pending) && n.reads.pending[done].round <= confirmed {
		n.respondToRead(n.reads.pending[done], ruleReadConfirmed)
		done++
	}
	n.reads.pending = slices.Delete(n.reads.pending, 0, done)
}

func (n *Node) respondToRead(r readRequest, why *Rule) {
	n.record(TraceEvent{
		Kind: TraceReadIndex, Rule: why, Peer: r.from, Term: n.term, Index: r.index, N: int(r.round),
	})
	if r.from == n.cfg.ID {
		n.readStates = append(n.readStates, ReadState{Index: r.index, Context: r.context})
		return
	}
	n.send(&Message{Type: MsgReadIndexResp, To: r.from, Index: r.index, Context: r.context})
}

// handleReadIndexResponse handles a MsgReadIndexResp. As in etcd, only a follower accepts it.
func (n *Node) handleReadIndexResponse(m *Message) {
	if n.role != Follower {
		n.ignore(m, ruleWrongRole)
		return
	}
	n.record(TraceEvent{Kind: TraceReadIndex, Rule: ruleReadResponse, Peer: m.From, Term: n.term, Index: m.Index})
	n.readStates = append(n.readStates, ReadState{Index: m.Index, Context: m.Context})
}

// traceLostReads records that the pending reads of a leader that steps down will get no response.
func (n *Node) traceLostReads() {
	if lost := len(n.reads.pending) + len(n.reads.waiting); lost > 0 {
		n.record(TraceEvent{Kind: TraceDropped, Rule: ruleReadLost, Term: n.term, N: lost})
	}
}
