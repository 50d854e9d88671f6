package cluster

import (
	"math"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/trace"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// panelSubject is the subject of the panel: a request or, if request is nil, the election.
type panelSubject struct {
	request *api.Op
	acks    explain.Tally // the members that have acknowledged the request's entry or read round
	hops    []trace.Hop   // the steps of a read so far

	campaigns []campaign
}

// campaign holds the votes for a candidate, or the votes that elected the current leader.
type campaign struct {
	member *state.MemberView
	term   raft.Term // the term that the member campaigns for
	votes  explain.Tally
}

func (s *summary) chooseSubject(in *view.Input) panelSubject {
	o := currentRequest(in)
	if o == nil {
		return panelSubject{campaigns: s.findCampaigns(in)}
	}
	o = withEntry(in, o)
	st := panelSubject{request: o}
	switch {
	case o.Index > 0:
		st.acks = s.reader.Tally(&in.Instant, &explain.Situation{Kind: explain.Replicating, Term: o.Term, Index: o.Index})
	case o.Mode() == api.Linearizable && in.Event != nil:
		st.hops = trace.ReadPathOf(&trace.Run{View: in.View, End: in.Pos, Event: in.Event}, o).Hops
		lead := in.Connectivity.Leader
		if n := len(st.hops); n > 0 && lead != nil && lead.Raft.Reads.Pending > 0 {
			if h := &st.hops[n-1]; h.Step == trace.ConfirmLeadership && h.Event == 0 && h.Member == lead.ID {
				st.acks = s.reader.Tally(&in.Instant, &explain.Situation{Kind: explain.ReadIndexPending})
			}
		}
	}
	return st
}

// withEntry returns the operation o with the term and index of its log entry filled in. For a membership change, api.Op
// records neither, so withEntry looks them up in the history.
func withEntry(in *view.Input, o *api.Op) *api.Op {
	const lookAhead = 2000 // events
	if o.Index > 0 || o.Mode() != api.ConfChange || in.Event == nil {
		return o
	}
	for id := o.CallEvent; id <= min(in.Pos, o.CallEvent+lookAhead); id++ {
		e := in.Event(id)
		for i := 0; e != nil && e.Op == o.ID && i < len(e.Trace); i++ {
			if t := &e.Trace[i]; t.Kind == raft.TraceProposed {
				known := *o
				known.Term, known.Index = t.Term, t.Index
				return &known
			}
		}
	}
	return o
}

// currentRequest returns the request to show in the panel: the selected request, or else the request that the banner
// describes, or else the latest request. It returns nil if the panel should show the election instead.
func currentRequest(in *view.Input) *api.Op {
	find := func(ok func(*api.Op) bool) *api.Op {
		for _, o := range slices.Backward(in.View.Ops) {
			if ok(o) && hasPath(o) {
				return o
			}
		}
		return nil
	}
	if o := find(func(o *api.Op) bool { return o.ID == in.Selection.Op }); o != nil {
		return o
	}
	now, g := &in.Situation, in.Connectivity
	switch now.Kind {
	case explain.NoLeader, explain.PreVote, explain.Campaign, explain.SplitVote, explain.AlreadyVoted, explain.Elected:
		return nil
	}
	if o := find(func(o *api.Op) bool { return now.Index > 0 && o.Index == now.Index && o.Term == now.Term }); o != nil {
		return o
	}
	if g.Leader == nil || in.HideTimers || in.PickMember {
		return nil
	}
	o := find(func(o *api.Op) bool { return o.Parent == 0 })
	switch {
	case o == nil, o.State == api.OpPending, now.Client == o.Client():
		return o
	case g.CanCommit && (o.Term == g.Leader.Raft.Term || o.Term == 0 && isRecent(o, in.View, in.View.At)):
		return o
	}
	return nil
}

// hasPath reports whether a request passes through the layers that the panel shows.
func hasPath(o *api.Op) bool { return isProposal(o) || o.IsGet() }

func isProposal(o *api.Op) bool { return o.Mode() == api.Proposal || o.Mode() == api.ConfChange }

// findCampaigns returns the leader and the candidates, the most advanced first.
func (s *summary) findCampaigns(in *view.Input) (list []campaign) {
	for _, m := range in.View.Members {
		now := explain.Situation{Member: m.ID, Term: m.Raft.Term}
		switch {
		case !m.Up || len(m.Raft.Conf.Voters) == 0:
			continue
		case m.Raft.Role == raft.PreCandidate:
			now.Kind, now.Term = explain.PreVote, now.Term+1
		case m.Raft.Role == raft.Candidate:
			now.Kind = explain.Campaign
		case m == in.Connectivity.Leader:
			now.Kind = explain.Elected
		default:
			continue
		}
		list = append(list, campaign{m, now.Term, s.reader.Tally(&in.Instant, &now)})
	}
	weight := func(c campaign) int {
		if c.member.IsLeader() && in.Connectivity.CanCommit {
			return math.MaxInt32 // rank a working leader above a partitioned candidate with a higher term
		}
		return int(c.term)<<2 + int(c.member.Raft.Role)
	}
	slices.SortStableFunc(list, func(a, b campaign) int { return weight(b) - weight(a) })
	if len(list) == 0 {
		return nil
	}
	first := list[0].member // drop a leader that a higher-ranked campaign is replacing
	return slices.DeleteFunc(list, func(c campaign) bool { return c.member.IsLeader() && c.member != first })
}
