package pane

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// leading tells what a leader is in the middle of.
func (n *notes) leading(s *Input, m *state.MemberView) {
	v := &m.Raft
	if v.Transferee != raft.None {
		n.transfer(s, v)
	}
	if v.Conf.Joint() {
		n.add(s, m.ID, i18n.Text("standing.two-majorities"),
			"new", i18n.Members(s.lang(), v.Conf.Voters), "old", i18n.Members(s.lang(), v.Conf.VotersOutgoing))
	}
	if e, ok := v.PendingChange(); ok {
		words := i18n.Text("change.soon")
		if e.Index > v.Commit {
			words = i18n.Text("change.waits")
		}
		n.add(s, m.ID, words, "change", payload(&e, 0, ""))
	}
	for i := range v.Progress {
		if p := &v.Progress[i]; p.State == raft.SnapshotSend && p.ID != v.ID {
			n.snapshot(s, v, p)
		}
	}
	if r := &v.Reads; r.Asked > 0 {
		n.add(s, m.ID, i18n.Text("standing.still-leads"), tally(s, v.Conf.Voters, func(id raft.ID) bool {
			return id == v.ID || slices.ContainsFunc(v.Progress, func(p raft.Progress) bool {
				return p.ID == id && p.ReadAck >= r.Oldest
			})
		})...)
	}
	if v.Reads.Waiting > 0 {
		n.add(s, m.ID, i18n.Text("standing.reads-wait"), "n", i18n.Number(int64(v.Reads.Waiting)))
	}
}

// transfer tells which member hands its leadership to which, and what that waits for.
func (n *notes) transfer(s *Input, v *raft.View) {
	match := raft.Index(0)
	for i := range v.Progress {
		if v.Progress[i].ID == v.Transferee {
			match = v.Progress[i].Match
		}
	}
	other := i18n.Member(v.Transferee)
	if match < v.Last {
		n.add(s, v.ID, i18n.Text("standing.hands-over-soon"), "other", other, "n", i18n.Number(int64(v.Last-match)))
		return
	}
	n.add(s, v.ID, i18n.Text("standing.hands-over-now"), "other", other)
}

// snapshot tells how far a snapshot to a peer is.
func (n *notes) snapshot(s *Input, v *raft.View, p *raft.Progress) {
	switch fl := snapshotTo(s, v.ID, p.ID); {
	case fl == nil:
		n.add(s, p.ID, i18n.Text("snapshot.quiet"))
	case fl.Held:
		n.add(s, p.ID, i18n.Text("snapshot.held"))
	default:
		n.add(s, p.ID, i18n.Text("snapshot.sent"), "n", i18n.Number(progress(s, fl)*100/progressUnit))
	}
}

// snapshotTo is the snapshot that is on its way from one member to another, or nil.
func snapshotTo(s *Input, from, to raft.ID) *transport.InFlight {
	for i := range s.View.InFlight {
		if f := &s.View.InFlight[i]; f.Type == raft.MsgSnap && f.From == from && f.To == to {
			return f
		}
	}
	return nil
}

// snapshotsMoved tells two moments apart between which a snapshot on its way has moved by a percent.
func snapshotsMoved(s *Input) (sum int64) {
	for i := range s.View.InFlight {
		if f := &s.View.InFlight[i]; f.Type == raft.MsgSnap {
			sum += progress(s, f) * 100 / progressUnit
		}
	}
	return sum
}
