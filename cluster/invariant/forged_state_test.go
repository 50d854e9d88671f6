package invariant_test

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// forged is a State backed by a fixed view.
type forged struct{ view *state.View }

func (w forged) PartialView() *state.View { return w.view }

func (w forged) Raft(id raft.ID) *raft.View {
	if m := w.view.Member(uint64(id)); m != nil {
		return &m.Raft
	}
	return nil
}

func (w forged) Op(id api.OpID) *api.Op {
	i := slices.IndexFunc(w.view.Ops, func(o *api.Op) bool { return o.ID == id })
	if i < 0 {
		return nil
	}
	return w.view.Ops[i]
}

func (w forged) Changes(id raft.ID, first, last int64) []mvcc.Event {
	if s := w.view.Member(uint64(id)).Store; s != nil {
		return s.Changes(first, last)
	}
	return nil
}
