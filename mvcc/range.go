package mvcc

import (
	"bytes"
	"cmp"
	"errors"
	"math"
	"slices"
)

// ErrInvalidSort is returned for an unknown sort order or target.
var ErrInvalidSort = errors.New("etcdserver: invalid sort option")

// SortTarget selects the KeyValue field that a Range sorts by.
type SortTarget int8

// The values match etcd's RangeRequest.SortTarget.
const (
	SortByKey SortTarget = iota
	SortByVersion
	SortByCreate
	SortByMod
	SortByValue
)

// SortOrder is the direction of a sort.
type SortOrder int8

// The values match etcd's RangeRequest.SortOrder. SortNone sorts in ascending order.
const (
	SortNone SortOrder = iota
	SortAscend
	SortDescend
)

// RangeOptions holds the RangeRequest options that the store implements.
type RangeOptions struct {
	Rev       int64 // revision to read at, or 0 for the current one
	Limit     int64 // maximum number of keys, or 0 for no limit
	CountOnly bool
	KeysOnly  bool // read only the index, omitting Value and Lease (as in etcd 3.7)

	Target SortTarget
	Order  SortOrder

	MinMod, MaxMod, MinCreate, MaxCreate int64 // inclusive revision filters; 0 means no bound
}

// sorted reports whether the result needs an order other than ascending by key.
func (o *RangeOptions) sorted() bool { return o.Target != SortByKey || o.Order == SortDescend }

// filtered reports whether any revision filter is set.
func (o *RangeOptions) filtered() bool {
	return o.MinMod != 0 || o.MaxMod != 0 || o.MinCreate != 0 || o.MaxCreate != 0
}

// fetch returns the number of versions to collect, in key order, before sorting. As in etcd, a target with SortNone
// sorts only the first Limit+1 keys, so a client that wants the overall smallest must specify an order.
func (o *RangeOptions) fetch() int64 {
	switch {
	case o.Limit <= 0 || o.Limit == math.MaxInt64:
		return math.MaxInt64
	case !o.sorted():
		return o.Limit
	case o.Order == SortNone && !o.filtered():
		return o.Limit + 1
	}
	return math.MaxInt64
}

// admits reports whether a version passes the revision filters.
func (o *RangeOptions) admits(at version) bool {
	mod, create := at.modified.Main, at.created.Main
	return (o.MaxMod == 0 || mod <= o.MaxMod) && (o.MinMod == 0 || mod >= o.MinMod) &&
		(o.MaxCreate == 0 || create <= o.MaxCreate) && (o.MinCreate == 0 || create >= o.MinCreate)
}

// compare compares two versions by the sort target and order.
func (o *RangeOptions) compare(a, b *KeyValue) int {
	var c int
	switch o.Target {
	case SortByKey:
		c = bytes.Compare(a.Key, b.Key)
	case SortByVersion:
		c = cmp.Compare(a.Version, b.Version)
	case SortByCreate:
		c = cmp.Compare(a.CreateRevision, b.CreateRevision)
	case SortByMod:
		c = cmp.Compare(a.ModRevision, b.ModRevision)
	case SortByValue:
		c = bytes.Compare(a.Value, b.Value)
	}
	if o.Order == SortDescend {
		return -c
	}
	return c
}

// RangeResult is the result of a Range.
type RangeResult struct {
	KVs   []KeyValue
	Count int64 // number of keys in the range, ignoring the limit and filters
	More  bool  // whether Limit truncated the result
	Rev   int64 // current revision of the store
}

// Range returns the keys in [key, end) at a revision. A nil end selects the single key, and an empty non-nil end
// selects all keys >= key. It returns ErrCompacted or ErrFutureRev if the revision is not available.
func (s *Store) Range(key, end []byte, o RangeOptions) (RangeResult, error) {
	return s.rangeAt(key, end, o, s.revision)
}

// resolveRev validates a requested revision and returns the one to read at. current is the latest visible revision.
func (s *Store) resolveRev(rev, current int64) (int64, error) {
	switch {
	case rev > current:
		return 0, ErrFutureRev
	case rev <= 0:
		return current, nil
	case rev < s.compacted && !s.rules.ReadCompacted:
		return 0, ErrCompacted
	}
	return rev, nil
}

// rangeAt implements Range. current is the latest revision that the caller may see.
func (s *Store) rangeAt(key, end []byte, o RangeOptions, current int64) (RangeResult, error) {
	rev, err := s.resolveRev(o.Rev, current)
	if err != nil {
		return RangeResult{}, err
	}
	if o.Target < SortByKey || o.Target > SortByValue || o.Order < SortNone || o.Order > SortDescend {
		return RangeResult{}, ErrInvalidSort
	}
	if s.rules.ReadNewest {
		rev = current
	}
	res := RangeResult{Rev: current}
	found := s.found[:0]
	var hits int64 // number of versions that pass the filters
	fetch := o.fetch()
	s.index.visit(key, end, func(k *keyIndex) bool {
		at, ok := k.get(rev)
		if !ok {
			return true
		}
		if res.Count++; o.CountOnly || !o.admits(at) {
			return true
		}
		if hits++; hits > fetch {
			return true
		}
		found = append(found, hit{k.key, at})
		return true
	})
	s.found = found
	if err := s.complete(&res, found, &o); err != nil {
		return RangeResult{}, err
	}
	res.More = hits > int64(len(res.KVs))
	return res, nil
}

// hit is a version found in the index.
type hit struct {
	key []byte
	at  version
}

// complete fills in res from the versions found in the index: it sorts them, applies the limit and loads their values.
// Unless the sort is by value, it loads only the values that it returns.
func (s *Store) complete(res *RangeResult, found []hit, o *RangeOptions) error {
	if len(found) == 0 {
		return nil
	}
	res.KVs = make([]KeyValue, len(found))
	revs := s.revs[:0]
	for i, f := range found {
		res.KVs[i] = headerOf(f.key, f.at)
		revs = append(revs, f.at.modified)
	}
	s.revs = revs
	values := o.Target == SortByValue
	if values {
		if err := s.loadAll(res.KVs, revs); err != nil {
			return err
		}
	}
	if o.sorted() {
		revs = sortTogether(res.KVs, revs, o)
	}
	if o.Limit > 0 && int64(len(res.KVs)) > o.Limit {
		res.KVs, revs = res.KVs[:o.Limit], revs[:o.Limit]
	}
	switch {
	case values && o.KeysOnly:
		for i := range res.KVs {
			res.KVs[i].Value = nil
		}
	case values || o.KeysOnly:
	default:
		return s.loadAll(res.KVs, revs)
	}
	return nil
}

// sortTogether stably sorts kvs in place and returns revs in the same order.
func sortTogether(kvs []KeyValue, revs []Revision, o *RangeOptions) []Revision {
	type pair struct {
		kv KeyValue
		at Revision
	}
	all := make([]pair, len(kvs))
	for i := range all {
		all[i] = pair{kvs[i], revs[i]}
	}
	slices.SortStableFunc(all, func(a, b pair) int { return o.compare(&a.kv, &b.kv) })
	for i := range all {
		kvs[i], revs[i] = all[i].kv, all[i].at
	}
	return revs
}

// inRange reports whether key is in [first, end). end is interpreted as in Store.Range.
func inRange(key, first, end []byte) bool {
	if end == nil {
		return bytes.Equal(key, first)
	}
	return bytes.Compare(key, first) >= 0 && (len(end) == 0 || bytes.Compare(key, end) < 0)
}
