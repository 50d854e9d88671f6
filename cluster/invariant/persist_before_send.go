package invariant

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// platter is what the observer knows to be on a member's disk, from the events of writing and syncing alone:
// what Raft believes about its disk is not asked.
type platter struct {
	written, marked, durable raft.Index // ends of the log: in the page cache, under the running fsync, on the platter
	most, mostNext           raft.Index // the longest log written since the last fsync began, and since the running one
	kept                     raft.Index // what the log in memory still has of it, since it was cut at event cutBy
	cutBy                    uint64     // 0: a write has cut the disk, too
	wiped                    raft.Index // what the platter had of the log when it was wiped, until the member starts again
	blank                    bool       // it was wiped, and the member has not started since
	by, markedBy             uint64     // the newest event whose effects are written, and those under the running fsync
	term                     raft.Term  // on the platter
	vote                     raft.ID
	promises                 []promise // changes of term and vote that are not on the platter
}

// promise is a change of term or vote, made at an event.
type promise struct {
	by   uint64
	term raft.Term
	vote raft.ID
}

// blank says whether a member has nothing on its disk: then it joins or founds a cluster, whatever its flags say.
func (m *member) blank() bool { return m.inc == 0 || m.disk.blank }

func (p *platter) clone() platter {
	d := *p
	d.promises = slices.Clone(p.promises)
	return d
}

func (p *platter) promise(by uint64, term raft.Term, vote raft.ID) {
	p.promises = append(p.promises, promise{by, term, vote})
}

// write notes that a Ready reaches the page cache; the event's first cause made it. Entries replace what stood behind
// them.
func (p *platter) write(e *event.Event) {
	saved := e.WALSave()
	p.by = max(p.by, e.Causes[0])
	if e.Causes[0] >= p.cutBy {
		p.cutBy = 0
	}
	// The record of a snapshot counts when the commit index behind it is durable, too: until then the old log does.
	if saved.Snapshot > 0 {
		p.replace(saved.Snapshot, saved.Snapshot)
	}
	if saved.Last > 0 {
		p.replace(saved.PrevIndex, saved.Last)
	}
}

// replace notes another end of the log, in the page cache, behind i.
func (p *platter) replace(i, end raft.Index) {
	p.cut(i)
	p.written = end
	p.most, p.mostNext = max(p.most, end), max(p.mostNext, end)
}

// cut replaces what the disk holds behind i.
func (p *platter) cut(i raft.Index) {
	p.written, p.marked, p.durable = min(p.written, i), min(p.marked, i), min(p.durable, i)
}

// forget notes that the log in memory is cut behind i at an event: the disk holds the rest of the old one until a
// write.
func (p *platter) forget(i raft.Index, by uint64) {
	if p.cutBy != 0 {
		i = min(i, p.kept)
	}
	p.kept, p.cutBy = i, by
}

// holds is the end of what the platter has of the log in memory.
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

// keep makes a promise durable. Adopting a term that the member has already does not take its vote away.
func (p *platter) keep(x promise) {
	if x.term > p.term || x.vote != raft.None {
		p.term, p.vote = x.term, x.vote
	}
}

// reread returns the platter of a member that has started from it: a start syncs what it finds, unless nothing is ever
// synced.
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

// promisedVote checks that a vote is on disk when it leaves. A disk that has moved on to a later term is fine:
// the vote is superseded, the candidate of the old term can no longer lose to it.
func (c *Checker) promisedVote(m *member, msg *transport.Message) {
	if d := &m.disk; d.term < msg.Term || d.term == msg.Term && d.vote != msg.To {
		c.violate(VoteUnstored, Violation{Peer: msg.To})
	}
}

// acknowledges checks that an acknowledged log is on disk, or that the disk has left that term. What is said to the
// leader of an earlier term is about the log of then.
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
