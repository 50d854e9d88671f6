package invariant

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// diskGhost is the ghost state of a member's disk. It is derived only from write and fsync events, not from what Raft
// believes to be persisted.
type diskGhost struct {
	written, marked, durable raft.Index // last index in the page cache, being synced, and on stable storage
	most, mostNext           raft.Index // highest index written since the last completed and the running fsync began
	kept                     raft.Index // last index shared with the in-memory log after truncation
	truncatedBy              uint64     // event that truncated the in-memory log, or 0 once that is written
	wiped                    raft.Index // durable index when the disk was wiped, until the next start
	blank                    bool       // whether it was wiped and the member has not started since
	by, markedBy             uint64     // latest event whose effects are written, and being synced
	term                     raft.Term  // term on stable storage
	vote                     raft.ID
	unsynced                 []hardStateChange // changes of term and vote that are not yet durable
}

// hardStateChange is a change of term or vote in event by.
type hardStateChange struct {
	by   uint64
	term raft.Term
	vote raft.ID
}

// blank reports whether the member's disk is empty, in which case it joins or bootstraps a cluster regardless of flags.
func (m *member) blank() bool { return m.incarnation == 0 || m.disk.blank }

func (p *diskGhost) clone() diskGhost {
	d := *p
	d.unsynced = slices.Clone(p.unsynced)
	return d
}

func (p *diskGhost) changeHardState(by uint64, term raft.Term, vote raft.ID) {
	p.unsynced = append(p.unsynced, hardStateChange{by, term, vote})
}

// write records that a Ready, produced by the first cause of e, has reached the page cache. Its entries overwrite any
// from the same index on.
func (p *diskGhost) write(e *event.Event) {
	saved := e.WALSave()
	p.by = max(p.by, e.Causes[0])
	if e.Causes[0] >= p.truncatedBy {
		p.truncatedBy = 0
	}
	// A snapshot record only takes effect once a matching commit index is durable. Until then the old log counts.
	if saved.Snapshot > 0 {
		p.replace(saved.Snapshot, saved.Snapshot)
	}
	if saved.Last > 0 {
		p.replace(saved.PrevIndex, saved.Last)
	}
}

// replace records that the entries after i were replaced in the page cache by entries up to end.
func (p *diskGhost) replace(i, end raft.Index) {
	p.truncate(i)
	p.written = end
	p.most, p.mostNext = max(p.most, end), max(p.mostNext, end)
}

// truncate discards the entries after i.
func (p *diskGhost) truncate(i raft.Index) {
	p.written, p.marked, p.durable = min(p.written, i), min(p.marked, i), min(p.durable, i)
}

// truncateInMemory records that event by truncated the in-memory log after i. The disk keeps the old entries until the
// next write.
func (p *diskGhost) truncateInMemory(i raft.Index, by uint64) {
	if p.truncatedBy != 0 {
		i = min(i, p.kept)
	}
	p.kept, p.truncatedBy = i, by
}

// holds returns the last index of the in-memory log that is on stable storage.
func (p *diskGhost) holds() raft.Index {
	if p.truncatedBy != 0 {
		return min(p.durable, p.kept)
	}
	return p.durable
}

func (p *diskGhost) fsyncStart() { p.marked, p.mostNext, p.markedBy = p.written, p.written, p.by }

func (p *diskGhost) fsyncDone() {
	p.durable, p.most = max(p.durable, p.marked), p.mostNext
	done := 0
	for done < len(p.unsynced) && p.unsynced[done].by <= p.markedBy {
		p.persist(p.unsynced[done])
		done++
	}
	p.unsynced = slices.Delete(p.unsynced, 0, done)
}

// persist makes a HardState change durable. Adopting the current term does not clear the vote.
func (p *diskGhost) persist(x hardStateChange) {
	if x.term > p.term || x.vote != raft.None {
		p.term, p.vote = x.term, x.vote
	}
}

// recoverDisk returns the disk state of a member after a restart, which syncs the recovered WAL unless fsync is
// disabled.
func (c *Checker) recoverDisk(before *diskGhost, v *raft.View) diskGhost {
	if c.view().Config.On(config.RuleFsync) {
		return diskGhost{written: v.Last, most: v.Last, durable: v.Last, term: v.Term, vote: v.Vote}
	}
	p := diskGhost{
		written: v.Last, most: v.Last, durable: min(before.durable, v.Last), term: before.term, vote: before.vote,
	}
	p.changeHardState(c.e.ID, v.Term, v.Vote)
	return p
}

func (p *diskGhost) powerLoss() { p.written = p.durable }

// checkVotePersisted checks that a vote is durable when it is sent. A later durable term is also safe, because the
// member can then never vote in the old term again.
func (c *Checker) checkVotePersisted(m *member, msg *transport.Message) {
	if d := &m.disk; d.term < msg.Term || d.term == msg.Term && d.vote != msg.To {
		c.violate(VoteNotPersisted, Violation{Peer: msg.To})
	}
}

// checkAppendPersisted checks that acknowledged entries are durable, unless a later term is. A response to the leader
// of an earlier term refers to the log before any truncation since.
func (c *Checker) checkAppendPersisted(msg *transport.Message) {
	m := c.member(msg.From)
	d := &m.disk
	held := d.holds()
	if msg.Term < c.raft(msg.From).Term {
		held = d.durable
	}
	if m.firstViolation(EntriesNotPersisted, held < msg.Index && d.term <= msg.Term) {
		c.violate(EntriesNotPersisted, Violation{Index: msg.Index})
	}
}
