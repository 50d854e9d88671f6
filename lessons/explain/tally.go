package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Tally shows the voters that have said yes, one seat each: to a candidate, to a write, to a leader that asks whether
// it still leads. While the voters change there are two rows, and both need their majority.
type Tally struct {
	Rows [2]Row
	N    int // rows in use; 0: the moment is not about a majority
}

// Row is one majority.
type Row struct {
	Of, Need int
	Yes      Members // their answer counts, in the order in which it came
	Coming   Members // they have said yes, and it is on its way
	Rival    Members // they have voted for another candidate, and no candidate can win
}

// Tally counts for a moment that this reader has read last.
func (r *Reader) Tally(s *Instant, m *Situation) Tally {
	switch m.Kind {
	case PreVote, Campaign, SplitVote, Elected:
		return r.voteSeats(m)
	case Replicating, CommitBlocked, PriorTermEntry, Committed, Applied, WriteAcknowledged, EntryReplaced:
		return r.copySeats(s, m)
	case ReadIndexPending:
		return r.readSeats()
	}
	return Tally{}
}

// rows makes the seats of a configuration. pick says where a voter sits.
func (g *Connectivity) rows(conf *raft.ConfState, order []raft.ID, pick func(row *Row, id raft.ID)) Tally {
	out := Tally{N: 1}
	halves := [2][]raft.ID{conf.Voters, conf.VotersOutgoing}
	if len(halves[1]) > 0 {
		out.N = 2
	}
	for i := range out.N {
		row := &out.Rows[i]
		row.Of, row.Need = len(halves[i]), g.enough(len(halves[i]))
		for _, id := range order {
			if slices.Contains(halves[i], id) {
				pick(row, id)
			}
		}
	}
	return out
}

// voteSeats are the votes for a member: while it stands for election, and after it has won.
func (r *Reader) voteSeats(m *Situation) Tally {
	g := &r.reach
	c := g.Member(m.Who)
	if c == nil {
		return Tally{}
	}
	order := byArrival(c.Raft.Votes)
	for _, o := range g.View.Members {
		order = append(order, o.ID)
	}
	return g.rows(g.confOf(m), order, func(row *Row, id raft.ID) {
		o := g.Member(id)
		i := slices.IndexFunc(c.Raft.Votes, func(v raft.Vote) bool { return v.ID == id })
		switch {
		case i >= 0 && c.Raft.Votes[i].Granted:
			row.Yes.add(id)
		case o == nil || m.Kind == Elected:
		case m.Kind == SplitVote && o.Raft.Term == m.Term && o.Raft.Vote == m.Other:
			row.Rival.add(id) // also one that has said no already
		case i < 0 && g.coming(o, m):
			row.Coming.add(id)
		}
	})
}

// coming says whether a yes to a candidate is on its way: on the link, in the candidate's inbox, or at the voter, whose
// disk has to store it first.
func (g *Connectivity) coming(from *state.MemberView, m *Situation) bool {
	kind := raft.MsgVoteResp
	if m.Kind == PreVote {
		kind = raft.MsgPreVoteResp
	}
	yes := func(x *transport.Message) bool {
		return x.Type == kind && x.From == from.ID && x.To == m.Who && x.Term == m.Term && !x.Reject
	}
	gave := from.Up && from.Raft.Term == m.Term && from.Raft.Vote == m.Who
	stores := gave && from.Raft.Lead == raft.None && !from.Disk.Synced() // a follower stores entries, not the vote
	return stores || slices.ContainsFunc(g.Member(m.Who).Inbox, yes) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool { return yes(f.Message) })
}

// byArrival are the members that said yes, in the order in which their answers came.
func byArrival(votes []raft.Vote) []raft.ID {
	order := make([]raft.ID, 0, 2*config.MaxNodes)
	for nth := 1; nth <= len(votes); nth++ {
		for _, v := range votes {
			if v.Order == nth && v.Granted {
				order = append(order, v.ID)
			}
		}
	}
	return order
}

// copySeats are the members that store a write, as its leader knows, in the order in which it heard of them.
func (r *Reader) copySeats(s *Instant, m *Situation) Tally {
	g := &r.reach
	leader := g.keeper(m)
	if leader == nil {
		return Tally{}
	}
	return g.rows(&leader.Raft.Conf, r.arrivals(s, leader, m.Index), func(row *Row, id raft.ID) {
		i := slices.IndexFunc(leader.Raft.Progress, func(p raft.Progress) bool { return p.ID == id })
		if i >= 0 && leader.Raft.Progress[i].Match >= m.Index {
			row.Yes.add(id)
			return
		}
		e, ok := g.entry(id, m.Index)
		if ok && e.Term == m.Term && m.Index <= g.Member(id).Raft.DurableIndex && g.Talk(id, leader.ID) {
			row.Coming.add(id)
		}
	})
}

func (g *Connectivity) entry(id raft.ID, i raft.Index) (raft.Entry, bool) {
	m := g.Member(id)
	if m == nil {
		return raft.Entry{}, false
	}
	return m.Raft.Entry(i)
}

// keeper is the leader whose log has the write of a moment, the newest first.
func (g *Connectivity) keeper(m *Situation) *state.MemberView {
	for _, l := range [...]*state.MemberView{g.Lead, g.Old} {
		if l == nil {
			continue
		}
		if e, ok := l.Raft.Entry(m.Index); ok && e.Term == m.Term {
			return l
		}
	}
	return nil
}

// readSeats are the members that still follow the leader, as far as the oldest read knows.
func (r *Reader) readSeats() Tally {
	lead := r.reach.Lead
	if lead == nil {
		return Tally{}
	}
	order := make([]raft.ID, 0, config.MaxNodes)
	for _, p := range lead.Raft.Progress {
		if p.ID == lead.ID || p.ReadAck >= lead.Raft.Reads.Oldest {
			order = append(order, p.ID)
		}
	}
	return r.reach.rows(r.reach.Conf, order, func(row *Row, id raft.ID) { row.Yes.add(id) })
}
