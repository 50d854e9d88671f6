package control

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/attachment"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// Restore describes replacing the cluster with a new one restored from a snapshot. All members are stopped, each gets a
// new data directory as from "etcdutl snapshot restore", and they start again. Clients and their histories are kept.
type Restore struct {
	File          string             // file name, for display
	Snapshot      attachment.Content // content of File, followed by the contents of the PerMember files
	PerMember     []MemberFile
	Nodes         int   // size of the new cluster, or 0 to keep the current size
	BumpRevision  int64 // amount to add to the revision, so that clients never see it go back
	MarkCompacted bool
}

// MemberFile is one member's snapshot file when the members are restored from different files. Its content is Size
// bytes of Restore.Snapshot, in the order of Restore.PerMember.
type MemberFile struct {
	Member raft.ID
	File   string
	Size   int
}

// SnapshotFor returns the snapshot from which member id is restored, or nil if the sizes in PerMember are invalid. A
// member without a file of its own gets the first snapshot.
func (r *Restore) SnapshotFor(id raft.ID) []byte {
	rest := r.Snapshot
	for i := len(r.PerMember) - 1; i >= 0; i-- {
		file := &r.PerMember[i]
		at := len(rest) - file.Size
		if file.Size < 0 || at < 0 {
			return nil
		}
		if file.Member == id || i == 0 && at == 0 {
			return rest[at:len(rest):len(rest)]
		}
		rest = rest[:at]
	}
	return rest[:len(rest):len(rest)]
}

// Divergent reports whether the snapshots in PerMember differ from each other.
func (r *Restore) Divergent() bool {
	return slices.ContainsFunc(r.PerMember, func(file MemberFile) bool {
		return !bytes.Equal(r.SnapshotFor(file.Member), r.SnapshotFor(r.PerMember[0].Member))
	})
}

// Options returns the options for restoring a backend into a cluster of the given size.
func (r *Restore) Options(nodes int) mvcc.RestoreOptions {
	o := mvcc.RestoreOptions{BumpRevision: r.BumpRevision, MarkCompacted: r.MarkCompacted}
	for i := range nodes {
		o.Members = append(o.Members, api.InitialMember(raft.ID(i+1)))
	}
	return o
}
