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

// Read says what the run is about at a moment. The order is that in which a teacher would point at things: a broken
// promise, what has just happened, what is going on, and how things stand.
func (r *Reader) Read(s *Instant) Situation {
	r.follow(s)
	g := &r.reach
	if g.Conf == nil {
		return Situation{}
	}
	if m, ok := r.conclusion(s); ok {
		return g.counted(m)
	}
	if s.Ends && s.Brief && s.Violation.Name == "" { // what happened before it has been told
		return r.Steady(s)
	}
	m, ok := r.broken(s)
	if news, new := r.latest(s); new && (!ok || news.Event > m.Event && table[news.Kind].rank >= blow) {
		m, ok = news, true
	}
	if !ok {
		return r.Steady(s)
	}
	if late, ok := r.unaware(); ok && m.Kind == Healed {
		m.Who, m.Other = late.Who, late.Other
	}
	return g.counted(m)
}

// conclusion is what something led to that is over now: a broken promise, or the last thing that changed much, or
// else the last one worth telling, or the last of all.
func (r *Reader) conclusion(s *Instant) (Situation, bool) {
	if !s.Ends {
		return Situation{}, false
	}
	if s.Violation.Name != "" && s.Violation.Event > s.Since {
		return r.broken(s)
	}
	ranks := []uint8{table[Committed].rank, table[WriteAcknowledged].rank, 0}
	if s.Brief {
		ranks = ranks[1:]
	}
	for _, least := range ranks {
		for i, n := range slices.Backward(r.notes) {
			if n.Event > s.Since && table[n.Kind].rank >= least && r.holds(&n) && !r.outlived(i) {
				return n, true
			}
		}
	}
	return Situation{}, false
}

// outlived says whether the client of a note has heard something else since.
func (r *Reader) outlived(i int) bool {
	c := r.notes[i].Client
	return c != 0 && slices.ContainsFunc(r.notes[i+1:], func(n Situation) bool { return n.Client == c })
}

// Steady says how things are, whatever has just happened: what is on its way, or else how the members stand.
func (r *Reader) Steady(s *Instant) Situation {
	r.follow(s)
	if r.reach.Conf == nil {
		return Situation{}
	}
	m, ok := r.going(s)
	if !ok {
		m = r.reach.stands()
	}
	return r.reach.counted(m)
}

// counted adds to a moment how many members decide.
func (g *Connectivity) counted(m Situation) Situation {
	conf := g.confOf(&m)
	if m.Joint = len(conf.VotersOutgoing) > 0; m.Joint || m.Voters == 0 { // else it was decided by those of then
		m.Voters = len(conf.Voters)
	}
	m.Quorum, m.NoFsync, m.Uncertain = g.enough(m.Voters), !g.Syncs(), m.Uncertain || g.unguarded(m.Kind) != ""
	return m
}

// broken is the promise that was broken first, for as long as a decisive moment is told: after that, a learner who
// broke it wants to see the consequences. A write that is lost says more than the name of a promise, and says it for
// good; only a blow that comes later is told before it.
func (r *Reader) broken(s *Instant) (Situation, bool) {
	if s.Violation.Name == "" {
		return Situation{}, false
	}
	if m, ok := r.gone(s); ok {
		m.Violation, m.Event = s.Violation, s.Violation.Event
		m.Suspect = r.blames(s, &m)
		return m, true
	}
	m := Situation{Kind: InvariantViolated, Violation: s.Violation, Event: s.Violation.Event}
	if e := s.Event(m.Event); e != nil && !s.Ends && s.Now-e.At > r.stays(s, &m) {
		return Situation{}, false
	}
	m.Suspect = r.blames(s, &m)
	return m, true
}

// latest is the most telling of what has just happened, as far as it is still so.
func (r *Reader) latest(s *Instant) (Situation, bool) {
	best, found := Situation{}, false
	for i := len(r.notes) - 1; i >= 0; i-- {
		n := &r.notes[i]
		if !r.holds(n) || s.Brief && n.Event <= s.Since { // the shot before has told that
			continue
		}
		if s.Paused && n.Event == s.Pos {
			return *n, true
		}
		told := s.Now-n.At <= r.stays(s, n) && table[n.Kind].rank > 0
		if told && (!found || table[n.Kind].rank > table[best.Kind].rank) {
			best, found = *n, true
		}
		if table[n.Kind].rank == blow || n.Kind == Restarted && r.reach.Belongs(n.Who) { // what was before it is no news now
			break
		}
	}
	return best, found
}

