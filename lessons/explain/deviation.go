package explain

import (
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Deviation lists the settings that can make a run behave differently from etcd.
type Deviation struct {
	DisabledRules []string // rules that are disabled here but enabled in etcd
	ShortTimeout  bool     // whether the election timeout may depose a slow leader that etcd's default would keep
}

// DeviationFromEtcd returns the deviations that apply to v.
func DeviationFromEtcd(v *state.View) Deviation {
	u := Deviation{DisabledRules: v.Config.DisabledEtcdRules()}
	if v.Config.HasShortElectionTimeout() {
		for _, m := range v.Members {
			u.ShortTimeout = u.ShortTimeout || m.IsLeader() && heartbeatsDelayed(v, m)
		}
	}
	return u
}

// heartbeatsDelayed reports whether m's heartbeats may be delayed long enough to trigger an election.
func heartbeatsDelayed(v *state.View, m *state.MemberView) bool {
	t := &v.Config.Timing
	tolerance := t.Ticks(t.ElectionMin - t.Heartbeat)
	late := m.Paused || m.Disk.SlowerThan(tolerance)
	for id := raft.ID(1); int(id) <= len(v.Members); id++ {
		if id != m.ID {
			l := v.Links.At(m.ID, id)
			late = late || l.Delay >= tolerance || l.Loss > 0 || l.Holds(raft.MsgHeartbeat)
		}
	}
	return late
}
