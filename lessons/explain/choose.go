package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Read returns the most important situation at s. In order of priority, that is an invariant violation, a recent event,
// an operation in progress, or the steady state.
func (r *Reader) Read(s *Instant) Situation {
	r.follow(s)
	g := &r.conn
	if g.Conf == nil {
		return Situation{}
	}
	if m, ok := r.conclusion(s); ok {
		return g.withQuorum(m)
	}
	if s.Finished && s.Brief && s.Violation.Name == "" { // earlier events have already been reported
		return r.SteadyState(s)
	}
	m, ok := r.violation(s)
	if recent, new := r.latest(s); new && (!ok || recent.Event > m.Event && table[recent.Kind].rank >= faultRank) {
		m, ok = recent, true
	}
	if !ok {
		return r.SteadyState(s)
	}
	if late, ok := r.unaware(); ok && m.Kind == Healed {
		m.Member, m.Peer = late.Member, late.Peer
	}
	return g.withQuorum(m)
}

// conclusion returns the outcome of a finished sequence of events: an invariant violation if there is one, otherwise
// the latest of the most important situations.
func (r *Reader) conclusion(s *Instant) (Situation, bool) {
	if !s.Finished {
		return Situation{}, false
	}
	if s.Violation.Name != "" && s.Violation.Event > s.Since {
		return r.violation(s)
	}
	ranks := []uint8{table[Committed].rank, table[WriteAcknowledged].rank, 0}
	if s.Brief {
		ranks = ranks[1:]
	}
	for _, least := range ranks {
		for i, n := range slices.Backward(r.notes) {
			if n.Event > s.Since && table[n.Kind].rank >= least && r.holds(&n) && !r.superseded(i) {
				return n, true
			}
		}
	}
	return Situation{}, false
}

// superseded reports whether the client of r.notes[i] appears in a later note.
func (r *Reader) superseded(i int) bool {
	c := r.notes[i].Client
	return c != 0 && slices.ContainsFunc(r.notes[i+1:], func(n Situation) bool { return n.Client == c })
}

// SteadyState returns the operation in progress, or else the steady state of the cluster. It ignores recent events.
func (r *Reader) SteadyState(s *Instant) Situation {
	r.follow(s)
	if r.conn.Conf == nil {
		return Situation{}
	}
	m, ok := r.conn.removalUnknown()
	if !ok {
		m, ok = r.inProgress(s)
	}
	if !ok {
		m = r.conn.steadyState()
	}
	return r.conn.withQuorum(m)
}

// withQuorum returns m with its quorum and safety fields filled in.
func (g *Connectivity) withQuorum(m Situation) Situation {
	conf := g.confOf(&m)
	// Unless the configuration is joint, keep a voter count that was recorded at the time of the election or commit.
	if m.Joint = len(conf.VotersOutgoing) > 0; m.Joint || m.Voters == 0 {
		m.Voters = len(conf.Voters)
	}
	m.Quorum, m.NoFsync = g.quorumOf(m.Voters), !g.FsyncEnabled()
	m.Uncertain = m.Uncertain || g.disabledAssumption(m.Kind) != ""
	m.OneWay = g.oneWay(&m)
	return m
}

// violation returns the situation for the first invariant violation. The situation is reported only for a limited time,
// so that later events are reported too. If an acknowledged write was lost, violation returns a LostWrite situation
// instead, which is reported until the next fault.
func (r *Reader) violation(s *Instant) (Situation, bool) {
	if s.Violation.Name == "" {
		return Situation{}, false
	}
	if m, ok := r.lostWrite(s); ok {
		m.Violation, m.Event = s.Violation, s.Violation.Event
		m.Diagnosis = r.diagnosis(s, &m)
		return m, true
	}
	m := Situation{Kind: InvariantViolated, Violation: s.Violation, Event: s.Violation.Event}
	if e := s.Event(m.Event); e != nil && !s.Finished && s.Now-e.At > r.lifetime(s, &m) {
		return Situation{}, false
	}
	m.Diagnosis = r.diagnosis(s, &m)
	return m, true
}

// latest returns the highest-ranking recent situation that still holds.
func (r *Reader) latest(s *Instant) (Situation, bool) {
	best, found := Situation{}, false
	for i := len(r.notes) - 1; i >= 0; i-- {
		n := &r.notes[i]
		if !r.holds(n) || s.Brief && n.Event <= s.Since { // already reported by the previous step
			continue
		}
		if s.Paused && n.Event == s.Pos {
			return *n, true
		}
		told := s.Now-n.At <= r.lifetime(s, n) && table[n.Kind].rank > 0
		if told && (!found || table[n.Kind].rank > table[best.Kind].rank) {
			best, found = *n, true
		}
		if table[n.Kind].rank == faultRank || n.Kind == Restarted && r.conn.IsMember(n.Member) { // earlier notes are obsolete
			break
		}
	}
	return best, found
}

