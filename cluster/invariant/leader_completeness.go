package invariant

import "etcdscope/raft"

// elected is a leader with its log at the time of its election.
type elected struct {
	term raft.Term
	id   raft.ID
	log  raft.View
}

// keptLogs is the number of recent leaders whose logs are retained for checkLaterLeaders.
const keptLogs = 8

func (c *Checker) noteLog(l elected) {
	if len(c.newest) == keptLogs {
		copy(c.newest, c.newest[1:])
		c.newest = c.newest[:keptLogs-1]
	}
	c.newest = append(c.newest, l)
}

// commit is the ghost state of a committed index. byTerm is the term of the leader that committed it, which can be
// higher than the entry's term. A leader of a lower term whose election was delayed may lack the entry.
type commit struct {
	term   raft.Term // term of the entry, or 0 if not committed
	byTerm raft.Term
	hash   uint64 // hash of the log up to the entry
	conf   bool   // whether the entry is a conf change

	version           // state of the first member to apply it; rev is 0 until then
	more    []version // states of members that diverged
}

// checkCompleteness checks that a new leader has every entry committed in a lower term. Equal hashes at the last such
// index imply equal prefixes.
func (c *Checker) complete(term raft.Term, log *raft.View) {
	i := c.lastBefore(term, c.last)
	if i == 0 || c.holds(log, i) {
		return
	}
	for i > 1 && !c.holds(log, i-1) {
		i--
	}
	c.violate(LeaderLacks, Violation{Term: term, Index: i})
}

// lastBefore returns the highest index up to limit that was committed in a term lower than term.
func (c *Checker) lastBefore(term raft.Term, limit raft.Index) raft.Index {
	for limit > 0 && c.commits.get(uint64(limit)).byTerm >= term {
		limit--
	}
	return limit
}

// holds reports whether log matches the committed log up to i. It assumes a match if i is in a snapshot or is no longer
// tracked.
func (c *Checker) holds(log *raft.View, i raft.Index) bool {
	if i < log.First || c.commits.forgot(uint64(i)) {
		return true
	}
	k := c.commits.get(uint64(i))
	term, hash, ok := c.chainOf(log, i)
	return ok && term == k.term && hash == k.hash
}

// committed checks a change of m's commit index.
func (c *Checker) committed(m *member, f *raft.TraceEvent) {
	c.forward(m, f)
	if f.Of == 0 {
		return
	}
	log := c.raft(c.e.Member)
	c.onDisks(f.Index, log)
	old := c.last
	for i := c.last + 1; i <= f.Index; i++ {
		term, hash, ok := c.chainOf(log, i)
		if !ok {
			return
		}
		*c.commits.at(uint64(i)) = commit{term: term, byTerm: f.Term, hash: hash, conf: changesConf(log, i)}
		c.last = i
	}
	if c.last > old {
		c.laterLeaders(f.Term)
	} else if !c.holds(log, f.Index) {
		c.violate(CommitsAnother, Violation{Index: f.Index})
	}
}

// checkLaterLeaders checks an entry committed by a deposed leader against the logs of the leaders elected since.
func (c *Checker) laterLeaders(byTerm raft.Term) {
	for i := range c.newest {
		l := &c.newest[i]
		if l.term > byTerm && !c.holds(&l.log, c.last) {
			c.violate(CommitsUnknown, Violation{Index: c.last, Peer: l.id, Term: l.term})
		}
	}
}
