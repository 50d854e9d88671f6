package explain

import (
	"math"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Electability predicts whether a member can win its next election, and with whose votes, assuming that no other member
// campaigns and nothing else changes. For a candidate, the prediction is about its current term.
type Electability struct {
	Member  raft.ID
	CanWin  bool
	Votes   Members     // members whose votes Member has or can get, including its own
	Blocker VoteBlocker // why Member cannot win
}

// VoteBlocker is the reason why a member does not get a vote or does not start a campaign.
type VoteBlocker uint8

// VoteBlocker values. Conditions on the candidate come first, followed by conditions on a voter. If several apply, the
// one with the lowest value is reported.
const (
	NotBlocked         VoteBlocker = iota
	BlockedByClock                 // the candidate's clock is stopped, so its election timer never expires
	BlockedByDisk                  // the candidate's disk is too slow for it to send vote requests in time
	CandidateHasLeader             // the candidate will hear from a leader before its timer expires
	VoterAlreadyVoted              // the voter has voted for another member in this term, or is in a later term
	LogTooOld                      // the voter's log is more up to date than the candidate's
	VoterHasLeader                 // the voter still hears from another leader
	VoterUnreachable               // the voter is down, stalled or unreachable
	numBlockers
)

// Electabilities returns the Electability of each running voter that is not a leader.
func (g *Connectivity) Electabilities() []Electability {
	if g.Conf == nil {
		return nil
	}
	var out []Electability
	for _, c := range g.View.Members {
		if g.Running(c.ID) && !c.IsLeader() && isVoter(&c.Raft.Conf, c.ID) && !g.View.IsRemoved(c.ID) {
			out = append(out, g.electability(c))
		}
	}
	return out
}

func (g *Connectivity) electability(c *state.MemberView) Electability {
	term, campaigning := c.Raft.Term+1, c.Raft.Role == raft.Candidate
	if campaigning {
		term = c.Raft.Term
	}
	out := g.attempt(c, term, 0)
	if out.CanWin || campaigning && out.Blocker == VoterAlreadyVoted {
		return out
	}
	for _, m := range g.View.Members { // the candidate will learn of any later term
		term = max(term, m.Raft.Term+1)
	}
	out = g.attempt(c, term, 1)
	for try := 2; out.Blocker == VoterHasLeader && try < maxAttempts; try++ {
		out = g.attempt(c, term, try)
	}
	return out
}

// maxAttempts is the maximum number of successive campaigns that are simulated for one candidate. Several may be
// needed, because a voter with a slow clock takes longer to give up on a silent leader.
const maxAttempts = 10

// attempt predicts whether the candidate c wins the election of the given term, after the given number of failed
// campaigns.
func (g *Connectivity) attempt(c *state.MemberView, term raft.Term, failed int) Electability {
	out := Electability{Member: c.ID}
	requestTime := g.campaignTime(c)
	var against [numBlockers]int
	for _, v := range g.View.Members {
		if !isVoter(&c.Raft.Conf, v.ID) {
			continue
		}
		h := g.voterBlocker(c, v, term, requestTime, failed)
		if h == NotBlocked {
			out.Votes.Add(v.ID)
		}
		against[h]++
	}
	if out.Blocker = g.candidateBlocker(c, requestTime); out.Blocker != NotBlocked {
		return out
	}
	if out.CanWin = g.isQuorum(&c.Raft.Conf, &out.Votes); out.CanWin {
		return out
	}
	out.Blocker = VoterUnreachable
	for h := VoterAlreadyVoted; h < VoterUnreachable; h++ {
		if out.Votes.Len()+against[h] >= g.quorumOf(len(c.Raft.Conf.Voters)) {
			out.Blocker = h // the candidate would win without this blocker
			break
		}
	}
	return out
}

// Evidence returns c as one line of an Explanation.
func (c *Electability) Evidence() Evidence {
	p := Evidence{Mark: Holds, Statement: CanWin, Member: c.Member, Members: c.Votes}
	if !c.CanWin {
		p.Mark = Fails
		p.Statement = [numBlockers]Statement{
			BlockedByClock: TimerStopped, BlockedByDisk: DiskStalled, CandidateHasLeader: HasLeader,
			LogTooOld: LogBehind, VoterAlreadyVoted: VotesAlreadyCast, VoterHasLeader: VotersHaveLeader,
			VoterUnreachable: TooFewVotes,
		}[c.Blocker]
	}
	return p
}

// isVoter reports whether id is a voter in conf, in either half if conf is joint.
func isVoter(conf *raft.ConfState, id raft.ID) bool {
	return slices.Contains(conf.Voters, id) || slices.Contains(conf.VotersOutgoing, id)
}

// isQuorum reports whether m is a quorum of conf, in both halves if conf is joint.
func (g *Connectivity) isQuorum(conf *raft.ConfState, m *Members) bool {
	for _, half := range [...][]raft.ID{conf.Voters, conf.VotersOutgoing} {
		n := 0
		for _, id := range half {
			if m.Has(id) {
				n++
			}
		}
		if len(half) > 0 && n < g.quorumOf(len(half)) {
			return false
		}
	}
	return true
}

// campaignTime returns when c will request votes: now if it is campaigning, or else when its timer expires. A
// pre-candidate reverts to follower when it hears from a leader.
func (g *Connectivity) campaignTime(c *state.MemberView) clock.Time {
	if c.Raft.Role == raft.Candidate || g.isTransferee(c) {
		return g.View.At
	}
	requestTime := g.View.At
	if c.Raft.Role == raft.Follower {
		requestTime = g.after(c, max(requestTime, c.Disk.BusyUntil), max(1, c.Raft.Timeout-c.Raft.Elapsed))
	}
	if last := g.lastTimerReset(c); last > 0 && (last <= requestTime || c.Raft.Role == raft.PreCandidate) {
		return g.after(c, last, c.Raft.Timeout)
	}
	return requestTime
}

// candidateBlocker returns the reason why c will not request votes, or NotBlocked.
func (g *Connectivity) candidateBlocker(c *state.MemberView, requestTime clock.Time) VoteBlocker {
	switch {
	case requestTime == never, g.after(c, g.View.At, 1) == never && !g.votesInFlight(c):
		return BlockedByClock
	case g.tooSlow(c) && !(c.Raft.Role == raft.Candidate && g.votesInFlight(c)):
		return BlockedByDisk
	case c.Raft.Role != raft.Candidate && g.nextHeartbeat(c) <= requestTime && !g.isTransferee(c):
		return CandidateHasLeader
	}
	return NotBlocked
}

// votesInFlight reports whether any of c's vote requests, or responses to them, are outstanding.
func (g *Connectivity) votesInFlight(c *state.MemberView) bool {
	about := func(m *transport.Message) bool {
		switch m.Type {
		case raft.MsgVote, raft.MsgPreVote:
			return m.From == c.ID
		case raft.MsgVoteResp, raft.MsgPreVoteResp:
			return m.To == c.ID
		}
		return false
	}
	waits := func(m *state.MemberView) bool { return slices.ContainsFunc(m.Inbox, about) || persistingVote(m, c) }
	return c.Raft.Role != raft.Follower && (c.Disk.Saving || slices.ContainsFunc(g.View.Members, waits) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool { return about(f.Message) }))
}

