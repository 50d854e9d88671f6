package explain

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// OnDisk reports whether m's entry at index i would survive a power loss. If the fsync rule is disabled, the member's
// own DurableIndex includes unsynced entries.
func (g *Connectivity) OnDisk(m *state.MemberView, i raft.Index) bool {
	switch {
	case i > m.Raft.DurableIndex:
		return false
	case !m.Up:
		return m.DownReason != state.DownPowerOff || g.FsyncEnabled()
	}
	return m.Disk.Persisted(i)
}

// FsyncEnabled reports whether members wait for fsync before they treat a write as durable.
func (g *Connectivity) FsyncEnabled() bool {
	return g.View.Config == nil || g.View.Config.On(config.RuleFsync)
}

// PoweredOn returns the members that a power loss can affect: those that are up, and those whose process ended on a
// machine that is still running.
func PoweredOn(v *state.View) (ids []raft.ID) {
	for _, m := range v.Members {
		if m.Up || m.DownReason == state.DownCrashed || m.DownReason == state.DownStopped {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// UnsyncedSurvivors returns the members whose unsynced WAL data all survived a power loss, as it can because a disk may
// write data back without an fsync. The arguments are the members before and after the power loss.
func UnsyncedSurvivors(before, after []*state.MemberView) (lucky []raft.ID) {
	for i, m := range after {
		if i >= len(before) || m.Up || m.Disk.Torn {
			continue
		}
		log := before[i].Disk.Tail
		all, stored := written(before[i], log)
		if kept, _ := written(m, log); stored < all && kept == all {
			lucky = append(lucky, m.ID)
		}
	}
	return lucky
}

// written returns the numbers of written and synced bytes in one of m's files.
func written(m *state.MemberView, file string) (all, stored int64) {
	for _, f := range m.Disk.Files {
		if f.Name == file {
			return f.Written, f.Synced
		}
	}
	return 0, 0
}
