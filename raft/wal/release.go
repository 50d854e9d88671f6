package wal

import "etcdscope/raft"

// MaxFiles is the number of segments that etcd retains by default (--max-wals).
const MaxFiles = 5

// Release marks the segments that contain only entries before index as eligible for Purge. The snapshot at index, both
// file and record, must be durable. The last segment that starts before index is retained. It corresponds to etcd's
// ReleaseLockTo.
func (w *WAL) Release(index raft.Index) {
	held := retainedSegments(segments(w.d), w.retained)
	last := len(held) - 1
	for i, s := range held {
		if s.first >= index {
			last = i - 1
			break
		}
	}
	if last > 0 {
		w.retained = held[last].seq
	}
}

// Purge removes the oldest released segments until only keep segments remain, and returns their names. It does not sync
// the directory, so they may reappear after a power loss, which is harmless.
func (w *WAL) Purge(keep int) (removed []string, err error) {
	all := segments(w.d)
	for len(all) > keep && all[0].seq < w.retained {
		if err := w.d.Remove(all[0].name); err != nil {
			return removed, err
		}
		removed, all = append(removed, all[0].name), all[1:]
	}
	return removed, nil
}

// firstRetained returns the sequence number of the last segment that starts at or before the snapshot index.
func firstRetained(all []segment, snap raft.Index) uint64 {
	for i := len(all) - 1; i > 0; i-- {
		if all[i].first <= snap {
			return all[i].seq
		}
	}
	return all[0].seq
}

// retainedSegments returns the segments that have not been released.
func retainedSegments(all []segment, held uint64) []segment {
	for len(all) > 0 && all[0].seq < held {
		all = all[1:]
	}
	return all
}
