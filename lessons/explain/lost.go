package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// LostWrite returns the latest acknowledged write that no member has, or that the current leader lacks.
func (r *Reader) LostWrite(s *Instant) (Situation, bool) {
	r.follow(s)
	return r.lostWrite(s)
}

func (r *Reader) lostWrite(s *Instant) (Situation, bool) {
	for _, o := range slices.Backward(s.View.Ops) {
		v := ValueOf(o)
		if o.State != api.OpDone || v.IsZero() || o.Index == 0 {
			continue
		}
		who, lost := r.lost(o)
		if lost {
			return Situation{Kind: LostWrite, Member: who, Value: v, Client: o.Client()}, true
		}
	}
	return Situation{}, false
}

// lost reports whether an acknowledged write is lost: either no member has the write, or a leader that can commit lacks
// it. In the second case lost also returns that leader, since other members may still have the write. Leaders of terms
// before the write's term are ignored.
func (r *Reader) lost(o *api.Op) (without raft.ID, lost bool) {
	have := r.holders(o)
	g := &r.conn
	switch {
	case have.Len() == 0:
		return raft.None, true
	case g.CanCommit && g.Leader.Raft.Term >= o.Term && !have.Has(g.Leader.ID):
		return g.Leader.ID, true
	}
	return raft.None, false
}

// holders returns the members that have a write in their log, in a snapshot or in their MVCC store. It also compares
// the key and value, because a term can be reused if it was not persisted.
func (r *Reader) holders(o *api.Op) (have Members) {
	v := ValueOf(o)
	for _, m := range r.conn.View.Members {
		e, ok := m.Raft.Entry(o.Index)
		w := r.carries(&e).Value
		logged := ok && e.Term == o.Term && w.Key == v.Key && w.Value == v.Value
		if logged || m.Raft.First > o.Index || inStore(m, o) {
			have.Add(m.ID)
		}
	}
	return have
}

// inStore reports whether the value written by o is in m's MVCC store.
func inStore(m *state.MemberView, o *api.Op) bool {
	v := ValueOf(o)
	if m.Store == nil || v.Deleted {
		return false
	}
	kv, ok := m.Store.Get(v.Key, 0)
	return ok && kv.ModRevision == o.Rev && (v.IgnoreValue || string(kv.Value) == v.Value)
}