// stays is for how long something that happened is told: what lost against a more telling moment gets its turn behind
// it.
func (r *Reader) stays(s *Instant, n *Situation) clock.Time {
	switch {
	case n.Kind.Decisive():
		return linger * flight(s.View)
	case n.Kind == WatchEvent: // it comes right behind the commit
		return horizon(s.View)
	}
	return linger * flight(s.View) * 3 / 2
}

// holds says whether what happened is still so.
func (r *Reader) holds(n *Situation) bool {
	g := &r.reach
	switch n.Kind {
	case Elected:
		m := g.Member(n.Who)
		return m != nil && m.IsLeader() && m.Raft.Term == n.Term &&
			granted(m) >= g.Need // the voters may have changed since
	case Crashed:
		m := g.Member(n.Who)
		return m != nil && !m.Up && len(m.Disk.Files) > 0 // a member with a wiped disk has kept nothing
	case PowerLost, Stopped, AlreadyBootstrapped, PeersUnreachable, NotAMember:
		return !g.Runs(n.Who)
	case AlreadyVoted:
		return r.late(n)
	case Restarted, RestartedEmpty, WALRepaired:
		return g.Runs(n.Who) && g.Member(n.Who).Raft.Role == raft.Follower
	case ClusterIDMismatch:
		return n.Who != raft.None && g.stranger(n.Who) == n.Who
	case Paused:
		m := g.Member(n.Who)
		return m != nil && m.Paused
	case Committed:
		l := g.keeper(n)
		return l == nil || copies(l, n.Index) >= g.enough(len(l.Raft.Conf.Voters)) // the voters may have changed since
	case Partitioned:
		return g.Groups > 1
	case Healed:
		return g.whole()
	case LearnerAdded:
		return g.Learner(n.Who)
	case VoterAdded:
		return g.Voter(n.Who)
	case MemberRemoved:
		return !g.Belongs(n.Who)
	case LockAcquired:
		return g.has(n.Client, n.Value.Key)
	case ClientPaused, ClientResumed:
		return g.sleeps(n.Client) == (n.Kind == ClientPaused)
	}
	return true
}

// late says whether a vote was asked for in a term that had its leader already. Before that, the candidates matter.
func (r *Reader) late(n *Situation) bool {
	lead := r.reach.Lead
	return lead != nil && lead.Raft.Term == n.Term && !slices.ContainsFunc(r.notes, func(m Situation) bool {
		return m.Kind == Elected && m.Term == n.Term && m.Event > n.Event
	})
}

// going is what is on its way: an election, a write, a snapshot, a read.
func (r *Reader) going(s *Instant) (Situation, bool) {
	if m, ok := r.campaign(); ok {
		if late, ok := r.unaware(); ok {
			return late, true
		}
		return m, true
	}
	if m, ok := r.reach.Silent(); ok {
		return m, true
	}
	if m, ok := r.write(s); ok {
		return m, true
	}
	if m, ok := r.waitsForDisk(s); ok {
		return m, true
	}
	return r.transfer(s)
}

// waitsForDisk is a committed write whose client has no answer yet, because the member that it asked has a slow disk.
func (r *Reader) waitsForDisk(s *Instant) (Situation, bool) {
	for _, o := range slices.Backward(s.View.Ops) {
		if o.State != api.OpPending || o.Index == 0 || !r.reach.Runs(o.Via) {
			continue
		}
		m, v := r.reach.Member(o.Via), ValueOf(o)
		if entry, ok := m.Raft.Entry(o.Index); !ok || !s.View.Committed(&entry) {
			continue
		}
		if m.Disk.Slow() && m.Raft.DurableIndex < o.Index && !v.IsZero() {
			return Situation{Kind: SlowDisk, Who: m.ID, Client: o.Client(), Value: v, Term: o.Term, Index: o.Index}, true
		}
	}
	return Situation{}, false
}

