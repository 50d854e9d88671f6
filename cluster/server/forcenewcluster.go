package server

import (
	"fmt"
	"slices"

	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// forceNewCluster implements --force-new-cluster (etcd: bootstrapWALFromSnapshot). It drops the entries that are not
// known to be committed, and appends committed entries that remove all other members. Both the WAL and the in-memory
// log are updated.
func forceNewCluster(self raft.ID, w *wal.WAL, log *wal.Recovered, consistentIndex raft.Index) error {
	base := log.Snapshot.Index
	commit := max(log.HardState.Commit, consistentIndex, base)
	if last := base + raft.Index(len(log.Entries)); commit > last {
		return fmt.Errorf("adjusted commit index %d exceeds the last WAL entry index %d", commit, last)
	}
	log.Entries = slices.Clip(log.Entries[:commit-base])
	var removals []raft.Entry
	for _, id := range effectiveNodeIDs(log) {
		if id == self {
			continue
		}
		remove := []raft.ConfChangeSingle{{Type: raft.ConfChangeRemoveNode, Node: id}}
		typ, data := raft.ConfChange{V1: true, Changes: remove}.Encode()
		commit++
		removals = append(removals, raft.Entry{Term: log.HardState.Term, Index: commit, Type: typ, Data: data})
	}
	if _, err := w.Save(nil, removals); err != nil {
		return err
	}
	log.Entries = append(log.Entries, removals...)
	log.HardState.Commit = commit
	return w.Sync()
}

// effectiveNodeIDs returns the sorted IDs of the members at the end of log (etcd: GetEffectiveNodeIDsFromWALEntries).
func effectiveNodeIDs(log *wal.Recovered) []raft.ID {
	ids := slices.Concat(log.Snapshot.Conf.Voters, log.Snapshot.Conf.Learners)
	for _, entry := range log.Entries {
		if !isConfChange(entry) {
			continue
		}
		cc, err := raft.DecodeConfChange(entry.Type, entry.Data)
		if err != nil {
			continue // reported when the entry is applied
		}
		for _, change := range cc.Changes {
			ids = slices.DeleteFunc(ids, func(id raft.ID) bool { return id == change.Node })
			if change.Type != raft.ConfChangeRemoveNode {
				ids = append(ids, change.Node)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
