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
	// written is the last log index in the page cache, marked the last one covered by the running fsync, and durable
	// the last one on stable storage.
	written, marked, durable raft.Index
	// most is the highest index written since the last completed fsync began. mostNext is the highest index written
	// since the running fsync began.
	most, mostNext raft.Index
	kept           raft.Index // last index at which the disk matches the truncated in-memory log
	truncatedBy    uint64     // event that truncated the in-memory log, or 0 once the disk has caught up
	wiped          raft.Index // durable index when the disk was wiped, until the next start
	blank          bool       // whether the disk was wiped and the member has not started since
	// by is the latest event whose effects are in the page cache, and markedBy the latest event whose effects the
	// running fsync covers.
	by, markedBy uint64
	term         raft.Term // term on stable storage
	vote         raft.ID
	unsynced     []hardStateChange // changes of term and vote that are not yet durable
}

// hardStateChange is a change of a member's term or vote. The field by is the ID of the event that made the change.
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

// write records the WAL write in event e, which puts a Ready into the page cache. The Ready was produced by the event
// e.Causes[0]. Its entries replace any existing entries from the same index on.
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

// truncateInMemory records that the in-memory log was truncated after index i, in the event whose ID is by. The disk
// keeps the old entries until the next write.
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

// persist records that a change of term or vote has become durable. A change to the term that is already durable does
// not clear the vote.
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

// checkAppendPersisted checks that the entries that a follower acknowledges are durable, unless the follower has
// already persisted a later term. A response to the leader of an earlier term is checked against the log as it was
// before any later truncation.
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
