package invariant

import (
	"slices"

	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// beginning stands for everything before the first entry that any log has.
const beginning = 1

// founded takes in what the members' disks hold before anything happens: in profile etcd one committed entry for each
// founder.
func (c *Checker) founded() {
	c.met = true
	for _, v := range c.view().Members {
		if v.Raft.ID == raft.None { // the first event adds it, and it has never run
			continue
		}
		m := c.member(v.ID)
		c.meets(m, v)
		m.disk.term, m.disk.vote = v.Raft.LastTerm(), raft.None // the first event may be a campaign
	}
}

// begins watches a new world from its beginning. What its members stored is taken for what a run led to.
func (c *Checker) begins() {
	next := Checker{met: true, e: c.e, world: c.world}
	for _, v := range c.view().Members {
		next.meets(next.member(v.ID), v)
	}
	*c = next
}

// restored begins to watch another cluster. What bound the members of the old one is over, and a restore gives up what
// was acknowledged behind the snapshot.
func (c *Checker) restored(x *fault.Change) {
	next := c.another(x.Rev-x.Bump, x.Rev)
	next.found = nil // what the members of before had to show was asked of an empty log
	for i := range c.view().Config.Nodes {
		next.members = append(next.members, member{stranger: true, damaged: c.member(raft.ID(i + 1)).damaged})
	}
	*c = next
}

// another is the checker of a cluster that goes on from what this one had up to a revision. Clients go on, and are not
// told what was taken back: a watch was promised everything, so it is still owed all that the new cluster adds.
func (c *Checker) another(kept, born int64) Checker {
	next := Checker{
		met: true, since: c.e.ID, written: written{born: born}, clocksDiffer: c.clocksDiffer, guarded: c.guarded,
		watches: slices.Clone(c.watches), e: c.e, world: c.world, found: c.found,
		locks: slices.DeleteFunc(slices.Clone(c.locks), func(g lockGhost) bool { return g.rev > kept }),
	}
	for i := range next.watches {
		next.watches[i].rev = min(next.watches[i].rev, kept)
	}
	return next
}

// appears takes in a member that runs since its data directory was restored.
func (c *Checker) appears() {
	if v := c.view().Members[c.e.Member-1]; v.Up {
		c.meets(c.member(v.ID), v)
	}
}

// meets takes in the disk of one member that runs for the first time.
func (c *Checker) meets(m *member, v *state.MemberView) {
	log := &v.Raft
	m.inc, m.stranger = v.Incarnation, false
	m.knows(log)
	m.last, m.commit, m.applied = log.Last, log.Commit, log.Applied
	m.disk = platter{written: log.Last, most: log.Last, durable: log.Last, term: log.Term, vote: log.Vote}
	if log.First > 1 {
		c.startsBehind(log)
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
	c.startsAt(v)
	c.sameConf(v.ID, log.Applied)
}

// startsBehind takes the place where a log begins behind a snapshot for committed.
func (c *Checker) startsBehind(log *raft.View) {
	base := log.First - 1
	if c.last >= base {
		return
	}
	c.link(base, link{log.FirstTerm, beginning})
	*c.commits.at(uint64(base)) = commit{term: log.FirstTerm, byTerm: 1, hash: beginning}
	c.last = base
}

// startsAt takes in the keys that a member has, and as of which entry. A store that nothing was ever applied to makes
// its revisions itself.
func (c *Checker) startsAt(v *state.MemberView) {
	if v.Store != nil && v.Store.Revision > c.written.seen {
		c.learns(v.Store.Changes(c.written.seen+1, v.Store.Revision))
		c.written.seen = v.Store.Revision
	}
	index := uint64(v.Raft.Applied)
	if v.Store == nil || index == 0 || v.Store.ConsistentIndex != index {
		return
	}
	switch keys, users := c.finds(v, v.Raft.Applied); {
	case keys:
		c.violate(KeysDiffer, Violation{Member: v.ID, Peer: c.commits.get(index).first, Index: v.Raft.Applied})
	case users:
		c.violate(UsersDiffer, Violation{Member: v.ID, Peer: c.commits.get(index).first, Index: v.Raft.Applied})
	}
	if by := c.maker(v.Store.Revision); *by == 0 {
		*by = index
	}
}