// lifetime returns how long a situation is reported after its event. Minor situations last longer than decisive ones
// (see Kind.IsDecisive), so that a minor situation can still be shown after the decisive one that hid it has expired.
func (r *Reader) lifetime(s *Instant, n *Situation) clock.Time {
	switch {
	case n.Kind.IsDecisive():
		return linger * flight(s.View)
	case n.Kind == WatchEvent: // a watch event immediately follows the commit
		return horizon(s.View)
	}
	return linger * flight(s.View) * 3 / 2
}

// holds reports whether the situation n is still true.
func (r *Reader) holds(n *Situation) bool {
	g := &r.conn
	switch n.Kind {
	case Elected:
		m := g.Member(n.Member)
		return m != nil && m.IsLeader() && m.Raft.Term == n.Term &&
			granted(m) >= g.Quorum // the set of voters may have changed since the election
	case Crashed:
		m := g.Member(n.Member)
		return m != nil && !m.Up && len(m.Disk.Files) > 0 // a member with a wiped disk has no state left to report
	case PowerLost, ShutDown, Stopped, AlreadyBootstrapped, PeersUnreachable, NotAMember:
		return !g.Running(n.Member)
	case AlreadyVoted:
		return r.late(n)
	case Restarted, RestartedEmpty, WALRepaired:
		return g.Running(n.Member) && g.Member(n.Member).Raft.Role == raft.Follower
	case ClusterIDMismatch:
		return n.Member != raft.None && g.foreign(n.Member) == n.Member
	case Paused:
		m := g.Member(n.Member)
		return m != nil && m.Paused
	case Committed:
		l := g.leaderWith(n)
		// The set of voters may have changed since the entry was committed.
		return l == nil || replicaCount(l, n.Index) >= g.quorumOf(len(l.Raft.Conf.Voters))
	case Partitioned:
		return g.Groups > 1
	case Healed:
		return g.fullyConnected()
	case LearnerAdded:
		return g.IsLearner(n.Member)
	case VoterAdded:
		return g.IsVoter(n.Member)
	case MemberRemoved:
		return !g.IsMember(n.Member)
	case LockAcquired:
		return g.has(n.Client, n.Value.Key)
	case ClientPaused, ClientResumed:
		return g.clientPaused(n.Client) == (n.Kind == ClientPaused)
	}
	return true
}

// late reports whether a vote was requested after the term's leader had been elected. Only such rejections are
// reported; until a leader is elected, the campaign itself is more important.
func (r *Reader) late(n *Situation) bool {
	lead := r.conn.Leader
	return lead != nil && lead.Raft.Term == n.Term && !slices.ContainsFunc(r.notes, func(m Situation) bool {
		return m.Kind == Elected && m.Term == n.Term && m.Event > n.Event
	})
}

// inProgress returns the election, write, snapshot transfer or read that is in progress, if any.
func (r *Reader) inProgress(s *Instant) (Situation, bool) {
	if m, ok := r.campaign(); ok {
		if late, ok := r.unaware(); ok {
			return late, true
		}
		return m, true
	}
	if m, ok := r.conn.SilentLeader(); ok {
		return m, true
	}
	if onlyBackground(s.View) {
		return Situation{}, false
	}
	if m, ok := r.write(s); ok {
		return m, true
	}
	if m, ok := r.waitsForDisk(s); ok {
		return m, true
	}
	return r.transfer(s)
}

// waitsForDisk returns a committed write whose response is delayed by a slow disk on the member that the client
// contacted.
func (r *Reader) waitsForDisk(s *Instant) (Situation, bool) {
	for _, o := range slices.Backward(s.View.Ops) {
		if o.State != api.OpPending || o.Index == 0 || !r.conn.Running(o.Via) {
			continue
		}
		m, v := r.conn.Member(o.Via), ValueOf(o)
		if entry, ok := m.Raft.Entry(o.Index); !ok || !s.View.Committed(&entry) {
			continue
		}
		if m.Disk.Slow() && m.Raft.DurableIndex < o.Index && !v.IsZero() {
			return Situation{
				Kind: SlowDisk, Member: m.ID, Op: o.ID, Client: o.Client(), Value: v, Term: o.Term, Index: o.Index,
			}, true
		}
	}
	return Situation{}, false
}

