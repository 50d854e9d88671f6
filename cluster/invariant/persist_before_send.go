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
type platter struct {
	written, marked, durable raft.Index // last index in the page cache, being synced, and on stable storage
	most, mostNext           raft.Index // highest index written since the last completed and the running fsync began
	kept                     raft.Index // last index shared with the in-memory log after truncation
	cutBy                    uint64     // event that truncated the in-memory log, or 0 once that is written
	wiped                    raft.Index // durable index when the disk was wiped, until the next start
	blank                    bool       // whether it was wiped and the member has not started since
	by, markedBy             uint64     // latest event whose effects are written, and being synced
	term                     raft.Term  // term on stable storage
	vote                     raft.ID
	promises                 []promise // changes of term and vote that are not yet durable
}

// hardStateChange is a change of term or vote in event by.
type promise struct {
	by   uint64
	term raft.Term
	vote raft.ID
}

// blank reports whether the member's disk is empty, in which case it joins or bootstraps a cluster regardless of flags.
func (m *member) blank() bool { return m.inc == 0 || m.disk.blank }

func (p *platter) clone() platter {
	d := *p
	d.promises = slices.Clone(p.promises)
	return d
}

func (p *platter) promise(by uint64, term raft.Term, vote raft.ID) {
	p.promises = append(p.promises, promise{by, term, vote})
}

// write records that a Ready, produced by the first cause of e, has reached the page cache. Its entries overwrite any
// from the same index on.
func (p *platter) write(e *event.Event) {
	saved := e.WALSave()
	p.by = max(p.by, e.Causes[0])
	if e.Causes[0] >= p.cutBy {
		p.cutBy = 0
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
func (p *platter) replace(i, end raft.Index) {
	p.cut(i)
	p.written = end
	p.most, p.mostNext = max(p.most, end), max(p.mostNext, end)
}

// truncate discards the entries after i.
func (p *platter) cut(i raft.Index) {
	p.written, p.marked, p.durable = min(p.written, i), min(p.marked, i), min(p.durable, i)
}

// truncateInMemory records that event by truncated the in-memory log after i. The disk keeps the old entries until the
// next write.
func (p *platter) forget(i raft.Index, by uint64) {
	if p.cutBy != 0 {
		i = min(i, p.kept)
	}
	p.kept, p.cutBy = i, by
}

// holds returns the last index of the in-memory log that is on stable storage.
func (p *platter) holds() raft.Index {
	if p.cutBy != 0 {
		return min(p.durable, p.kept)
	}
	return p.durable
}

func (p *platter) begin() { p.marked, p.mostNext, p.markedBy = p.written, p.written, p.by }

func (p *platter) complete() {
	p.durable, p.most = max(p.durable, p.marked), p.mostNext
	done := 0
	for done < len(p.promises) && p.promises[done].by <= p.markedBy {
		p.keep(p.promises[done])
		done++
	}
	p.promises = slices.Delete(p.promises, 0, done)
}

// persist makes a HardState change durable. Adopting the current term does not clear the vote.
func (p *platter) keep(x promise) {
	if x.term > p.term || x.vote != raft.None {
		p.term, p.vote = x.term, x.vote
	}
}

// recoverDisk returns the disk state of a member after a restart, which syncs the recovered WAL unless fsync is
// disabled.
func (c *Checker) reread(before *platter, v *raft.View) platter {
	if c.view().Config.On(config.RuleFsync) {
		return platter{written: v.Last, most: v.Last, durable: v.Last, term: v.Term, vote: v.Vote}
	}
	p := platter{
		written: v.Last, most: v.Last, durable: min(before.durable, v.Last), term: before.term, vote: before.vote,
	}
	p.promise(c.e.ID, v.Term, v.Vote)
	return p
}

func (p *platter) powerCut() { p.written = p.durable }

// checkVotePersisted checks that a vote is durable when it is sent. A later durable term is also safe, because the
// member can then never vote in the old term again.
func (c *Checker) promisedVote(m *member, msg *transport.Message) {
	if d := &m.disk; d.term < msg.Term || d.term == msg.Term && d.vote != msg.To {
		c.violate(VoteUnstored, Violation{Peer: msg.To})
	}
}

// checkAppendPersisted checks that acknowledged entries are durable, unless a later term is. A response to the leader
// of an earlier term refers to the log before any truncation since.
func (c *Checker) acknowledges(msg *transport.Message) {
	m := c.member(msg.From)
	d := &m.disk
	held := d.holds()
	if msg.Term < c.raft(msg.From).Term {
		held = d.durable
	}
	if m.begins(EntriesUnstored, held < msg.Index && d.term <= msg.Term) {
		c.violate(EntriesUnstored, Violation{Index: msg.Index})
	}
}
