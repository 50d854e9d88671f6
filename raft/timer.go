package raft

// Tick advances the node's clock by one tick.
func (n *Node) Tick() {
	n.elapsed++
	if n.role == Leader {
		n.tickLeader()
		return
	}
	if n.elapsed < n.timeout || !n.promotable() {
		return
	}
	if n.waitsForConf() {
		n.elapsed = 0
		return
	}
	n.record(TraceEvent{Kind: TraceTimeout, Rule: ruleElectionTimeout, Term: n.term, N: n.elapsed, Total: n.timeout})
	n.startElection()
}

func (n *Node) tickLeader() {
	n.heartbeatElapsed++
	if n.elapsed >= n.cfg.ElectionTick {
		n.elapsed = 0
		if n.cfg.checkQuorum() && !n.checkQuorum() {
			return
		}
		if n.transferee != None {
			n.abortTransfer(ruleTransferSlow)
		}
	}
	if n.heartbeatElapsed >= n.cfg.HeartbeatTick {
		n.heartbeatElapsed = 0
		n.broadcastHeartbeat()
	}
}

// Campaign starts an election immediately, regardless of the election timer. It only records a TraceIgnored if the node
// is the leader, is not a voter, or has a snapshot or a committed configuration change to apply first.
func (n *Node) Campaign() {
	if n.mayCampaign() {
		n.record(TraceEvent{Kind: TraceTimeout, Rule: ruleCampaignRequested, Term: n.term, N: n.elapsed, Total: n.timeout})
		n.startElection()
	}
}

func (n *Node) mayCampaign() bool {
	if n.role == Leader || !n.promotable() {
		n.record(TraceEvent{Kind: TraceIgnored, Rule: ruleNotElectable, Term: n.term})
		return false
	}
	return !n.waitsForConf()
}

// waitsForConf reports whether the node must apply a committed configuration change before it campaigns. Otherwise it
// would count the votes of the wrong set of members.
func (n *Node) waitsForConf() bool {
	if n.cfg.Rules.CampaignBeforeConfig || !n.hasUnappliedConf() {
		return false
	}
	n.record(TraceEvent{
		Kind: TraceIgnored, Rule: ruleConfUnapplied, Term: n.term, Index: n.log.committed, Aux: uint64(n.log.applied),
	})
	return true
}

// SetTimer makes the election timer expire in left ticks, unless it is reset earlier. It has no effect on a leader,
// which has no election timer.
func (n *Node) SetTimer(left int) { n.timeout = n.elapsed + max(1, left) }

// SetTiming adopts the ElectionTick, HeartbeatTick and Timeout of cfg, which must be valid. The ticks that have already
// elapsed count toward the new timeouts.
func (n *Node) SetTiming(cfg Config) {
	n.cfg.ElectionTick, n.cfg.HeartbeatTick, n.cfg.Timeout = cfg.ElectionTick, cfg.HeartbeatTick, cfg.Timeout
	n.termTimeout = n.cfg.timeout(n.term)
	n.timeout = n.termTimeout
}

// promotable reports whether the node may become leader: it must be a voter and have no pending snapshot.
func (n *Node) promotable() bool { return n.log.snapshot == nil && n.isVoter(n.cfg.ID) }

// resetTimer resets the election timer. peer is the member that caused the reset, or None.
func (n *Node) resetTimer(why *Rule, peer ID) {
	n.elapsed, n.timeout = 0, n.termTimeout
	n.record(TraceEvent{Kind: TraceTimerReset, Rule: why, Peer: peer, Term: n.term, N: n.timeout})
}
