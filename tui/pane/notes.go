package pane

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/tui/theme"
)

// note is one standing fact that no table has a place for: an alarm, an election that is counted, a hand-over, a
// configuration that changes, a snapshot or a read on its way.
type note struct {
	member raft.ID // the member that the fact is about
	bad    bool
	text   string
}

// notes keeps the facts of one view.
type notes struct {
	view  *state.View
	theme *theme.Theme
	lang  i18n.Lang
	moved int64 // how far all snapshots on their way are, together
	list  []note
}

// get returns the facts of the scene's view, alarms and elections first.
func (n *notes) get(s *Input) []note {
	moved := snapshotsMoved(s)
	if n.view == s.View && n.theme == s.Theme && n.lang == s.Lang && n.moved == moved {
		return n.list
	}
	n.view, n.theme, n.lang, n.moved, n.list = s.View, s.Theme, s.Lang, moved, n.list[:0]
	n.alarms(s)
	for _, m := range s.View.Members {
		for i := range m.Disk.Faults {
			b := line(nil).member(m.ID).text(": ")
			n.list = append(n.list, note{m.ID, true, string(b.text(s.fault(&m.Disk.Faults[i])))})
		}
	}
	for _, m := range s.View.Members {
		if m.Up && (m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate) {
			n.votes(s, m)
		}
	}
	for _, m := range s.View.Members {
		if !m.Up {
			continue
		}
		switch {
		case !outside(&m.Raft):
		case joins(m):
			n.add(s, m.ID, i18n.Text("standing.new-waits"))
		default:
			n.add(s, m.ID, i18n.Text("standing.removed-stands"))
		}
		if s.View.IsForeign(m) {
			n.add(s, m.ID, i18n.Text("standing.other-cluster"), "id", api.FormatClusterID(m.ClusterID))
		}
		if m.Raft.Role == raft.Leader {
			n.leading(s, m)
		}
		n.files(s, m)
	}
	return n.list
}

// add adds a sentence about a member.
func (n *notes) add(s *Input, who raft.ID, words i18n.String, args ...string) {
	n.list = append(n.list, note{member: who, text: s.tell(words, append(args, "who", i18n.Member(who))...)})
}

// outside is whether a member does not belong to the configuration that it knows.
func outside(v *raft.View) bool {
	c := &v.Conf
	return len(c.Voters) > 0 && !slices.Contains(c.Voters, v.ID) && !slices.Contains(c.VotersOutgoing, v.ID) &&
		!slices.Contains(c.Learners, v.ID)
}

// joins is whether a member that is outside has never belonged to a configuration that it knows: it is new.
func joins(m *state.MemberView) bool {
	is := func(x mvcc.Member) bool { return x.ID == uint64(m.ID) }
	return !slices.ContainsFunc(m.Members, is) && !slices.Contains(m.Removed, uint64(m.ID))
}

// files tells what a member does with the files of snapshots: it takes one from the network, puts its database in the
// place of its own, or writes a snapshot itself. A member that has started again may have to catch up before it serves
// clients.
func (n *notes) files(s *Input, m *state.MemberView) {
	for _, msg := range m.Receiving {
		if msg.Snapshot != nil {
			n.add(s, m.ID, i18n.Text("snapshot.saved"))
		}
	}
	switch {
	case m.InitialCheck:
		n.add(s, m.ID, i18n.Text("standing.compares-data"))
	case m.Installing || m.Raft.Snapshot > 0:
		n.add(s, m.ID, i18n.Text("snapshot.taken"))
	case !m.Serving && m.Incarnation > 1:
		n.add(s, m.ID, i18n.Text("standing.not-serving"))
	}
	if m.PendingSnapshot > 0 {
		n.add(s, m.ID, i18n.Text("snapshot.writes"), "n", i18n.Number(int64(m.PendingSnapshot)))
	}
}

// alarms tells the alarms that stand, as the leader knows them, otherwise as the first member does that is up.
func (n *notes) alarms(s *Input) {
	from := s.leader()
	for _, m := range s.View.Members {
		if from == nil && m.Up {
			from = m
		}
	}
	if from == nil {
		return
	}
	for _, a := range from.Alarms {
		words := i18n.Text("standing.no-space-stands")
		if a.Kind == api.AlarmCorrupt {
			words = i18n.Text("standing.corrupt-stands")
		}
		n.add(s, a.Member, words)
		n.list[len(n.list)-1].bad = true
	}
}

// votes tells how far a candidate is.
func (n *notes) votes(s *Input, m *state.MemberView) {
	v, words := &m.Raft, i18n.Text("standing.votes-counted")
	if v.Role == raft.PreCandidate {
		words = i18n.Text("standing.pre-votes")
	}
	granted := func(id raft.ID) bool { return slices.Contains(v.Votes, raft.Vote{ID: id, Granted: true}) }
	n.add(s, m.ID, words, tally(s, v.Conf.Voters, granted)...)
	if v.Conf.Joint() {
		n.add(s, m.ID, i18n.Text("standing.old-votes"), tally(s, v.Conf.VotersOutgoing, granted)...)
	}
}

// tally counts the voters for which something holds, as arguments of a sentence.
func tally(s *Input, voters []raft.ID, holds func(raft.ID) bool) []string {
	n := 0
	for _, id := range voters {
		if holds(id) {
			n++
		}
	}
	need := s.View.Config.Majority(len(voters))
	return []string{
		"n", i18n.Number(int64(n)), "of", i18n.Number(int64(len(voters))), "need", i18n.Number(int64(need)),
	}
}
