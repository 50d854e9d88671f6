package trace

import (
	"cmp"
	"math"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Delay is what an answer can wait for.
type Delay uint8

// What an answer waits for.
const (
	Work           Delay = iota // Who works on it, which takes hardly any time
	Client                      // it is between the client and Who
	Disk                        // the disk of Who
	Link                        // messages between Who and Other
	LossyLink                   // the same, and some of them were lost
	NoQuorum                    // Who leads and reaches too few members
	Leaderless                  // Who knows no leader
	Paused                      // Who stands still
	Down                        // Who is down
	LeadershipLost              // Who led and does not any more, for no reason that is known
	NumDelays
)

// Leg is a part of the way for which the answer waited. The next one begins where it ends.
type Leg struct {
	Stage      Stage
	Member     raft.ID // whose stage it is
	Why        Delay
	Who, Other raft.ID // the members that Why is about
	From, To   clock.Time
	Open       bool // it did not end before the client's wait did
}

// Took is how long the leg lasted.
func (l *Leg) Took() clock.Time { return l.To - l.From }

// path finds what the answer waited for, from the call on.
func (f *finder) path() {
	at := f.w.Begin
	for _, l := range f.plan() {
		s := f.span(l.Member, l.Stage)
		if l.To > 0 { // until another one led
			s = &Span{To: l.To, Event: math.MaxUint64}
		}
		if s.Done() && s.To < at {
			continue // it was over before: the answer did not wait for it
		}
		if !s.Done() && f.w.State == api.OpDone {
			continue // the answer came without it, as where a rule is off
		}
		l.From, l.To, l.Open = at, s.To, !s.Done() || s.To > f.w.End
		if l.Open {
			l.To = max(at, f.w.End)
		}
		f.walk(l, s)
		if at = l.To; l.Open {
			return
		}
	}
}

// plan is the way that leads to an answer: through the asked member, the leader, and that member whose copy makes the
// majority.
func (f *finder) plan() []Leg {
	w := f.w
	plan := []Leg{{Stage: Request, Member: w.Via, Why: Client}, {Stage: Admission, Member: w.Via, Why: Leaderless}}
	answer := Leg{Stage: Response, Member: w.Via, Why: Client}
	if w.Leader == raft.None && w.State == api.OpFailed {
		return append(plan, answer)
	}
	if w.Leader != w.Via && f.target != raft.None {
		plan = append(plan, Leg{Stage: Forward, Member: w.Via, Why: Link, Other: f.target})
	}
	if w.Leader == raft.None {
		return plan
	}
	if w.Successor != raft.None {
		return append(plan, Leg{Stage: Commit, Member: w.Leader, Why: LeadershipLost, Other: w.Successor})
	}
	if f.decided != raft.None && f.decided != w.Leader {
		plan = append(plan, Leg{Stage: Commit, Member: w.Leader, Why: LeadershipLost, Other: f.successor, To: f.crowned})
	}
	last, judge := cmp.Or(f.by, f.decided), f.decided // by is empty if the leader's own copy made the majority
	if judge == raft.None {
		last, judge = f.nearest(), w.Leader
	}
	if last != w.Leader {
		plan = append(plan, Leg{Stage: Append, Member: last, Why: Link, Other: judge})
	}
	plan = append(plan, Leg{Stage: Write, Member: last, Why: Disk}, Leg{Stage: Sync, Member: last, Why: Disk})
	if last != judge {
		plan = append(plan, Leg{Stage: Ack, Member: last, Why: Link, Other: judge})
	}
	plan = append(plan, Leg{Stage: Commit, Member: judge, Why: Leaderless})
	if judge != w.Via {
		plan = append(plan, Leg{Stage: Commit, Member: w.Via, Why: Link, Other: judge})
	}
	return append(plan, Leg{Stage: Apply, Member: w.Via, Why: Work}, answer)
}

// walk adds a leg, and says what was behind it. A message may have waited at its sender before it left.
func (f *finder) walk(l Leg, s *Span) {
	l.Who = l.Member
	if l.Why == LeadershipLost {
		if why, ok := f.ousted(); ok {
			l.Why, l.Other = why, raft.None
		}
		f.w.Path = append(f.w.Path, l)
		return
	}
	if l.Why != Link {
		reasons := []Delay{Down, Paused, Disk}
		if l.Why == Client {
			reasons = reasons[:2]
		}
		if why, ok := f.held(l.Who, l.From, l.To, reasons...); ok {
			l.Why = why
		}
		f.w.Path = append(f.w.Path, l)
		return
	}
	from, to := l.Member, l.Other
	if l.Stage == Append || l.Stage == Commit {
		from, to = to, from
	}
	if s.sent > l.From && s.sent < l.To {
		first := l
		first.To, l.From = s.sent, s.sent
		if why, ok := f.held(from, first.From, first.To, Down, Paused, Disk); ok && f.until(from, why, first.To) {
			first.Why, first.Who, first.Other = why, from, raft.None
		} else if s.lost {
			first.Why = LossyLink
		}
		f.w.Path = append(f.w.Path, first)
	}
	if why, ok := f.held(to, l.From, l.To, Down, Paused); ok { // it reads messages while its disk works
		l.Why, l.Who, l.Other = why, to, raft.None
	} else if s.lost && s.sent == 0 {
		l.Why = LossyLink
		if l.Stage == Append && !f.w.Committed { // the nearest of those that are missing
			l.Why, l.Who, l.Other = NoQuorum, from, raft.None
		}
	}
	f.w.Path = append(f.w.Path, l)
}

// nearest is the member whose copy would make the majority, if those that are ahead of others stay so.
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
