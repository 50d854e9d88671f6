package mvcc

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	bolt "go.etcd.io/bbolt"
)

// TestRowsMatchFile compares the rows of a view with the bbolt file during writes and overlapping compactions.
func TestRowsMatchFile(t *testing.T) {
	b, err := NewBackend(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	s, err := Open(b)
	seen := map[RowState]bool{}
	for i := 0; i < 150 && err == nil; i++ {
		txn := s.Write()
		txn.Put(fmt.Appendf(nil, "k%d", i%5), []byte("a"), 0, false)
		txn.Put(fmt.Appendf(nil, "l%d", i%7), []byte("b"), 0, false)
		txn.End()
		switch {
		case i%40 == 35 || i%40 == 39:
			err = s.Compact(s.Revision() - 2)
		case i%3 == 0:
			_, err = s.CompactStep(13)
		}
		checkRows(t, s, seen)
	}
	if err != nil || len(seen) != 4 {
		t.Errorf("error %v, states seen: %v", err, seen)
	}
}

func checkRows(t *testing.T, s *Store, seen map[RowState]bool) {
	t.Helper()
	v, inFile := s.View(), int64(0)
	err := s.read(func(tx *bolt.Tx) error {
		for _, r := range slices.Concat(v.Rows(0, v.Revision), v.Removed()) {
			seen[r.State] = true
			key, value := r.Encode()
			found := bytes.Equal(tx.Bucket([]byte(bucketKey)).Get(key), value)
			if got, _ := v.Row(r.Revision); got.State != r.State || found != (r.State == Stored || r.State == Compacted) {
				t.Fatalf("row %v: state %d and %d, in the file: %v", r.Revision, r.State, got.State, found)
			}
			if found {
				inFile++
			}
		}
		return nil
	})
	if info := s.backend.Info(); err != nil || info.Rows != inFile {
		t.Fatalf("error %v, %+v, found %d rows", err, info, inFile)
	}
}