// campaign returns the election in progress, if it could change the leader. While the current leader can commit,
// campaign ignores candidates that are disconnected from that leader or do not yet know that they lost the election.
func (r *Reader) campaign() (Situation, bool) {
	g := &r.conn
	cand := g.candidate()
	if cand == nil || g.CanCommit && (!g.Connected(cand.ID, g.Leader.ID) ||
		cand.Raft.Role == raft.Candidate && cand.Raft.Term <= g.Leader.Raft.Term) {
		return Situation{}, false
	}
	m := Situation{Kind: Campaign, Member: cand.ID, Term: cand.Raft.Term}
	if cand.Raft.Role == raft.PreCandidate {
		m.Kind, m.Term = PreVote, cand.Raft.Term+1
		// If the pre-vote requests were lost, nothing happens until the next election timeout.
		unheard := !g.votesInFlight(cand) && len(cand.Raft.Votes) <= 1
		// If too few members remain, NoQuorum is more informative than a futile pre-vote.
		return m, g.CanCommit || g.MaxConnected >= g.Quorum && !unheard
	}
	if rival := g.rival(cand); rival != raft.None && g.split(cand.Raft.Term) {
		m.Kind, m.Peer = SplitVote, rival
	}
	return m, true
}

// unaware returns a Healed situation for a member that is still campaigning just after a partition has healed. The
// campaign is not reported as an election, because the leader's next heartbeat will end it.
func (r *Reader) unaware() (Situation, bool) {
	g := &r.conn
	cand := g.candidate()
	if cand == nil || !g.CanCommit || !g.fullyConnected() || cand.Raft.Term > g.Leader.Raft.Term ||
		g.heartbeatFault(g.Leader, cand) != NoHeartbeatFault {
		return Situation{}, false
	}
	fresh := slices.ContainsFunc(r.notes, func(n Situation) bool { return n.Kind == Healed })
	// If the candidate has received no rejection and nothing is in flight, its vote requests were lost.
	unheard := !g.votesInFlight(cand) && granted(cand) == len(cand.Raft.Votes)
	return Situation{Kind: Healed, Member: cand.ID, Peer: g.Leader.ID}, fresh || unheard
}

// candidate returns the campaigning member most likely to win, or nil. Candidates rank above pre-candidates.
func (g *Connectivity) candidate() (cand *state.MemberView) {
	for _, m := range g.View.Members {
		asks := m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate
		if asks && g.Running(m.ID) && !g.View.IsForeign(m) && (cand == nil || g.prospects(m) > g.prospects(cand)) {
			cand = m
		}
	}
	return cand
}

// prospects returns a score that orders candidates by term, then by votes (including those not yet received), then by
// time spent campaigning.
func (g *Connectivity) prospects(m *state.MemberView) int {
	votes, term := granted(m), 0
	if m.Raft.Role == raft.Candidate {
		votes, term = 0, 1+int(m.Raft.Term)
		for _, o := range g.View.Members {
			if o.Raft.Term == m.Raft.Term && o.Raft.Vote == m.ID {
				votes++
			}
		}
	}
	return (term*(config.MaxNodes+1)+votes)<<10 + min(m.Raft.Elapsed, 1<<10-1)
}

func granted(m *state.MemberView) (n int) {
	for _, v := range m.Raft.Votes {
		if v.Granted {
			n++
		}
	}
	return n
}

// write returns the latest client write that is uncommitted in the leader's log or has not yet reached a leader.
func (r *Reader) write(s *Instant) (Situation, bool) {
	g := &r.conn
	if g.Leader == nil {
		return Situation{}, false
	}
	leader := g.Leader
	if g.StaleLeader != nil && leader.Raft.Last == leader.Raft.Commit {
		return Situation{}, false
	}
	for i := leader.Raft.Last; i > leader.Raft.Commit; i-- {
		entry, ok := leader.Raft.Entry(i)
		if !ok || s.View.Committed(&entry) { // a restarted leader's commit index may lag
			break
		}
		v := r.WriteOf(s.View, &entry)
		if v.IsZero() {
			continue
		}
		m := Situation{Kind: Replicating, Member: leader.ID, Value: v, Term: entry.Term, Index: i}
		switch {
		case !g.CanCommit:
			m.Kind = CommitBlocked
		case entry.Term < leader.Raft.Term && replicaCount(leader, i) >= g.Quorum:
			m.Kind = PriorTermEntry
		}
		return m, true
	}
	return r.unproposed(s)
}

// replicaCount returns the number of voters that have entry i according to the leader's progress.
func replicaCount(leader *state.MemberView, i raft.Index) (n int) {
	for _, p := range leader.Raft.Progress {
		if p.Match >= i && !p.Learner {
			n++
		}
	}
	return n
}

