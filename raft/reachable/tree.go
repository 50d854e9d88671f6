package reachable

import (
	"cmp"
	"math/bits"

	"etcdscope/raft"
)

// maxEntries is the number of distinct entries that fit in a set, in addition to the empty log.
const maxEntries = 63

// set is a bit set of logs. A log is identified by the number of its last entry in the tree.
type set uint64

func (s set) has(log int) bool { return s>>log&1 != 0 }

// each calls f for each log in the set, least up to date first, until f returns true. It reports whether f did.
func (s set) each(f func(log int) bool) bool {
	for ; s != 0; s &= s - 1 {
		if f(bits.TrailingZeros64(uint64(s))) {
			return true
		}
	}
	return false
}

// tree is the prefix tree of all logs: two logs that share an entry share all earlier ones. Entries are numbered in
// Raft's up-to-date order, so logs can be compared by number. The empty log is 0.
type tree struct {
	entries []entry
	upTo    []set // for each entry, the set of its prefixes, including itself and the empty log
}

type entry struct {
	term  raft.Term
	index int
	prev  int
}

// before returns the logs that are no more up to date than log.
func before(log int) set { return set(2)<<log - 1 }

// last returns the last entry of a term, or 0, and the last entry that the term's leader had when it was elected.
func (t *tree) last(term raft.Term) (last, base int) {
	for i := len(t.entries) - 1; i > 0; i-- {
		if t.entries[i].term != term {
			continue
		}
		if last == 0 {
			last = i
		}
		base = t.entries[i].prev
	}
	return last, base
}

// older returns the logs whose entries are all from before term.
func (t *tree) older(term raft.Term) set {
	n := 1
	for n < len(t.entries) && t.entries[n].term < term {
		n++
	}
	return before(n - 1)
}

func byAge(a, b entry) int {
	return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.index, b.index))
}