// campaign is the election that can change the leader. Beside a leader that works, two kinds of members campaign in
// vain: those that are cut from it, and those that have not heard yet that the term is won.
func (r *Reader) campaign() (Situation, bool) {
	g := &r.reach
	star := g.candidate()
	if star == nil || g.Works && (!g.Talk(star.ID, g.Lead.ID) ||
		star.Raft.Role == raft.Candidate && star.Raft.Term <= g.Lead.Raft.Term) {
		return Situation{}, false
	}
	m := Situation{Kind: Campaign, Who: star.ID, Term: star.Raft.Term}
	if star.Raft.Role == raft.PreCandidate {
		m.Kind, m.Term = PreVote, star.Raft.Term+1
		unheard := !g.asking(star) && len(star.Raft.Votes) <= 1 // what it asked was lost: the timers decide again
		// Where too few are left, that is the news, and not who asks in vain.
		return m, g.Works || g.Best >= g.Need && !unheard
	}
	if rival := g.rival(star); rival != raft.None && g.split(star.Raft.Term) {
		m.Kind, m.Other = SplitVote, rival
	}
	return m, true
}

// unaware is a member that still asks for votes when the network has just healed: that is no election, for the next
// heartbeat of the leader ends it.
func (r *Reader) unaware() (Situation, bool) {
	g := &r.reach
	star := g.candidate()
	if star == nil || !g.Works || !g.whole() || star.Raft.Term > g.Lead.Raft.Term || g.mute(g.Lead, star) != Heard {
		return Situation{}, false
	}
	fresh := slices.ContainsFunc(r.notes, func(n Situation) bool { return n.Kind == Healed })
	unheard := !g.asking(star) && granted(star) == len(star.Raft.Votes) // what it asked was lost: nobody has said no
	return Situation{Kind: Healed, Who: star.ID, Other: g.Lead.ID}, fresh || unheard
}

// candidate is the one with the best prospects: those that ask for votes go before those that only ask whether they
// could win.
func (g *Connectivity) candidate() (star *state.MemberView) {
	for _, m := range g.View.Members {
		asks := m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate
		if asks && g.Runs(m.ID) && !g.View.IsForeign(m) && (star == nil || g.prospects(m) > g.prospects(star)) {
			star = m
		}
	}
	return star
}

// prospects are compared by term, then by votes, also those that the candidate has not heard of; of equals the first
// counts.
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

// write is the newest write of a client that the leader has and that is not committed, or that has not reached a
// leader.
func (r *Reader) write(s *Instant) (Situation, bool) {
	g := &r.reach
	if g.Lead == nil {
		return Situation{}, false
	}
	leader := g.Lead
	if g.Old != nil && leader.Raft.Last == leader.Raft.Commit {
		return Situation{}, false
	}
	for i := leader.Raft.Last; i > leader.Raft.Commit; i-- {
		entry, ok := leader.Raft.Entry(i)
		if !ok || s.View.Committed(&entry) { // after a restart a leader does not know
			break
		}
		v := r.Written(s.View, &entry)
		if v.IsZero() {
			continue
		}
		m := Situation{Kind: Replicating, Who: leader.ID, Value: v, Term: entry.Term, Index: i}
		switch {
		case !g.Works:
			m.Kind = CommitBlocked
		case entry.Term < leader.Raft.Term && copies(leader, i) >= g.Need:
			m.Kind = PriorTermEntry
		}
		return m, true
	}
	return r.asked(s)
}

// copies is how many voters store an entry, as far as the leader knows.
func copies(leader *state.MemberView, i raft.Index) (n int) {
	for _, p := range leader.Raft.Progress {
		if p.Match >= i && !p.Learner {
			n++
		}
	}
	return n
}

