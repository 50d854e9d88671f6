package invariant

import "etcdscope/raft"

// checkDurableQuorum checks that a quorum has entry i of the leader's log on stable storage. Members that are down
// count, as do members whose disk was wiped after they persisted the entry.
func (c *Checker) checkDurableQuorum(i raft.Index, leader *raft.View) {
	want, ok := leader.Entry(i)
	if !ok {
		return
	}
	holds := func(id raft.ID) bool {
		log := c.raft(id)
		if log == nil {
			return false
		}
		if m := c.member(id); m.foreign { // the member's current log belongs to another cluster
			return m.disk.wiped >= i
		}
		if i < log.First {
			return true // covered by a snapshot
		}
		e, ok := log.Entry(i)
		d := &c.member(id).disk
		return ok && e.Term == want.Term && max(d.holds(), d.wiped) >= i
	}
	copies, of, few := 0, 0, false
	for _, voters := range voterSets(&leader.Conf) {
		if n := count(voters, holds); n <= len(voters)/2 {
			copies, of, few = n, len(voters), true
		}
	}
	if c.member(c.e.Member).firstViolation(CommitNotDurable, few) {
		c.violate(CommitNotDurable, Violation{Index: i, N: copies, Total: of})
	}
}
