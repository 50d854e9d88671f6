package explain

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// OnDisk says whether a power cut spares an entry that a member has. Without the rule fsync the member itself takes
// its memory for the disk.
func (g *Connectivity) OnDisk(m *state.MemberView, i raft.Index) bool {
	switch {
	case i > m.Raft.DurableIndex:
		return false
	case !m.Up:
		return m.DownReason != state.DownPowerOff || g.Syncs()
	}
	return m.Disk.Persisted(i)
}

// Syncs says whether members wait for their disks before they count on what they wrote.
func (g *Connectivity) Syncs() bool {
	return g.View.Config == nil || g.View.Config.On(config.RuleFsync)
}

// Powered are the members that a power cut can still harm: those that run, and those whose machine outlived them.
func Powered(v *state.View) (ids []raft.ID) {
	for _, m := range v.Members {
		if m.Up || m.DownReason == state.DownCrashed {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// Lucky returns the members whose disk kept everything in a power cut, though some of it was not synced: a disk may
// write without an fsync. The arguments are the members before the cut and after it.
func Lucky(before, after []*state.MemberView) (lucky []raft.ID) {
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

// written is how much of a file a member has written, and how much of that its disk has stored.
func written(m *state.MemberView, file string) (all, stored int64) {
	for _, f := range m.Disk.Files {
		if f.Name == file {
			return f.Written, f.Synced
		}
	}
	return 0, 0
}
