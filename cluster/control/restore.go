package control

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/attachment"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// Restore asks for another cluster in the place of this one, with the data of a snapshot file: all members are stopped,
// etcdutl snapshot restore makes a data directory for each, and they start on those. Clients stay, and what they have
// been told stays told.
type Restore struct {
	File          string             // its name, for people
	Snapshot      attachment.Content // what is in it
	PerMember     []MemberFile
	Nodes         int   // members of the new cluster; 0: as many as the old one has
	BumpRevision  int64 // how far the revision jumps: no watcher takes the past for new
	MarkCompacted bool
}

// MemberFile is the snapshot file of one member, when not all are restored from the same. Its content stands behind that
// of the others in Restore.Snapshot.
type MemberFile struct {
	Member raft.ID
	File   string
	Size   int
}

// SnapshotFor returns the part of the file from which member id is restored, or nil if the sizes are impossible. A member
// without data of its own gets the first part.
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

// Divergent says whether members get different data.
func (r *Restore) Divergent() bool {
	return slices.ContainsFunc(r.PerMember, func(file MemberFile) bool {
		return !bytes.Equal(r.SnapshotFor(file.Member), r.SnapshotFor(r.PerMember[0].Member))
	})
}

// Options say what becomes of the database: that of a member of a cluster of so many.
func (r *Restore) Options(nodes int) mvcc.RestoreOptions {
	o := mvcc.RestoreOptions{BumpRevision: r.BumpRevision, MarkCompacted: r.MarkCompacted}
	for i := range nodes {
		o.Members = append(o.Members, api.InitialMember(raft.ID(i+1)))
	}
	return o
}
