package invariant

import "etcdscope/raft"

// hasMajority checks that a quorum actually sent votes for the winner, so stale or duplicate responses do not count.
// Joint consensus requires a majority of both sets of voters.
func (c *Checker) hasMajority(term raft.Term, conf *raft.ConfState) {
	voted := func(id raft.ID) bool { return c.member(id).votedFor(term) == c.e.Member }
	for _, voters := range voterSets(conf) {
		if votes := count(voters, voted); votes <= len(voters)/2 {
			c.violate(ElectedWithoutQuorum, Violation{Term: term, N: votes, Total: len(voters)})
		}
	}
}

// voterSets returns the sets of voters that each require a majority.
func voterSets(conf *raft.ConfState) [][]raft.ID {
	if conf.Joint() {
		return [][]raft.ID{conf.Voters, conf.VotersOutgoing}
	}
	return [][]raft.ID{conf.Voters}
}

func count(ids []raft.ID, is func(raft.ID) bool) (n int) {
	for _, id := range ids {
		if is(id) {
			n++
		}
	}
	return n
}
