package mvcc

import (
	"errors"

	bolt "go.etcd.io/bbolt"
)

// Errors for unavailable revisions, as in etcd.
var (
	ErrCompacted = errors.New("mvcc: required revision has been compacted")
	ErrFutureRev = errors.New("mvcc: required revision is a future revision")
)

// Store is the key space of one member: an index, a write buffer and a backend. It is copy-on-write: clones and views
// share its in-memory state.
//
// A crash loses the index and the buffer, but not the backend's file. To simulate one, discard the store and Open the
// backend again.
type Store struct {
	backend *Backend
	rules   Rules
	index   *treeIndex
	buffer  buffer
	history history
	removed []removedRow // latest compacted rows, for View.Removed; immutable

	revision  int64
	compacted int64 // compacted revision, or -1
	finished  int64 // revision of the last finished compaction; <= compacted
	committed int64 // highest revision in the file; <= revision

	applied, saved position // consistent index in memory and in the file

	compactions []compaction   // unfinished compactions, oldest first
	hashes      []RevisionHash // hashes of recent compactions, sorted by revision

	digest    digest     // sum of the digests of all uncompacted changes
	view      *View      // cached result of View, or nil
	viewIndex *treeIndex // cached copy of the index for views, or nil
	txn       Txn
	found     []hit      // scratch space for Range and DeleteRange
	revs      []Revision // scratch space for Range
	err       error      // first backend error
}

// position identifies an entry in the Raft log.
type position struct{ index, term uint64 }

// Clone returns an independent copy that uses b, which must be a clone of the store's backend.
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

// SetRules replaces the rules for subsequent operations.
func (s *Store) SetRules(r Rules) { s.rules = r }

// Backend returns the store's backend.
func (s *Store) Backend() *Backend { return s.backend }

// Revision returns the revision of the last write. An empty store is at revision 1.
func (s *Store) Revision() int64 { return s.revision }

// CompactRevision returns the oldest readable revision, or -1 if the store has never been compacted.
func (s *Store) CompactRevision() int64 { return s.compacted }

// SetConsistentIndex records the Raft index and term of the entry about to be applied. Commit writes them in the same
// bbolt transaction as the entry's changes.
func (s *Store) SetConsistentIndex(index, term uint64) {
	s.applied = position{index, term}
	s.buffer.nextEntry()
	s.view = nil
}

// SavedIndex returns the consistent index as of the last commit.
func (s *Store) SavedIndex() uint64 { return s.saved.index }

// ConsistentIndex returns the Raft index of the last applied entry.
func (s *Store) ConsistentIndex() uint64 { return s.applied.index }

// ConsistentTerm returns the Raft term of the last applied entry.
func (s *Store) ConsistentTerm() uint64 { return s.applied.term }

// Pending returns the number of uncommitted operations in the buffer.
func (s *Store) Pending() int { return s.buffer.len() }

// SetMeta sets the value of key in the meta bucket. See [Store.SetRow].
func (s *Store) SetMeta(key string, value []byte) { s.SetRow(BucketMeta, key, value) }

// SetRow sets the value of key in a bucket. The value is visible to Row immediately and is written by the next Commit.
// The store retains value, which must not be modified afterwards.
func (s *Store) SetRow(bucket Bucket, key string, value []byte) {
	s.buffer.set(bucketRow{bucket: bucket, key: key, value: value})
	s.view = nil
}

// DeleteRow deletes key from a bucket at the next Commit. Until then Row still returns it, because etcd's buffer does
// not record deletes. CommitDue therefore requests an immediate commit.
func (s *Store) DeleteRow(bucket Bucket, key string) {
	s.buffer.set(bucketRow{bucket: bucket, key: key, deleted: true})
	s.view = nil
}

// CommitDue reports whether the batch must be committed immediately, regardless of its size.
func (s *Store) CommitDue() bool { return !s.rules.NoCommitAfterDeletes && s.buffer.deletes() }

// Err returns the first backend error of any call. A store with an error must be discarded; etcd exits in that case.
func (s *Store) Err() error { return s.err }

// fail records a backend error and returns it.
func (s *Store) fail(err error) error {
	if err != nil && s.err == nil && !errors.Is(err, ErrDefragmenting) {
		s.err = err
	}
	return err
}

// read calls Backend.view and records any error.
func (s *Store) read(fn func(*bolt.Tx) error) error { return s.fail(s.backend.view(fn)) }

// Digest returns a hash of the key space in constant time, whereas HashKV reads every row. It is equal on members that
// have applied the same entries, regardless of what they have committed.
func (s *Store) Digest() uint64 {
	return uint64(s.digest.word(uint64(s.revision)).word(uint64(s.compacted)))
}

// Hash returns a hash of the store's logical state: the uncompacted history, compaction progress, consistent index and
// number of pending changes. It does not depend on bbolt's layout or on rows written with SetRow.
func (s *Store) Hash() uint64 {
	d := s.digest.word(uint64(s.revision)).word(uint64(s.compacted))
	d = d.word(s.applied.index).word(s.applied.term).word(uint64(s.finished))
	for i := range s.compactions {
		c := &s.compactions[i]
		d = d.word(uint64(c.rev)).word(uint64(c.next.Main)).word(uint64(c.next.Sub))
	}
	return uint64(d.word(uint64(len(s.buffer.changes))))
}
