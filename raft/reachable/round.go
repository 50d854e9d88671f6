package reachable

import (
	"math/bits"

	"etcdscope/raft"
)

// round is the part of the backward search that covers one term. Given the state at the end of the term, it derives the
// possible states at the end of the previous term.
type round struct {
	*search
	state
	term   raft.Term
	leader int // -1 if the term has no leader
	base   int // the leader's log when it was elected
	last   int // the leader's log at the end of the term

	losers uint16 // bit set of the members that lost an election
}

// reaches reports whether member i has reached the round's term, and stays reports whether that term is the member's
// final one.
func (r *round) reaches(i int) bool { return r.members[i].Term >= r.term }
func (r *round) stays(i int) bool   { return r.members[i].Term == r.term }

// votedFor reports whether member i could have voted for the given member in this term.
func (r *round) votedFor(i, candidate int) bool {
	m := &r.members[i]
	return !r.stays(i) || m.AnyVote || m.Vote == raft.ID(candidate+1)
}

// tryLeader searches the executions in which the leader's log grew from base to last during this term.
func (r *round) tryLeader(base, last int) bool {
	p := r.leader
	// The leader may not have persisted the last entries that it sent, so its own log can end anywhere from base to last.
	own := r.upTo[last]&^r.upTo[base] | 1<<base
	if !r.reaches(p) || !r.votedFor(p, p) || r.possible[p]&own == 0 {
		return false
	}
	r.base, r.last = base, last
	r.commit()
	for i := range r.members {
		if i != p && r.reaches(i) {
			r.possible[i] |= r.copied(r.possible[i])
		}
	}
	r.possible[p] = 1 << base
	return r.feasible()
}

// copied returns the set of follower logs that a MsgApp from the round's leader can turn into one of the logs in
// wanted. A follower truncates its log only on conflict.
func (r *round) copied(wanted set) (logs set) {
	for log := range r.entries {
		if r.upTo[r.last]&wanted&^r.upTo[log] != 0 {
			logs |= 1 << log
		}
	}
	return logs
}

// commit marks the commit indexes that this term can explain: those up to the last entry of the term that a quorum
// persisted. A member that holds such an entry could have learned that it is committed, from this term's leader or a
// later one.
func (r *round) commit() {
	for x := r.last; r.entries[x].term == r.term; x = r.entries[x].prev {
		stored := 0
		for i := range r.members {
			if r.reaches(i) && r.possible[i]&r.upTo[r.last]&^(r.upTo[x]&^(1<<x)) != 0 {
				stored++
			}
		}
		if stored <= len(r.members)/2 {
			continue
		}
		for i, committed := range r.commits {
			if r.reaches(i) && r.upTo[x].has(committed) {
				r.unexplained &^= 1 << i
			}
		}
		return
	}
}

// feasible reports whether some assignment of votes makes the term possible.
func (r *round) feasible() bool {
	older := r.older(r.term)
	for i := range r.members {
		if r.possible[i] &= older; r.possible[i] == 0 {
			return false
		}
	}
	return r.hasCandidate() && r.tryLosers(0)
}

// hasCandidate reports whether some member could have started the term by campaigning.
func (r *round) hasCandidate() bool {
	stayed := false
	for i := range r.members {
		if r.reaches(i) && r.votedFor(i, i) {
			return true
		}
		stayed = stayed || r.stays(i)
	}
	return !stayed
}

// tryLosers tries each possible log for the candidates that lost this term's election but are still named in some
// member's persisted vote. It starts at the member with index from, and reports whether the search succeeds.
func (r *round) tryLosers(from int) bool {
	for x := from; x < len(r.members); x++ {
		var voters []int
		for i := range r.members {
			if m := &r.members[i]; r.stays(i) && !m.AnyVote && m.Vote == raft.ID(x+1) && i != x {
				voters = append(voters, i)
			}
		}
		if len(voters) == 0 {
			continue
		}
		if !r.reaches(x) || !r.votedFor(x, x) {
			return false
		}
		return r.possible[x].each(func(log int) bool {
			next := *r
			next.losers |= 1 << x
			next.possible[x] &^= before(log) &^ (1 << log)
			for _, i := range voters {
				if next.possible[i] &= before(log); next.possible[i] == 0 {
					return false
				}
			}
			return next.tryLosers(x + 1)
		})
	}
	return r.wins()
}

// wins searches for a quorum that elects the leader. It uses as few voters as possible, because a vote restricts the
// voter to logs that are no more up to date than the leader's.
func (r *round) wins() bool {
	if r.leader < 0 {
		return r.searchEarlier(0)
	}
	var sure, maybe uint16
	for i := range r.members {
		fits := r.possible[i] & before(r.base)
		switch {
		case i == r.leader:
			sure |= 1 << i
		case !r.reaches(i) || !r.votedFor(i, r.leader) || r.losers>>i&1 != 0 || fits == 0:
		case fits == r.possible[i]:
			sure |= 1 << i
		default:
			maybe |= 1 << i
		}
	}
	missing := len(r.members)/2 + 1 - bits.OnesCount16(sure)
	if missing <= 0 {
		return r.searchEarlier(sure)
	}
	for some := maybe; some != 0; some = (some - 1) & maybe {
		if bits.OnesCount16(some) != missing {
			continue
		}
		next := *r
		for i := range r.members {
			if some>>i&1 != 0 {
				next.possible[i] &= before(r.base)
			}
		}
		if next.searchEarlier(sure | some) {
			return true
		}
	}
	return false
}

// searchEarlier searches the earlier terms and, if that succeeds, fills in the votes that the caller left unspecified.
func (r *round) searchEarlier(voters uint16) bool {
	next := r.state
	next.terms--
	if !r.reachable(&next) {
		return false
	}
	campaigned := r.leader >= 0 || r.losers != 0
	for i := range r.members {
		m := &r.members[i]
		campaigned = campaigned || r.reaches(i) && r.votedFor(i, i) && !(r.stays(i) && m.AnyVote)
	}
	for i := range r.members {
		m := &r.members[i]
		switch {
		case !r.stays(i) || !m.AnyVote:
		case voters>>i&1 != 0:
			m.Vote = raft.ID(r.leader + 1)
		case !campaigned || r.losers>>i&1 != 0:
			m.Vote, campaigned = raft.ID(i+1), true
		}
	}
	return true
}
