package trace

import (
	"cmp"
	"math"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Delay is the reason why a response had to wait.
type Delay uint8

// The reasons for a delay. Member and Peer are fields of Leg and Bottleneck.
const (
	Processing     Delay = iota // processing on Member, which is usually negligible
	Client                      // network latency between the client and Member
	Disk                        // disk I/O on Member
	Link                        // network latency between Member and Peer
	LossyLink                   // like Link, but messages were lost
	NoQuorum                    // the leader Member reaches too few members
	Leaderless                  // Member has no leader
	Paused                      // Member is paused
	Down                        // Member is down
	LeadershipLost              // Member lost leadership for an unknown reason
	NumDelays
)

// Leg is one segment of a write's critical path. Each leg starts where the previous one ends.
type Leg struct {
	Stage        Stage
	StageMember  raft.ID // member on which Stage runs
	Reason       Delay
	Member, Peer raft.ID // members that Reason refers to
	From, To     clock.Time
	Unfinished   bool // whether the leg was unfinished when the client stopped waiting
	Election     bool // whether the leg ends with the election of the next leader rather than with its Stage
}

// Duration returns the duration of the leg.
func (l *Leg) Duration() clock.Time { return l.To - l.From }

// path computes the critical path from the call to the response.
func (f *finder) path() {
	at := f.w.Begin
	for _, l := range f.plan() {
		s := f.span(l.StageMember, l.Stage)
		if l.To > 0 { // this leg lasts until the next leader is elected
			s = &Span{To: l.To, Event: math.MaxUint64}
		}
		if s.Done() && s.To < at {
			continue // the stage finished earlier, so it is not on the critical path
		}
		if !s.Done() && f.w.State == api.OpDone {
			continue // the response did not wait for this stage, e.g. because a rule is disabled
		}
		l.From, l.To, l.Unfinished = at, s.To, !s.Done() || s.To > f.w.End
		if l.Unfinished {
			l.To = max(at, f.w.End)
		}
		f.walk(l, s)
		if at = l.To; l.Unfinished {
			return
		}
	}
}

// plan returns the stages that lead to a response. They run on the contacted member, the leader, and the member whose
// replica completes the quorum.
func (f *finder) plan() []Leg {
	w := f.w
	plan := []Leg{
		{Stage: Request, StageMember: w.Endpoint, Reason: Client},
		{Stage: Admission, StageMember: w.Endpoint, Reason: Leaderless},
	}
	answer := Leg{Stage: Response, StageMember: w.Endpoint, Reason: Client}
	if w.Leader == raft.None && w.State == api.OpFailed {
		return append(plan, answer)
	}
	if w.Leader != w.Endpoint && f.target != raft.None {
		plan = append(plan, Leg{Stage: Forward, StageMember: w.Endpoint, Reason: Link, Peer: f.target})
	}
	if w.Leader == raft.None {
		return plan
	}
	if w.Successor != raft.None {
		return append(plan, Leg{Stage: Commit, StageMember: w.Leader, Reason: LeadershipLost, Peer: w.Successor})
	}
	if f.decided != raft.None && f.decided != w.Leader {
		plan = append(plan, Leg{
			Stage: Commit, StageMember: w.Leader, Reason: LeadershipLost, Peer: f.successor, To: f.electedAt,
			Election: true,
		})
	}
	// f.by is None if the leader's own replica completed the quorum.
	last, committer := cmp.Or(f.by, f.decided), f.decided
	if committer == raft.None {
		last, committer = f.nearest(), w.Leader
	}
	if last != w.Leader {
		plan = append(plan, Leg{Stage: Append, StageMember: last, Reason: Link, Peer: committer})
	}
	plan = append(plan, Leg{Stage: Write, StageMember: last, Reason: Disk},
		Leg{Stage: Sync, StageMember: last, Reason: Disk})
	if last != committer {
		plan = append(plan, Leg{Stage: Ack, StageMember: last, Reason: Link, Peer: committer})
	}
	plan = append(plan, Leg{Stage: Commit, StageMember: committer, Reason: Leaderless})
	if committer != w.Endpoint {
		plan = append(plan, Leg{Stage: Commit, StageMember: w.Endpoint, Reason: Link, Peer: committer})
	}
	return append(plan, Leg{Stage: Apply, StageMember: w.Endpoint, Reason: Processing}, answer)
}

// walk appends a leg and determines its cause. A network leg is split if its message waited at the sender.
func (f *finder) walk(l Leg, s *Span) {
	l.Member = l.StageMember
	if l.Reason == LeadershipLost {
		if why, ok := f.leadershipLossCause(); ok {
			l.Reason, l.Peer = why, raft.None
		}
		f.w.Path = append(f.w.Path, l)
		return
	}
	if l.Reason != Link {
		reasons := []Delay{Down, Paused, Disk}
		if l.Reason == Client {
			reasons = reasons[:2]
		}
		if why, ok := f.held(l.Member, l.From, l.To, reasons...); ok {
			l.Reason = why
		}
		f.w.Path = append(f.w.Path, l)
		return
	}
	from, to := l.StageMember, l.Peer
	if l.Stage == Append || l.Stage == Commit {
		from, to = to, from
	}
	if s.sent > l.From && s.sent < l.To {
		first := l
		first.To, l.From = s.sent, s.sent
		if why, ok := f.held(from, first.From, first.To, Down, Paused, Disk); ok && f.until(from, why, first.To) {
			first.Reason, first.Member, first.Peer = why, from, raft.None
		} else if s.lost {
			first.Reason = LossyLink
		}
		f.w.Path = append(f.w.Path, first)
	}
	if why, ok := f.held(to, l.From, l.To, Down, Paused); ok { // a busy disk does not block receiving
		l.Reason, l.Member, l.Peer = why, to, raft.None
	} else if s.lost && s.sent == 0 {
		l.Reason = LossyLink
		if l.Stage == Append && !f.w.Committed { // attribute the wait to the member closest to completing the quorum
			l.Reason, l.Member, l.Peer = NoQuorum, from, raft.None
		}
	}
	f.w.Path = append(f.w.Path, l)
}

// nearest returns the member that would complete the quorum for the write, assuming that the members acknowledge it in
// the order of their progress so far.
func (f *finder) nearest() raft.ID {
	conf := f.r.View.Conf()
	if conf == nil {
		return f.w.Leader
	}
	var missing []raft.ID
	for _, id := range conf.Voters {
		if !f.span(id, Ack).Done() {
			missing = append(missing, id)
		}
	}
	have, need := len(conf.Voters)-len(missing), f.r.View.Config.Majority(len(conf.Voters))
	if have >= need || len(missing) == 0 {
		return f.w.Leader
	}
	far := func(id raft.ID) (n int) {
		for s := Append; s < Ack; s++ {
			if f.span(id, s).Done() {
				n++
			}
		}
		if _, ok := f.held(id, f.w.End-1, f.w.End, Down, Paused, Disk); !ok {
			n++
		}
		return n
	}
	slices.SortStableFunc(missing, func(a, b raft.ID) int { return cmp.Compare(far(b), far(a)) })
	return missing[need-have-1]
}
