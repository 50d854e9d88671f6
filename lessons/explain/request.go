package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// RequestOf returns the request that the situation m is about, or nil.
func RequestOf(v *state.View, m *Situation) *api.Op {
	switch {
	case m.Op != 0:
		return find(v, m.Op)
	case m.Index > 0:
		return opOf(v, m.Term, m.Index)
	}
	for _, o := range slices.Backward(v.Ops) {
		if o.Client() == m.Client && ValueOf(o) == m.Value && !m.Value.IsZero() {
			return o
		}
	}
	return nil
}

// RequestSituation returns the situation of the request o, which is pending at the instant s, for use with Explain.
func RequestSituation(s *Instant, o *api.Op) Situation {
	var r Reader
	r.follow(s)
	g, v := &r.conn, ValueOf(o)
	m := Situation{Kind: RequestWaiting, Op: o.ID, Client: o.Client(), Member: o.Via, Value: Value{Key: string(o.Key())}}
	if g.Conf == nil {
		return m
	}
	logged := Situation{Kind: Replicating, Op: o.ID, Client: o.Client(), Value: v, Term: o.Term, Index: o.Index}
	switch lead := g.leaderWith(&logged); {
	case v.IsZero():
	case o.Index == 0:
		m = r.unproposedWrite(s, o)
	case lead != nil && !s.View.Committed(&raft.Entry{Term: o.Term, Index: o.Index}):
		m = logged
		if m.Member = lead.ID; !g.HasQuorum(lead.ID) {
			m.Kind = CommitBlocked
		}
	}
	return g.withQuorum(m)
}

// unproposedWrite returns the situation of the pending write o, which no leader has appended yet.
func (r *Reader) unproposedWrite(s *Instant, o *api.Op) Situation {
	m := Situation{Kind: WriteRequested, Op: o.ID, Client: o.Client(), Member: o.Via, Value: ValueOf(o)}
	if to := r.conn.lostProposal(s, o); to != raft.None {
		m.Kind, m.Peer = ProposalLost, to
	} else if r.cannotForward(o.Via) {
		m.Kind = AwaitingLeader
	}
	return m
}

// waiting adds what is known about a request that has no response yet.
func (q *explainer) waiting() {
	m := &q.a.Situation
	q.add(Neutral, RequestSent, Evidence{Client: m.Client, Member: m.Member})
	q.absent(func(raft.ID) bool { return true })
	q.clientStatus(q.op())
}
