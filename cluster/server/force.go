package server

import (
	"fmt"
	"slices"

	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// SetForceNewCluster says whether the next start makes a cluster of one out of what the disk holds: --force-new-cluster.
func (m *Server) SetForceNewCluster(alone bool) { m.forced = alone }

// forceNew drops the entries that are not known to be committed, and removes all other members in entries that only
// this member has to store (etcd bootstrapWALFromSnapshot).
func (m *Server) forceNew(log *wal.WAL, found *wal.Recovered) error {
	base := found.Snapshot.Index
	commit := max(found.HardState.Commit, raft.Index(m.store.ConsistentIndex()), base)
	if last := base + raft.Index(len(found.Entries)); commit > last {
		return fmt.Errorf("adjusted commit index %d exceeds the last WAL entry index %d", commit, last)
	}
	found.Entries = slices.Clip(found.Entries[:commit-base])
	var removals []raft.Entry
	for _, id := range listed(found) {
		if id == m.id {
			continue
		}
		remove := []raft.ConfChangeSingle{{Type: raft.ConfChangeRemoveNode, Node: id}}
		t, data := raft.ConfChange{V1: true, Changes: remove}.Encode()
		commit++
		removals = append(removals, raft.Entry{Term: found.HardState.Term, Index: commit, Type: t, Data: data})
	}
	if _, err := log.Save(nil, removals); err != nil {
		return err
	}
	found.Entries = append(found.Entries, removals...)
	found.HardState.Commit = commit
	return log.Sync()
}

// listed are the members that a log knows, in order (etcd GetEffectiveNodeIDsFromWALEntries).
func listed(found *wal.Recovered) []raft.ID {
	ids := slices.Concat(found.Snapshot.Conf.Voters, found.Snapshot.Conf.Learners)
	for i := range found.Entries {
		e := &found.Entries[i]
		if e.Type == raft.EntryNormal {
			continue
		}
		change, err := raft.DecodeConfChange(e.Type, e.Data)
		if err != nil {
			continue // apply reports it
		}
		for _, c := range change.Changes {
			ids = slices.DeleteFunc(ids, func(id raft.ID) bool { return id == c.Node })
			if c.Type != raft.ConfChangeRemoveNode {
				ids = append(ids, c.Node)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
