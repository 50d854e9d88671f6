package mvcc

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/config/rule"
)

// checkRule checks that scenario succeeds with all rules enabled and fails with the named rules disabled.
func checkRule(t *testing.T, rules string, scenario func(t *testing.T, s *Store) error) {
	t.Helper()
	if err := scenario(t, storeWithout(t, "")); err != nil {
		t.Errorf("with all rules: %v", err)
	}
	if err := scenario(t, storeWithout(t, rules)); err == nil {
		t.Errorf("the scenario passed with %s disabled", rules)
	} else {
		t.Logf("without %s: %v", rules, err)
	}
}

// storeWithout opens an empty store with the given space-separated rules disabled.
func storeWithout(t *testing.T, off string) *Store {
	t.Helper()
	var r Rules
	for _, name := range strings.Fields(off) {
		if err := rule.Switch(&r, name, false); err != nil {
			t.Fatal(err)
		}
	}
	b, err := NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	s, err := OpenWith(b, r)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// crashAndReopen discards a store and opens its backend again, as after kill -9.
func crashAndReopen(t *testing.T, s *Store) *Store {
	t.Helper()
	again, err := OpenWith(s.Backend(), s.rules)
	if err != nil {
		t.Fatal(err)
	}
	return again
}

func del(s *Store, key string) {
	txn := s.Write()
	txn.DeleteRange([]byte(key), nil, false)
	txn.End()
}

func compact(t *testing.T, s *Store, rev int64, batch int) {
	t.Helper()
	if err := s.Compact(rev); err != nil {
		t.Fatal(err)
	}
	for done := batch == 0; !done; {
		var err error
		if done, err = s.CompactStep(batch); err != nil {
			t.Fatal(err)
		}
	}
}

// A watcher that starts at the compacted revision needs the tombstone at that revision to see the delete.
func TestDroppedTombstone(t *testing.T) {
	checkRule(t, "compact-keeps-tombstone", func(t *testing.T, s *Store) error {
		put(s, "a", "1")
		del(s, "a")
		compact(t, s, 3, 10)
		events, err := s.History([]byte("a"), nil, 3, 3)
		if err != nil || len(events) != 1 || !events[0].Delete {
			return fmt.Errorf("from revision 3 a watcher gets %v, %v", events, err)
		}
		return nil
	})
}

// Unless scheduledCompactRev is persisted first, a crash during compaction can decrease the revision.
func TestRevisionAfterCompactionCrash(t *testing.T) {
	scenario := func(s *Store) (before, after int64) {
		put(s, "k", "1")
		put(s, "j", "1")
		del(s, "k")
		commit(t, s)
		before = s.Revision()
		if err := s.Compact(4); err != nil {
			t.Fatal(err)
		}
		if _, err := s.CompactStep(3); err != nil {
			t.Fatal(err)
		}
		return before, crashAndReopen(t, s).Revision()
	}
	const old = "compact-keeps-tombstone" // as in etcd before 3.5.16, the latest row may be deleted
	if before, after := scenario(storeWithout(t, old)); after != before {
		t.Errorf("revision %d, and %d after the crash", before, after)
	}
	if before, after := scenario(storeWithout(t, old+" compact-schedule-first")); after >= before {
		t.Errorf("the revision should decrease without scheduledCompactRev: revision %d, then %d", before, after)
	}
}

// If finishedCompactRev is persisted first, an interrupted compaction is never resumed.
func TestCompactionResumes(t *testing.T) {
	checkRule(t, "compact-finish-last", func(t *testing.T, s *Store) error {
		for i := range 10 {
			put(s, "k", fmt.Sprint(i))
		}
		if err := s.Compact(11); err != nil {
			return err
		}
		if _, err := s.CompactStep(4); err != nil {
			return err
		}
		s = crashAndReopen(t, s)
		for done := false; !done; {
			var err error
			if done, err = s.CompactStep(4); err != nil {
				return err
			}
		}
		if rows, err := s.RowCount(); rows != 1 || err != nil {
			return fmt.Errorf("%d rows are left of one key, %v", rows, err)
		}
		return nil
	})
}

// A transaction without changes does not increment the revision.
func TestEmptyTxnKeepsRevision(t *testing.T) {
	checkRule(t, "revision-counts-changes", func(t *testing.T, s *Store) error {
		put(s, "a", "1")
		del(s, "none")
		_, events, err := s.Apply(&TxnRequest{
			Compare: []Compare{{Key: []byte("a"), Target: CompareVersion, Number: 7}},
			Success: []Op{{Put: &PutOp{Key: []byte("a")}}},
			Failure: []Op{{Range: &RangeOp{Key: []byte("a")}}},
		}, nil)
		if s.Revision() != 2 || len(events) > 0 || err != nil {
			return fmt.Errorf("revision %d, events %v, %v", s.Revision(), events, err)
		}
		return nil
	})
}

// A read at a past revision returns the version at that revision.
func TestReadAtRevision(t *testing.T) {
	checkRule(t, "read-at-revision", func(t *testing.T, s *Store) error {
		put(s, "a", "1")
		put(s, "a", "2")
		res, err := s.Range([]byte("a"), nil, RangeOptions{Rev: 2})
		if err != nil || string(res.KVs[0].Value) != "1" {
			return fmt.Errorf("at revision 2 a is %+v, %v", res.KVs, err)
		}
		return nil
	})
}

// A lease and its keys must be deleted in one transaction, or a crash can leave keys that never expire.
func TestRevokeCommitsAtomically(t *testing.T) {
	checkRule(t, "one-transaction-in-file", func(t *testing.T, s *Store) error {
		s.SetRow(BucketLease, "lease7", []byte("row"))
		txn := s.Write()
		txn.Put([]byte("a"), []byte("1"), 7, false)
		txn.Put([]byte("b"), []byte("1"), 7, false)
		txn.End()
		commit(t, s)
		txn = s.Write() // the revoke
		txn.DeleteRange([]byte("a"), []byte("c"), false)
		s.DeleteRow(BucketLease, "lease7")
		txn.End()
		if !s.CommitDue() {
			return errors.New("no commit is due")
		}
		if _, err := s.CommitStep(); err != nil {
			return err
		}
		s = crashAndReopen(t, s)
		_, lease, err := s.Row(BucketLease, "lease7")
		if keys := get(t, s, "a") + get(t, s, "b"); err != nil || lease != (keys != "") {
			return fmt.Errorf("after the crash: lease %v, keys %q, %v", lease, keys, err)
		}
		return nil
	})
}

// If the consistent index is committed before its entry's changes, a restart skips the entry. This is the data
// inconsistency bug of etcd 3.5.0.
func TestIndexEarly(t *testing.T) {
	checkRule(t, "consistent-index-in-transaction", func(t *testing.T, s *Store) error {
		s.SetConsistentIndex(4, 1)
		put(s, "a", "1")
		s.SetConsistentIndex(5, 1)
		put(s, "b", "1")
		if _, err := s.CommitStep(); err != nil {
			return err
		}
		s = crashAndReopen(t, s)
		if s.ConsistentIndex() != 5 || get(t, s, "a") != "1" {
			t.Errorf("the file has a=%q and consistent index %d", get(t, s, "a"), s.ConsistentIndex())
		}
		if get(t, s, "b") != "1" {
			return errors.New("the file has consistent index 5 without the changes of entry 5")
		}
		return nil
	})
}

// A deleted row must not be readable.
func TestDeletesCommitAtOnce(t *testing.T) {
	checkRule(t, "deletes-commit-at-once", func(t *testing.T, s *Store) error {
		s.SetRow(BucketLease, "l", []byte("row"))
		commit(t, s)
		if s.CommitDue() {
			return errors.New("a commit is due without deletes")
		}
		s.DeleteRow(BucketLease, "l")
		if s.CommitDue() {
			commit(t, s)
		}
		if row, ok, err := s.Row(BucketLease, "l"); ok || err != nil {
			return fmt.Errorf("the deleted row is read as %q, %v", row, err)
		}
		return nil
	})
}

// A crash during defragmentation leaves the old file intact.
func TestDefragInPlace(t *testing.T) {
	checkRule(t, "defrag-copy-and-rename", func(t *testing.T, s *Store) error {
		for i := range 20 {
			put(s, fmt.Sprint("key", i), "v")
		}
		for range 2 {
			if _, err := s.DefragStep(8); err != nil {
				return err
			}
		}
		hash := s.Hash()
		if s = crashAndReopen(t, s); s.Hash() != hash {
			return fmt.Errorf("the file has revision %d, key19=%q", s.Revision(), get(t, s, "key19"))
		}
		return nil
	})
}

// No read sees part of a transaction, even at a past revision.
func TestOneRevision(t *testing.T) {
	checkRule(t, "txn-one-revision", func(t *testing.T, s *Store) error {
		txn := s.Write()
		txn.Put([]byte("a"), []byte("1"), 0, false)
		txn.Put([]byte("b"), []byte("1"), 0, false)
		txn.End()
		res, err := s.Range([]byte("a"), []byte("z"), RangeOptions{Rev: 2})
		if err != nil || len(res.KVs) != 2 {
			return fmt.Errorf("at revision 2 there is %+v, %v", res.KVs, err)
		}
		return nil
	})
}

// Compaction never removes the current version of a key.
func TestDroppedNewest(t *testing.T) {
	checkRule(t, "compact-keeps-newest", func(t *testing.T, s *Store) error {
		put(s, "k", "1")
		put(s, "j", "1")
		compact(t, s, 3, 1)
		if s = crashAndReopen(t, s); get(t, s, "k") != "1" {
			return errors.New("k was lost without being deleted")
		}
		return nil
	})
}

// A read below the compacted revision must fail, because it would return incomplete data.
func TestReadCompacted(t *testing.T) {
	checkRule(t, "compacted-reads-fail", func(t *testing.T, s *Store) error {
		put(s, "k", "1")
		put(s, "k", "2")
		compact(t, s, 3, 10)
		res, err := s.Range([]byte("k"), nil, RangeOptions{Rev: 2})
		if !errors.Is(err, ErrCompacted) {
			return fmt.Errorf("at revision 2 k is %+v, %v", res.KVs, err)
		}
		return nil
	})
}