// tooSlow reports whether persisting a vote would take m longer than the election timeout or would fail fatally.
func (g *Connectivity) tooSlow(m *state.MemberView) bool {
	t := g.timing()
	return max(m.Disk.FsyncLatency, m.Disk.BusyUntil-g.View.At) > t.Ticks(t.ElectionMin) || g.nextWriteFatal(m)
}

// nextWriteFatal reports whether m's next WAL write will fail and stop the member.
func (g *Connectivity) nextWriteFatal(m *state.MemberView) bool {
	return g.View.Config.On(config.StopOnFsyncError) && slices.ContainsFunc(m.Disk.Faults, func(f disk.Fault) bool {
		return (f.File == "" || f.File == "wal") && (f.Kind == disk.SyncError || f.Kind == disk.Full && f.N == 0)
	})
}

// held reports whether a link holds back the messages that c needs to get v's vote, or delays them beyond the longest
// election timeout. A request that has already arrived is not affected.
func (g *Connectivity) held(c, v *state.MemberView) bool {
	there, back := g.Link(c.ID, v.ID), g.Link(v.ID, c.ID)
	takes := back.Delay
	if c.Raft.Role != raft.Candidate {
		takes += there.Delay
	}
	return back.Holds(raft.MsgVoteResp) || there.Holds(raft.MsgVote) && !g.requestDelivered(c, v) ||
		c.Raft.Role == raft.Follower && g.View.Config.On(config.RulePreVote) &&
			(there.Holds(raft.MsgPreVote) || back.Holds(raft.MsgPreVoteResp)) ||
		takes > 0 && takes >= g.after(c, g.View.At, g.timing().ElectionMax)-g.View.At
}

// voterBlocker returns the reason why voter v would reject a vote request from candidate c for the given term, or
// NotBlocked if v would grant it (Raft §5.2, §5.4.1). requestTime is the earliest time at which c sends the request,
// and failed is the number of c's earlier failed campaigns.
func (g *Connectivity) voterBlocker(
	c, v *state.MemberView, term raft.Term, requestTime clock.Time, failed int,
) VoteBlocker {
	campaigning := c.Raft.Role == raft.Candidate
	o := &v.Raft
	switch {
	case v == c, campaigning && g.voteGranted(c, v):
		return NotBlocked
	case !g.Connected(c.ID, v.ID) && !g.requestDelivered(c, v), g.tooSlow(v), knowsRemoved(v, c), g.held(c, v):
		return VoterUnreachable
	case g.behind(&c.Raft, o):
		return LogTooOld
	case term < o.Term, term == o.Term && o.Vote != c.ID && (o.Vote != raft.None || o.Lead != raft.None):
		return VoterAlreadyVoted
	case term > o.Term && g.inLease(c, v, requestTime, failed):
		return VoterHasLeader
	}
	return NotBlocked
}

