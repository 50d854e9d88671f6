package raft

import (
	"slices"
	"sort"
)

// entryLog is the in-memory log. Each element of the backing array is written only once: truncation also reduces the
// capacity, so that the next append reallocates. Views, messages, Readys and clones can therefore share the array
// indefinitely.
//
// The invariants are prevIndex <= applied <= applying <= committed <= lastIndex and applying <= durable <= persisting
// <= lastIndex. While a received snapshot is being persisted, prevIndex, applying and committed may be ahead of applied
// and durable.
type entryLog struct {
	prevIndex Index // index of the last compacted entry, or 0
	prevTerm  Term
	entries   []Entry
	waste     int       // number of compacted entries still held by the backing array
	snapshot  *Snapshot // received from the leader and not yet durable

	snapshotUnsent bool  // whether snapshot has yet to be returned in a Ready
	persisting     Index // last index returned in Ready.Entries
	durable        Index // last index on stable storage
	committed      Index // commit index; never decreases
	applying       Index // last index returned in Ready.Committed
	applied        Index // last index passed to Applied
}

func (l *entryLog) lastIndex() Index { return l.prevIndex + Index(len(l.entries)) }

func (l *entryLog) lastTerm() Term {
	t, _ := l.term(l.lastIndex())
	return t
}

// term returns the term of the entry at i, or false if i is out of range.
func (l *entryLog) term(i Index) (Term, bool) {
	switch {
	case i == l.prevIndex:
		return l.prevTerm, true
	case i < l.prevIndex || i > l.lastIndex():
		return 0, false
	}
	return l.entries[i-l.prevIndex-1].Term, true
}

func (l *entryLog) matches(i Index, t Term) bool {
	have, ok := l.term(i)
	return ok && have == t
}

// slice returns the entries in [lo, hi]. The capacity is clipped, so appending to the result cannot modify the log.
func (l *entryLog) slice(lo, hi Index) []Entry {
	if lo > hi {
		return nil
	}
	from, to := lo-l.prevIndex-1, hi-l.prevIndex
	return l.entries[from:to:to]
}

// append adds entries to the log, doubling the capacity when the array is full. The built-in append grows a large slice
// by only a quarter, which would copy each entry about four times.
func (l *entryLog) append(entries ...Entry) {
	if len(l.entries)+len(entries) > cap(l.entries) {
		l.entries = slices.Grow(l.entries, max(len(l.entries), len(entries)))
	}
	l.entries = append(l.entries, entries...)
}

// maxWastedBytes is the entry data that one compaction may leave in the backing array.
const maxWastedBytes = 128 << 10

// compact discards the entries up to index and keeps the term at index. Once most of the backing array is unused, the
// remaining entries are copied to a smaller one, which frees memory at amortized constant cost. They are also copied if
// the discarded entries are large, because the old array keeps their data alive.
func (l *entryLog) compact(index Index) {
	l.prevTerm, _ = l.term(index)
	rest := l.entries[index-l.prevIndex:]
	freed := 0
	for i := range index - l.prevIndex {
		freed += len(l.entries[i].Data)
	}
	if l.waste += int(index - l.prevIndex); l.waste > cap(rest) || freed > maxWastedBytes {
		rest, l.waste = append(make([]Entry, 0, len(rest)+len(rest)/4), rest...), 0
	}
	l.prevIndex, l.entries = index, rest
}

// restore replaces the log with a snapshot. Persisted entries after the old commit index are not part of the new log,
// so they no longer count as durable.
func (l *entryLog) restore(s *Snapshot) {
	l.durable = min(l.durable, l.committed, s.Meta.Index)
	l.prevIndex, l.prevTerm, l.entries, l.waste = s.Meta.Index, s.Meta.Term, nil, 0
	l.persisting, l.committed, l.applying = s.Meta.Index, s.Meta.Index, s.Meta.Index
	l.snapshot, l.snapshotUnsent = s, true
}

// truncate removes the entries after keep. The caller must ensure that keep >= committed.
func (l *entryLog) truncate(keep Index) {
	n := keep - l.prevIndex
	l.entries = l.entries[:n:n]
	l.persisting = min(l.persisting, keep)
	l.durable = min(l.durable, keep)
}

// conflict returns the index of the first entry that is missing from the log or has a different term there, or 0 if all
// entries match.
func (l *entryLog) conflict(entries []Entry) Index {
	for i := range entries {
		if !l.matches(entries[i].Index, entries[i].Term) {
			return entries[i].Index
		}
	}
	return 0
}

// backtrack returns the largest index <= i whose term is at most t, and that term. Terms never decrease along a log, so
// no later entry can match one of term t. It corresponds to etcd's findConflictByTerm.
func (l *entryLog) backtrack(i Index, t Term) (Index, Term) {
	i = min(i, l.lastIndex())
	switch {
	case i < l.prevIndex:
		return i, 0
	case i == l.prevIndex && l.prevTerm <= t:
		return i, l.prevTerm
	case i == l.prevIndex:
		return max(i, 1) - 1, 0 // compacted, so the term is unknown
	}
	later := sort.Search(int(i-l.prevIndex), func(k int) bool { return l.entries[k].Term > t })
	if later == 0 {
		return l.backtrack(l.prevIndex, t)
	}
	return l.entries[later-1].Index, l.entries[later-1].Term
}

// appliable returns the highest index that may be applied. As in etcd with asynchronous storage writes, it is limited
// to locally persisted entries, so a crash cannot lose an applied entry. Nothing is applied while a snapshot is
// pending.
func (l *entryLog) appliable() Index {
	if l.snapshot != nil {
		return l.applying
	}
	return min(l.committed, l.durable)
}

// clone returns a copy that shares the entries. Only the original keeps the spare capacity, so the copy reallocates on
// its first append and neither can overwrite the other's entries.
func (l *entryLog) clone() entryLog {
	c := *l
	c.entries = slices.Clip(l.entries)
	return c
}
