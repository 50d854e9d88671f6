package mvcc

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
)

// Revision identifies one change. Main numbers the transaction, and Sub the change within it.
type Revision struct{ Main, Sub int64 }

// Compare orders revisions by Main, then Sub.
func (r Revision) Compare(o Revision) int {
	if c := cmp.Compare(r.Main, o.Main); c != 0 {
		return c
	}
	return cmp.Compare(r.Sub, o.Sub)
}

// String returns "9" for the first change of revision 9 and "9.1" for the second.
func (r Revision) String() string {
	if r.Sub == 0 {
		return fmt.Sprint(r.Main)
	}
	return fmt.Sprintf("%d.%d", r.Main, r.Sub)
}

// maxRevision is the largest possible main revision.
const maxRevision = math.MaxInt64

// A key in the key bucket consists of the main revision, '_' and the sub revision. Both are big-endian, so that byte
// order matches revision order. A tombstone has a trailing 't'.
const (
	revisionBytes  = 17
	tombstoneBytes = 18
	revisionSep    = '_'
	tombstoneMark  = 't'
)

// appendRowKey appends the row key of a change.
func appendRowKey(dst []byte, rev Revision, tombstone bool) []byte {
	dst = binary.BigEndian.AppendUint64(dst, uint64(rev.Main))
	dst = append(dst, revisionSep)
	dst = binary.BigEndian.AppendUint64(dst, uint64(rev.Sub))
	if tombstone {
		dst = append(dst, tombstoneMark)
	}
	return dst
}

// parseRowKey is the inverse of appendRowKey.
func parseRowKey(b []byte) (rev Revision, tombstone bool, err error) {
	tombstone = len(b) == tombstoneBytes && b[revisionBytes] == tombstoneMark
	if (len(b) != revisionBytes && !tombstone) || b[8] != revisionSep {
		return Revision{}, false, fmt.Errorf("row key %x is not a revision", b)
	}
	main, sub := binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[9:])
	if main > math.MaxInt64 || sub > math.MaxInt64 {
		return Revision{}, false, fmt.Errorf("row key %x: revision out of range", b)
	}
	return Revision{int64(main), int64(sub)}, tombstone, nil
}

// revisions is a sorted set.
type revisions []Revision

func sorted(revs []Revision) revisions {
	slices.SortFunc(revs, Revision.Compare)
	return revs
}

func (r revisions) has(rev Revision) bool {
	_, found := slices.BinarySearchFunc(r, rev, Revision.Compare)
	return found
}

// from returns the revisions at or after rev.
func (r revisions) from(rev Revision) revisions {
	at, _ := slices.BinarySearchFunc(r, rev, Revision.Compare)
	return r[at:]
}

// advanceTo drops the revisions before rev and reports whether the set contains rev. Successive calls must pass
// ascending revisions.
func (r *revisions) advanceTo(rev Revision) bool {
	for len(*r) > 0 && (*r)[0].Compare(rev) < 0 {
		*r = (*r)[1:]
	}
	return len(*r) > 0 && (*r)[0] == rev
}
