package view

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// IsDroppedConfChange reports whether o is a membership change that the leader replaced with a no-op entry, as Raft
// does while another change is pending. That entry is committed and applied like any other, but changes nothing.
// The caller sets o.Term and o.Index, which clients do not record for membership changes.
func IsDroppedConfChange(v *state.View, o *api.Op) bool {
	if o.Mode() != api.ConfChange {
		return false
	}
	for _, m := range v.Members {
		if e, ok := m.Raft.Entry(o.Index); ok && e.Term == o.Term {
			return e.Type == raft.EntryNormal
		}
	}
	return false
}
