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
	if len(c.recentLeaders) == keptLogs {
		copy(c.recentLeaders, c.recentLeaders[1:])
		c.recentLeaders = c.recentLeaders[:keptLogs-1]
	}
	l.log = l.log.WithoutData()
	c.recentLeaders = append(c.recentLeaders, l)
}

// commit is the ghost state of a committed log index. The field byTerm is the term of the leader that committed the
// entry, which can be higher than the entry's own term. Only leaders of terms above byTerm are required to have the
// entry.
type commit struct {
	term   raft.Term // term of the entry, or 0 if not committed
	byTerm raft.Term
	hash   uint64 // hash of the log up to the entry
	conf   bool   // whether the entry is a conf change

	version           // store of the first member to apply the entry; rev is 0 until then
	more    []version // states of members that diverged
}

// checkCompleteness checks that a new leader has every entry committed in a lower term. Equal hashes at the last such
// index imply equal prefixes.
func (c *Checker) checkCompleteness(term raft.Term, log *raft.View) {
	i := c.lastBefore(term, c.last)
	if i == 0 || c.holds(log, i) {
		return
	}
	for i > 1 && !c.holds(log, i-1) {
		i--
	}
	c.violate(LeaderMissingEntry, Violation{Term: term, Index: i})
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
	if i < log.First || c.commits.evicted(uint64(i)) {
		return true
	}
	k := c.commits.get(uint64(i))
	term, hash, ok := c.chainOf(log, i)
	return ok && term == k.term && hash == k.hash
}

// committed checks a change of m's commit index.
func (c *Checker) committed(m *member, f *raft.TraceEvent) {
	c.checkCommitMonotonic(m, f)
	if f.Total == 0 {
		return
	}
	log := c.raft(c.e.Member)
	c.checkDurableQuorum(f.Index, log)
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
		c.checkLaterLeaders(f.Term)
	} else if !c.holds(log, f.Index) {
		c.violate(ConflictingCommit, Violation{Index: f.Index})
	}
}

// checkLaterLeaders checks an entry committed by a deposed leader against the logs of the leaders elected since.
func (c *Checker) checkLaterLeaders(byTerm raft.Term) {
	for i := range c.recentLeaders {
		l := &c.recentLeaders[i]
		if l.term > byTerm && !c.holds(&l.log, c.last) {
			c.violate(LaterLeaderMissingEntry, Violation{Index: c.last, Peer: l.id, Term: l.term})
		}
	}
}
