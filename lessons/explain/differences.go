package explain

import (
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Deviation is by what a run may end otherwise than it would in etcd.
type Deviation struct {
	Off          []string // rules that are off here and on in etcd
	ShortTimeout bool     // a leader that is only slow is replaced: etcd would wait longer for it
}

// DeviationFromEtcd reads it from how things stand.
func DeviationFromEtcd(v *state.View) Deviation {
	u := Deviation{Off: v.Config.DisabledEtcdRules()}
	if v.Config.HasShortElectionTimeout() {
		for _, m := range v.Members {
			u.ShortTimeout = u.ShortTimeout || m.IsLeader() && heldUp(v, m)
		}
	}
	return u
}

// heldUp says whether something keeps a member's heartbeats back for so long that others may give it up.
func heldUp(v *state.View, m *state.MemberView) bool {
	t := &v.Config.Timing
	patience := t.Ticks(t.ElectionMin - t.Heartbeat)
	late := m.Paused || m.Disk.SlowerBy(patience)
	for id := raft.ID(1); int(id) <= len(v.Members); id++ {
		if id != m.ID {
			l := v.Links.At(m.ID, id)
			late = late || l.Delay >= patience || l.Loss > 0 || l.Holds(raft.MsgHeartbeat)
		}
	}
	return late
}
