package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Lost is the newest write that is done and gone, or that the leader does not have, if there is one.
func (r *Reader) Lost(s *Instant) (Situation, bool) {
	r.follow(s)
	return r.gone(s)
}

func (r *Reader) gone(s *Instant) (Situation, bool) {
	for _, o := range slices.Backward(s.View.Ops) {
		v := ValueOf(o)
		if o.State != api.OpDone || v.IsZero() || o.Index == 0 {
			continue
		}
		who, lost := r.lost(o)
		if lost {
			return Situation{Kind: LostWrite, Who: who, Value: v, Client: o.Client()}, true
		}
	}
	return Situation{}, false
}

// lost says whether a write that is done is lost: no member has it any more, or a leader that can commit goes on
// without it. That leader is named, since the write may still come back from those that have it. A leader of an older
// term is only late.
func (r *Reader) lost(o *api.Op) (without raft.ID, lost bool) {
	have := r.holders(o)
	g := &r.reach
	switch {
	case have.Len() == 0:
		return raft.None, true
	case g.Works && g.Lead.Raft.Term >= o.Term && !have.Has(g.Lead.ID):
		return g.Lead.ID, true
	}
	return raft.None, false
}

// holders are the members that have a write in their log, a snapshot in its place, or what it wrote in their data.
// Where terms are lost too, another write may stand in the same place.
func (r *Reader) holders(o *api.Op) (have Members) {
	v := ValueOf(o)
	for _, m := range r.reach.View.Members {
		e, ok := m.Raft.Entry(o.Index)
		w := r.carries(&e).Value
		logged := ok && e.Term == o.Term && w.Key == v.Key && w.Value == v.Value
		if logged || m.Raft.First > o.Index || shows(m, o) {
			have.add(m.ID)
		}
	}
	return have
}

// shows says whether what a write wrote is in a member's data.
func shows(m *state.MemberView, o *api.Op) bool {
	v := ValueOf(o)
	if m.Store == nil || v.Gone {
		return false
	}
	kv, ok := m.Store.Get(v.Key, 0)
	return ok && kv.ModRevision == o.Rev && (v.Unsaid || string(kv.Value) == v.Value)
}
