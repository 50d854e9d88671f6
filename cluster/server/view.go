package server

import (
	"slices"

	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
)

// recordsShown is how many of the newest WAL records a view describes.
const recordsShown = 48

// View returns the server as an immutable value, the one of before while nothing has changed.
func (m *Server) View() *state.MemberView {
	if m.view != nil && !m.dirty {
		return m.view
	}
	v := &state.MemberView{ID: m.id, Up: m.up, Paused: m.paused, DownReason: m.down, Incarnation: m.inc, Raft: m.last}
	v.ClusterID = m.ClusterID()
	v.Disk = state.DiskView{Files: m.disk.Files(), Syncing: m.syncing, Torn: m.torn, Faults: m.disk.Faults()}
	if m.up {
		v.Raft = m.node.View()
		v.Disk.Tail, _ = m.wal.Tail()
		v.Disk.Saving = m.ready.seq != 0
		v.Disk.BusyUntil, v.Disk.FsyncLatency = m.storing, m.fsyncTime(v.Disk.Tail)
		v.Disk.Records = m.wal.Records(recordsShown)
		v.Store = m.store.View()
		v.Watchers = m.hub.View()
		v.Members, v.Removed = m.membership.Members, m.membership.Removed
		v.InitialCheck, v.Serving = m.checking, m.Serving()
		v.Receiving, v.Installing = slices.Clone(m.receiving), m.installing
		v.PendingSnapshot, v.SnapshotIndex = m.saving.Index, m.saved
	}
	for i := range m.snapDBs {
		d := &m.snapDBs[i]
		v.Disk.Files = append(v.Disk.Files, disk.File{
			Name: d.name(), Size: d.file.Size(), Written: d.file.Size(), Synced: d.file.Size(),
		})
	}
	if len(v.Disk.Files) > 0 { // a member that is down keeps its last view of Raft, also when its disk is wiped
		v.Disk.Durable = v.Raft.DurableIndex
	}
	for _, a := range m.inbox {
		v.Inbox = append(v.Inbox, a.Msg)
	}
	v.PendingApplies, v.BackendBusy = len(m.committed), m.batch
	v.PendingRequests = len(m.waiting) + len(m.unled) + len(m.reads) + len(m.earlier)
	v.MaintenanceView = m.upkeepView()
	m.observeInternals(v)
	m.view, m.dirty = v, false
	return v
}
