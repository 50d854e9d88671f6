package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Tally lists the voters that have granted a vote, acknowledged an entry or confirmed a ReadIndex round. A joint
// configuration has two rows, each of which needs its own quorum.
type Tally struct {
	Rows    [2]TallyRow
	NumRows int // number of rows in use; 0 if the situation involves no quorum
}

// TallyRow is the tally for one set of voters.
type TallyRow struct {
	Voters, Quorum int
	Granted        Members // voters whose response has been counted, in order of arrival
	InFlight       Members // voters whose positive response has not arrived yet
	Opposed        Members // in a split vote, voters that chose the other candidate
}

// Tally returns the tally for m, which must be the situation that r read last.
func (r *Reader) Tally(s *Instant, m *Situation) Tally {
	switch m.Kind {
	case PreVote, Campaign, SplitVote, Elected:
		return r.voteTally(m)
	case Replicating, CommitBlocked, PriorTermEntry, Committed, Applied, WriteAcknowledged, EntryReplaced:
		return r.replicaTally(s, m)
	case ReadIndexPending:
		return r.readTally()
	}
	return Tally{}
}

// rows builds a tally for conf by calling pick for each voter in the given order.
func (g *Connectivity) rows(conf *raft.ConfState, order []raft.ID, pick func(row *TallyRow, id raft.ID)) Tally {
	out := Tally{NumRows: 1}
	halves := [2][]raft.ID{conf.Voters, conf.VotersOutgoing}
	if len(halves[1]) > 0 {
		out.NumRows = 2
	}
	for i := range out.NumRows {
		row := &out.Rows[i]
		row.Voters, row.Quorum = len(halves[i]), g.quorumOf(len(halves[i]))
		for _, id := range order {
			if slices.Contains(halves[i], id) {
				pick(row, id)
			}
		}
	}
	return out
}

// voteTally returns the votes for a candidate or a newly elected leader.
func (r *Reader) voteTally(m *Situation) Tally {
	g := &r.conn
	c := g.Member(m.Member)
	if c == nil {
		return Tally{}
	}
	order := byArrival(c.Raft.Votes)
	for _, o := range g.View.Members {
		order = append(order, o.ID)
	}
	return g.rows(g.confOf(m), order, func(row *TallyRow, id raft.ID) {
		o := g.Member(id)
		i := slices.IndexFunc(c.Raft.Votes, func(v raft.Vote) bool { return v.ID == id })
		switch {
		case i >= 0 && c.Raft.Votes[i].Granted:
			row.Granted.Add(id)
		case o == nil || m.Kind == Elected:
		case m.Kind == SplitVote && o.Raft.Term == m.Term && o.Raft.Vote == m.Peer:
			row.Opposed.Add(id) // includes voters whose rejection has arrived
		case i < 0 && g.coming(o, m):
			row.InFlight.Add(id)
		}
	})
}

// coming reports whether a granted vote is in flight, in the candidate's inbox, or waiting for the voter's fsync.
func (g *Connectivity) coming(from *state.MemberView, m *Situation) bool {
	kind := raft.MsgVoteResp
	if m.Kind == PreVote {
		kind = raft.MsgPreVoteResp
	}
	yes := func(x *transport.Message) bool {
		return x.Type == kind && x.From == from.ID && x.To == m.Member && x.Term == m.Term && !x.Reject
	}
	gave := from.Up && from.Raft.Term == m.Term && from.Raft.Vote == m.Member
	// If the voter already knows a leader, its pending fsync is for log entries and not for the vote.
	stores := gave && from.Raft.Lead == raft.None && !from.Disk.Synced()
	return stores || slices.ContainsFunc(g.Member(m.Member).Inbox, yes) ||
		slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool { return yes(f.Message) })
}

// byArrival returns the members that granted their vote, in the order in which their responses arrived.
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

// replicaTally returns the members that the leader knows to store a write, in the order of their acknowledgments.
func (r *Reader) replicaTally(s *Instant, m *Situation) Tally {
	g := &r.conn
	leader := g.leaderWith(m)
	if leader == nil {
		return Tally{}
	}
	return g.rows(&leader.Raft.Conf, r.arrivals(s, leader, m.Index), func(row *TallyRow, id raft.ID) {
		i := slices.IndexFunc(leader.Raft.Progress, func(p raft.Progress) bool { return p.ID == id })
		if i >= 0 && leader.Raft.Progress[i].Match >= m.Index {
			row.Granted.Add(id)
			return
		}
		e, ok := g.entry(id, m.Index)
		if ok && e.Term == m.Term && m.Index <= g.Member(id).Raft.DurableIndex && g.Connected(id, leader.ID) {
			row.InFlight.Add(id)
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

// leaderWith returns the leader whose log contains the write of the situation m, or nil. It prefers the current leader
// to a stale one.
func (g *Connectivity) leaderWith(m *Situation) *state.MemberView {
	for _, l := range [...]*state.MemberView{g.Leader, g.StaleLeader} {
		if l == nil {
			continue
		}
		if e, ok := l.Raft.Entry(m.Index); ok && e.Term == m.Term {
			return l
		}
	}
	return nil
}

// readTally returns the members that have confirmed the leader's oldest pending ReadIndex round.
func (r *Reader) readTally() Tally {
	lead := r.conn.Leader
	if lead == nil {
		return Tally{}
	}
	order := make([]raft.ID, 0, config.MaxNodes)
	for _, p := range lead.Raft.Progress {
		if p.ID == lead.ID || p.ReadAck >= lead.Raft.Reads.Oldest {
			order = append(order, p.ID)
		}
	}
	return r.conn.rows(r.conn.Conf, order, func(row *TallyRow, id raft.ID) { row.Granted.Add(id) })
}