// voteGranted reports whether v's vote for c has been counted or is on the way.
func (g *Connectivity) voteGranted(c, v *state.MemberView) bool {
	yes := func(m *transport.Message) bool {
		return m.Type == raft.MsgVoteResp && m.From == v.ID && m.To == c.ID && m.Term == c.Raft.Term && !m.Reject
	}
	return slices.ContainsFunc(c.Raft.Votes, func(x raft.Vote) bool { return x.ID == v.ID && x.Granted }) ||
		g.Running(v.ID) && persistingVote(v, c) && g.open(v.ID, c.ID) && !g.Link(v.ID, c.ID).Holds(raft.MsgVoteResp) ||
		slices.ContainsFunc(c.Inbox, yes) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool { return !f.Lost && !f.Held && yes(f.Message) })
}

// persistingVote reports whether v has voted for c and will respond once the vote is synced.
func persistingVote(v, c *state.MemberView) bool {
	return v.Up && v != c && v.Raft.Vote == c.ID && v.Raft.Term == c.Raft.Term && v.Disk.Saving
}

// requestDelivered reports whether c's vote request is in the inbox of v, and v can respond.
func (g *Connectivity) requestDelivered(c, v *state.MemberView) bool {
	return g.Running(v.ID) && g.open(v.ID, c.ID) && slices.ContainsFunc(v.Inbox, func(m *transport.Message) bool {
		return m.Type == raft.MsgVote && m.From == c.ID && m.Term == c.Raft.Term
	})
}

// inLease reports whether the voter v would ignore the vote request of candidate c because v has heard from a leader
// within the election timeout.
func (g *Connectivity) inLease(c, v *state.MemberView, requestTime clock.Time, failed int) bool {
	switch {
	case v.Raft.Lease == 0, g.isTransferee(c):
		return false
	case v.IsLeader():
		return true
	}
	free := g.View.At
	if last := g.lastTimerReset(v); last > 0 {
		free = g.after(v, last, v.Raft.Lease)
	} else if v.Raft.Lead != raft.None {
		free = g.after(v, max(g.View.At, v.Disk.BusyUntil), v.Raft.Lease-v.Raft.Elapsed)
	}
	if free > g.View.At && free != never {
		free += g.timing().Tick // a tick that is due now may not have fired yet
	}
	if free <= requestTime {
		return g.nextHeartbeat(v) <= requestTime
	}
	requestTime = g.after(c, requestTime, failed*c.Raft.Timeout)
	return free > requestTime || g.nextHeartbeat(v) <= requestTime || g.nextHeartbeat(c) <= requestTime
}

// isTransferee reports whether leadership is being transferred to the member, in which case voters do not ignore its
// requests.
func (g *Connectivity) isTransferee(to *state.MemberView) bool {
	told := func(m *transport.Message) bool {
		return m.Type == raft.MsgTimeoutNow && m.To == to.ID || m.Type == raft.MsgVote && m.Transfer && m.From == to.ID
	}
	return slices.ContainsFunc(to.Inbox, told) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool {
			return !f.Lost && !f.Held && told(f.Message)
		}) ||
		slices.ContainsFunc(g.View.Members, func(m *state.MemberView) bool { return m.IsLeader() && g.willTransfer(m, to) })
}

// willTransfer reports whether lead has yet to send MsgTimeoutNow to the member, which it does once that member has
// caught up.
func (g *Connectivity) willTransfer(lead, to *state.MemberView) bool {
	if lead.Raft.Transferee != to.ID {
		return false
	}
	lags := slices.ContainsFunc(lead.Raft.Progress, func(p raft.Progress) bool {
		return p.ID == to.ID && p.Match < lead.Raft.Last
	})
	return to.Raft.Role == raft.Candidate || g.Connected(lead.ID, to.ID) && (lags || lead.Disk.BusyUntil > g.View.At)
}

// behind reports whether log a is less up to date than b: it has a lower last term, or the same term and fewer entries.
func (g *Connectivity) behind(a, b *raft.View) bool {
	c := g.View.Config
	switch x, y := a.LastTerm(), b.LastTerm(); {
	case !c.On(config.RuleLogCheck):
		return false
	case x != y && c.On(config.RuleCompareLastTerm):
		return x < y
	}
	return a.Last < b.Last
}

// FirstTimeout returns the time remaining until the first election timer expires, or the request timeout if no timer is
// running.
func FirstTimeout(v *state.View) clock.Time {
	least := math.MaxInt32
	for _, m := range v.Members {
		if m.Up && !m.Paused && m.Raft.Timeout > 0 && !m.IsLeader() {
			least = min(least, m.Raft.Timeout-m.Raft.Elapsed)
		}
	}
	if least == math.MaxInt32 {
		return v.Config.Timing.Request
	}
	return clock.Time(max(1, least)) * v.Config.Timing.Tick
}
