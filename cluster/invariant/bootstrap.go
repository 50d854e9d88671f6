package invariant

import (
	"slices"

	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// unknownPrefix is the hash used for a log prefix that was only seen as a snapshot.
const unknownPrefix = 1

// bootstrap records the members' state before the first event. In the etcd profile, the log then has one committed
// entry per initial member.
func (c *Checker) bootstrap() {
	c.initialized = true
	for _, v := range c.view().Members {
		if v.Raft.ID == raft.None { // added by the first event and not started yet
			continue
		}
		m := c.member(v.ID)
		c.initMember(m, v)
		m.disk.term, m.disk.vote = v.Raft.LastTerm(), raft.None // the first event may already be a campaign
	}
}

// reinitialize resets the checker for a new initial state, which it assumes to be valid.
func (c *Checker) reinitialize() {
	next := Checker{initialized: true, e: c.e, state: c.state}
	for _, v := range c.view().Members {
		next.initMember(next.member(v.ID), v)
	}
	*c = next
}

// restored resets the checker after a snapshot restore. The ghost state of the old members is discarded, and writes
// acknowledged after the snapshot was taken are expected to be lost.
func (c *Checker) restored(x *fault.Change) {
	next := c.successor(x.Rev-x.Bump, x.Rev)
	next.found = nil // discard violations of the old cluster
	for i := range c.view().Config.Nodes {
		next.members = append(next.members, member{replaced: true, damaged: c.member(raft.ID(i + 1)).damaged})
	}
	*c = next
}

// successor returns the checker for a new cluster that replaces the current one. The new cluster has the old data up to
// revision kept, and its first revision is initial. Clients are not notified of the rollback, so existing watches must
// still receive every change in the new cluster.
func (c *Checker) successor(kept, initial int64) Checker {
	next := Checker{
		initialized: true, since: c.e.ID, written: changeLog{initial: initial},
		clocksDiffer: c.clocksDiffer, guarded: c.guarded,
		watches: slices.Clone(c.watches), e: c.e, state: c.state, found: c.found,
		locks: slices.DeleteFunc(slices.Clone(c.locks), func(g lockGhost) bool { return g.rev > kept }),
	}
	for i := range next.watches {
		next.watches[i].rev = min(next.watches[i].rev, kept)
	}
	return next
}

// observeRestoreStep records a member that has started from a restored data directory.
func (c *Checker) observeRestoreStep() {
	if v := c.view().Members[c.e.Member-1]; v.Up {
		c.initMember(c.member(v.ID), v)
	}
}

// initMember initializes the ghost state of a member that runs for the first time.
func (c *Checker) initMember(m *member, v *state.MemberView) {
	log := &v.Raft
	m.incarnation, m.replaced = v.Incarnation, false
	m.initConf(log)
	m.last, m.commit, m.applied = log.Last, log.Commit, log.Applied
	m.disk = diskGhost{written: log.Last, most: log.Last, durable: log.Last, term: log.Term, vote: log.Vote}
	if log.First > 1 {
		c.initSnapshot(log)
	}
	c.chain(log, log.First, log.Last)
	for i := max(c.last+1, log.First); i <= log.Commit; i++ {
		term, hash, ok := c.chainOf(log, i)
		if !ok {
			break
		}
		*c.commits.at(uint64(i)) = commit{term: term, byTerm: 1, hash: hash, conf: changesConf(log, i)}
		c.last = i
	}
	c.initStore(v)
	c.sameConf(v.ID, log.Applied)
}

// initSnapshot records the snapshot that precedes log as committed.
func (c *Checker) initSnapshot(log *raft.View) {
	base := log.First - 1
	if c.last >= base {
		return
	}
	c.link(base, link{log.FirstTerm, unknownPrefix})
	*c.commits.at(uint64(base)) = commit{term: log.FirstTerm, byTerm: 1, hash: unknownPrefix}
	c.last = base
}

// initStore records the keys with which a member starts, and compares them with the keys that other members had at the
// same applied index. A store to which no entry has been applied is not compared.
func (c *Checker) initStore(v *state.MemberView) {
	if v.Store != nil && v.Store.Revision > c.written.seen {
		c.recordChanges(v.Store.Changes(c.written.seen+1, v.Store.Revision))
		c.written.seen = v.Store.Revision
	}
	index := uint64(v.Raft.Applied)
	if v.Store == nil || index == 0 || v.Store.ConsistentIndex != index {
		return
	}
	switch keys, users := c.recordRecovered(v, v.Raft.Applied); {
	case keys:
		c.violate(KeysDiverged, Violation{Member: v.ID, Peer: c.commits.get(index).first, Index: v.Raft.Applied})
	case users:
		c.violate(AuthDiverged, Violation{Member: v.ID, Peer: c.commits.get(index).first, Index: v.Raft.Applied})
	}
	if by := c.entryOf(v.Store.Revision); *by == 0 {
		*by = index
	}
}
