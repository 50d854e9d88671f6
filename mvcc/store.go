package mvcc

import (
	"errors"

	bolt "go.etcd.io/bbolt"
)

// The errors of etcd's store, with etcd's meaning.
var (
	ErrCompacted = errors.New("mvcc: required revision has been compacted")
	ErrFutureRev = errors.New("mvcc: required revision is a future revision")
)

// Store is one member's key space: index, write buffer and backend. It is copy-on-write: clones and views share what
// is in memory, and the store copies a part before it changes it.
//
// A dying process loses index and buffer and keeps the backend's file: drop the store and Open the
// backend again.
type Store struct {
	backend *Backend
	rules   Rules
	index   *treeIndex
	buffer  buffer
	history history
	removed []removedRow // for observers: the newest rows that compactions removed; never changed in place

	revision  int64
	compacted int64 // -1: never
	finished  int64 // compaction up to here is done in the file too; <= compacted
	committed int64 // highest revision in the file; <= revision

	applied, saved position // of the raft log: in memory, in the file

	compactions []compaction   // scheduled and not finished, oldest first
	hashes      []RevisionHash // of the last compactions, by revision

	digest digest     // sum of the digests of all changes that were not compacted
	view   *View      // the last View; nil after a change
	shown  *treeIndex // copy of the index for views; nil after a change of a key
	txn    Txn
	found  []hit      // scratch of Range and DeleteRange
	revs   []Revision // scratch of Range
	err    error      // the first failure of the file
}

// position is a place in the raft log.
type position struct{ index, term uint64 }

// Clone returns an independent copy over b, a clone of this store's backend.
func (s *Store) Clone(b *Backend) *Store {
	if s.txn.store != nil {
		panic("mvcc: clone inside a transaction")
	}
	c := *s
	c.backend, c.index = b, s.index.clone()
	c.found, c.revs = nil, nil
	c.buffer, c.history = s.buffer.share(), s.history.share()
	return &c
}

// SetRules switches rules on or off from now on; what was done under the old ones stays.
func (s *Store) SetRules(r Rules) { s.rules = r }

// Backend is the file under the store.
func (s *Store) Backend() *Backend { return s.backend }

// Revision is the revision of the last write; an empty store is at 1.
func (s *Store) Revision() int64 { return s.revision }

// CompactRevision is the oldest revision that may be read, or -1 when nothing was compacted.
func (s *Store) CompactRevision() int64 { return s.compacted }

// SetConsistentIndex remembers the raft index and term of the entry that takes effect next; Commit stores it in the
// same bbolt transaction as the entry's effects.
func (s *Store) SetConsistentIndex(index, term uint64) {
	s.applied = position{index, term}
	s.buffer.nextEntry()
	s.view = nil
}

// SavedIndex is the consistent index that the file has.
func (s *Store) SavedIndex() uint64 { return s.saved.index }

// ConsistentIndex is the raft index of the last entry applied.
func (s *Store) ConsistentIndex() uint64 { return s.applied.index }

// ConsistentTerm is the raft term of the last entry applied.
func (s *Store) ConsistentTerm() uint64 { return s.applied.term }

// Pending is how many operations wait in the buffer for the next Commit.
func (s *Store) Pending() int { return s.buffer.len() }

// SetMeta is SetRow for the meta bucket (confState, for one).
func (s *Store) SetMeta(key string, value []byte) { s.SetRow(BucketMeta, key, value) }

// SetRow sets a row of a bucket. Row returns it at once, the next Commit writes it. The store keeps
// value: do not change it.
func (s *Store) SetRow(bucket Bucket, key string, value []byte) {
	s.buffer.set(bucketRow{bucket: bucket, key: key, value: value})
	s.view = nil
}

// DeleteRow deletes a row of a bucket with the next Commit. Until then Row still returns it, because etcd's buffer
// holds no deletes either; that is why CommitDue asks for a commit.
func (s *Store) DeleteRow(bucket Bucket, key string) {
	s.buffer.set(bucketRow{bucket: bucket, key: key, deleted: true})
	s.view = nil
}

// CommitDue says whether the batch must be committed at once, however small it is.
func (s *Store) CommitDue() bool { return !s.rules.NoCommitAfterDeletes && s.buffer.deletes() }

// Err returns the first failure of the file, in whichever call. A store with an error must be dropped: etcd's process
// ends.
func (s *Store) Err() error { return s.err }

// fail notes a failure of the file and returns it.
func (s *Store) fail(err error) error {
	if err != nil && s.err == nil && !errors.Is(err, ErrDefragmenting) {
		s.err = err
	}
	return err
}

// read is Backend.view; a failure ends the store.
func (s *Store) read(fn func(*bolt.Tx) error) error { return s.fail(s.backend.view(fn)) }

// Digest is a fingerprint of the keys alone: equal on members that have applied the same entries, whatever their files
// hold already. It costs nothing, where HashKV reads every row.
func (s *Store) Digest() uint64 {
	return uint64(s.digest.word(uint64(s.revision)).word(uint64(s.compacted)))
}

// Hash is a fingerprint of the logical content (index, history since compaction, how far compaction is,
// consistent index, pending), never of bbolt's bytes. Rows of SetRow are left out.
func (s *Store) Hash() uint64 {
	d := s.digest.word(uint64(s.revision)).word(uint64(s.compacted))
	d = d.word(s.applied.index).word(s.applied.term).word(uint64(s.finished))
	for i := range s.compactions {
		c := &s.compactions[i]
		d = d.word(uint64(c.rev)).word(uint64(c.next.Main)).word(uint64(c.next.Sub))
	}
	return uint64(d.word(uint64(len(s.buffer.changes))))
}