// asked is a client's write that no leader has in its log yet.
func (r *Reader) asked(s *Instant) (Situation, bool) {
	for i := len(s.View.Ops) - 1; i >= 0; i-- {
		o := s.View.Ops[i]
		if v := ValueOf(o); o.State == api.OpPending && o.Index == 0 && o.Parent == 0 && !v.IsZero() {
			m := Situation{Kind: WriteRequested, Client: o.Client(), Who: o.Via, Value: v}
			if r.unheard(o.Via) {
				m.Kind = AwaitingLeader
			} else if to := r.reach.astray(s, o); to != raft.None {
				m.Kind, m.Other = ProposalLost, to
			}
			return m, true
		}
	}
	return Situation{}, false
}

// LeaderlessWrite is a write that gets nowhere while no leader works, whatever else the moment is about: it is Astray, or else
// it waits for one.
func (r *Reader) LeaderlessWrite(s *Instant) (Situation, bool) {
	if r.follow(s); r.reach.Conf == nil || r.reach.Works {
		return Situation{}, false
	}
	m, ok := r.asked(s)
	return m, ok && r.reach.Runs(m.Who)
}

// unheard says whether a member that was asked does not reach the leader, so that it can pass nothing on.
func (r *Reader) unheard(via raft.ID) bool {
	g := &r.reach
	return g.Runs(via) && g.Works && via != g.Lead.ID && !g.Talk(via, g.Lead.ID)
}

// transfer is a snapshot on its way, or a read whose leader asks whether it still leads.
func (r *Reader) transfer(s *Instant) (Situation, bool) {
	for i := range s.View.InFlight {
		if f := &s.View.InFlight[i]; f.Type == raft.MsgSnap {
			return Situation{Kind: SnapshotSending, Who: f.To, Other: f.From}, true
		}
	}
	lead := r.reach.Lead
	for i := len(s.View.Ops) - 1; lead != nil && lead.Raft.Reads.Pending > 0 && i >= 0; i-- {
		if o := s.View.Ops[i]; o.Kind() == opcode.ClientGet && o.State == api.OpPending && o.Parent == 0 {
			key := Value{Key: string(o.Key()), Range: o.End() != nil}
			return Situation{Kind: ReadIndexPending, Who: lead.ID, Client: o.Client(), Value: key}, true
		}
	}
	return Situation{}, false
}

// stands is how things are while nothing happens.
func (g *Connectivity) stands() Situation {
	switch {
	case g.Works && g.Old != nil:
		m := Situation{Kind: TwoLeaders, Who: g.Lead.ID, Other: g.Old.ID}
		if g.Old.Raft.Term == g.Lead.Raft.Term { // which only happens where a rule is off
			m.Term = g.Lead.Raft.Term
		}
		return m
	case len(g.Conf.VotersOutgoing) > 0 && g.Works:
		return Situation{Kind: JointConsensus, Who: g.Lead.ID}
	case !g.Works && g.Best < g.Need:
		return Situation{Kind: NoQuorum, N: g.Best, Partitioned: g.Groups > 1 && g.Best > 0}
	case !g.Works && g.Lead != nil && g.Runs(g.Lead.ID):
		return Situation{Kind: LeaderWithoutQuorum, Who: g.Lead.ID}
	case !g.Works && g.Old != nil && g.Runs(g.Old.ID):
		return Situation{Kind: LeaderWithoutQuorum, Who: g.Old.ID}
	case !g.Works && g.Groups > 1:
		return Situation{Kind: Partitioned, N: g.Groups}
	case !g.Works:
		return Situation{Kind: NoLeader}
	case g.Groups > 1:
		return Situation{Kind: Partitioned, N: g.Groups, Who: g.Lead.ID}
	case g.full():
		return Situation{Kind: NoSpace, Who: g.Lead.ID}
	}
	if m, ok := g.twoHold(); ok {
		return m
	}
	if client, _ := RunsOut(g.View); client != 0 {
		return Situation{Kind: ClientPaused, Client: client}
	}
	if m, ok := g.deadlock(); ok {
		return m
	}
	for _, m := range g.View.Members {
		if g.stranger(m.ID) != raft.None {
			return Situation{Kind: ClusterIDMismatch, Who: m.ID}
		}
	}
	return Situation{Kind: Leading, Who: g.Lead.ID}
}

// full says whether the cluster takes no new data because a member reached its limit.
func (g *Connectivity) full() bool { return g.Lead.HasAlarm(api.AlarmNoSpace) }