// unproposed returns the latest pending client write that no leader has appended yet.
func (r *Reader) unproposed(s *Instant) (Situation, bool) {
	for i := len(s.View.Ops) - 1; i >= 0; i-- {
		o := s.View.Ops[i]
		if v := ValueOf(o); o.State == api.OpPending && o.Index == 0 && o.Parent == 0 && !v.IsZero() {
			return r.unproposedWrite(s, o), true
		}
	}
	return Situation{}, false
}

// LeaderlessWrite returns a write that cannot proceed because no leader can commit, regardless of what Read would
// report. The write was either lost while being forwarded (ProposalLost) or is waiting for a leader.
func (r *Reader) LeaderlessWrite(s *Instant) (Situation, bool) {
	if r.follow(s); r.conn.Conf == nil || r.conn.CanCommit {
		return Situation{}, false
	}
	m, ok := r.unproposed(s)
	return m, ok && r.conn.Running(m.Member)
}

// cannotForward reports whether the member via is disconnected from a working leader.
func (r *Reader) cannotForward(via raft.ID) bool {
	g := &r.conn
	return g.Running(via) && g.CanCommit && via != g.Leader.ID && !g.Connected(via, g.Leader.ID)
}

// transfer returns a snapshot in flight, or a read whose ReadIndex round is pending.
func (r *Reader) transfer(s *Instant) (Situation, bool) {
	for i := range s.View.InFlight {
		if f := &s.View.InFlight[i]; f.Type == raft.MsgSnap {
			return Situation{Kind: SnapshotSending, Member: f.To, Peer: f.From}, true
		}
	}
	lead := r.conn.Leader
	for i := len(s.View.Ops) - 1; lead != nil && lead.Raft.Reads.Pending > 0 && i >= 0; i-- {
		if o := s.View.Ops[i]; o.Kind() == opcode.ClientGet && o.State == api.OpPending && o.Parent == 0 {
			key := Value{Key: string(o.Key()), Range: o.End() != nil}
			return Situation{Kind: ReadIndexPending, Member: lead.ID, Op: o.ID, Client: o.Client(), Value: key}, true
		}
	}
	return Situation{}, false
}

// steadyState returns the situation when no operation is in progress.
func (g *Connectivity) steadyState() Situation {
	switch {
	case g.CanCommit && g.StaleLeader != nil:
		m := Situation{Kind: TwoLeaders, Member: g.Leader.ID, Peer: g.StaleLeader.ID}
		if g.StaleLeader.Raft.Term == g.Leader.Raft.Term { // only possible if a safety rule is disabled
			m.Term = g.Leader.Raft.Term
		}
		return m
	case len(g.Conf.VotersOutgoing) > 0 && g.CanCommit:
		return Situation{Kind: JointConsensus, Member: g.Leader.ID}
	case !g.CanCommit && g.MaxConnected < g.Quorum:
		return Situation{Kind: NoQuorum, N: g.MaxConnected, Partitioned: g.Groups > 1 && g.MaxConnected > 0}
	case !g.CanCommit && g.Leader != nil && g.Running(g.Leader.ID):
		return Situation{Kind: LeaderWithoutQuorum, Member: g.Leader.ID}
	case !g.CanCommit && g.StaleLeader != nil && g.Running(g.StaleLeader.ID):
		return Situation{Kind: LeaderWithoutQuorum, Member: g.StaleLeader.ID}
	case !g.CanCommit && g.Groups > 1:
		return Situation{Kind: Partitioned, N: g.Groups}
	case !g.CanCommit:
		return Situation{Kind: NoLeader, ClocksStopped: !slices.ContainsFunc(g.View.Members, g.canTimeOut)}
	case g.Groups > 1:
		return Situation{Kind: Partitioned, N: g.Groups, Member: g.Leader.ID}
	case g.full():
		return Situation{Kind: NoSpace, Member: g.Leader.ID}
	}
	if m, ok := g.twoHolders(); ok {
		return m
	}
	if client, _ := ExpiringLease(g.View); client != 0 {
		return Situation{Kind: ClientPaused, Client: client}
	}
	if m, ok := g.deadlock(); ok {
		return m
	}
	for _, m := range g.View.Members {
		if g.foreign(m.ID) != raft.None {
			return Situation{Kind: ClusterIDMismatch, Member: m.ID}
		}
	}
	return Situation{Kind: Leading, Member: g.Leader.ID}
}

// full reports whether the NOSPACE alarm is active.
func (g *Connectivity) full() bool { return g.Leader.HasAlarm(api.AlarmNoSpace) }
