package invariant

import (
	"slices"

	"etcdscope/raft"
)

// column is the ghost state of one log index. For each term ever seen at the index, it holds the hash of the log up to
// that entry. An index usually has only one term.
type column struct {
	first link
	more  []link
}

// link is the term of an entry and the hash of the log up to and including it.
type link struct {
	term raft.Term
	hash uint64
}

func (c column) hash(term raft.Term) (uint64, bool) {
	if c.first.term == term {
		return c.first.hash, true
	}
	for _, l := range c.more {
		if l.term == term {
			return l.hash, true
		}
	}
	return 0, false
}

// appended checks a follower that has appended entries up to f.Index. Only the entries in the message are new.
func (c *Checker) appended(m *member, f *raft.TraceEvent) {
	m.last = max(m.last, f.Index)
	if c.e.Msg == nil || len(c.e.Msg.Entries) == 0 {
		return
	}
	if m.leading != 0 {
		c.violate(LeaderAcceptedEntries, Violation{Peer: f.Peer})
	}
	c.chain(c.raft(c.e.Member), max(c.e.Msg.Index+1, 1), f.Index)
}

// chain records the running hash of log at each entry from lo through hi. If a hash is already recorded for an entry's
// index and term, chain checks that the two are equal. Hashes are kept for all members over the whole run, so the check
// also covers an entry that is lost and later reappears.
func (c *Checker) chain(log *raft.View, lo, hi raft.Index) {
	for i := max(lo, log.First); i <= hi; i++ {
		e, ok := log.Entry(i)
		if !ok {
			c.violate(LogTooShort, Violation{Member: log.ID, Index: i, Conflict: uint64(log.Last)})
			return
		}
		before, ok := c.before(log, i)
		if !ok {
			return // the prefix is unknown, so there is nothing to compare
		}
		hash := hashEntry(before, &e)
		known, ok := c.chains.get(uint64(i)).hash(e.Term)
		switch {
		case !ok:
			c.link(i, link{e.Term, hash})
		case known != hash && known != unknownPrefix:
			c.violate(LogMismatch, Violation{Member: log.ID, Index: i})
			return
		}
	}
}

// before returns the hash of log up to index i-1, and whether it is known.
func (c *Checker) before(log *raft.View, i raft.Index) (uint64, bool) {
	if i == 1 {
		return 0, true
	}
	if i == log.First { // the prefix is in a snapshot
		return c.chains.get(uint64(i - 1)).hash(log.FirstTerm)
	}
	e, ok := log.Entry(i - 1)
	if !ok {
		return 0, false
	}
	return c.chains.get(uint64(i - 1)).hash(e.Term)
}

// chainOf returns the term of entry i, the hash of log up to i, and whether they are known.
func (c *Checker) chainOf(log *raft.View, i raft.Index) (raft.Term, uint64, bool) {
	e, ok := log.Entry(i)
	if !ok {
		return 0, 0, false
	}
	hash, ok := c.chains.get(uint64(i)).hash(e.Term)
	return e.Term, hash, ok
}

func (c *Checker) link(i raft.Index, l link) {
	col := c.chains.at(uint64(i))
	if col.first.term == 0 {
		col.first = l
		return
	}
	col.more = append(slices.Clip(col.more), l) // clones share the slice
}

// hashEntry extends the log hash h with entry e.
func hashEntry(h uint64, e *raft.Entry) uint64 {
	h = mix(h, uint64(e.Term)<<8|uint64(e.Type))
	data := e.Data
	h = mix(h, uint64(len(data)))
	for ; len(data) >= 8; data = data[8:] {
		h = mix(h, uint64(data[0])|uint64(data[1])<<8|uint64(data[2])<<16|uint64(data[3])<<24|
			uint64(data[4])<<32|uint64(data[5])<<40|uint64(data[6])<<48|uint64(data[7])<<56)
	}
	for _, b := range data {
		h = mix(h, uint64(b))
	}
	return h
}

func mix(h, x uint64) uint64 {
	h = (h ^ x) * 0x9e3779b97f4a7c15
	return h ^ h>>32
}
