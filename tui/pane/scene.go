package pane

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// say returns an entry of the book in the scene's language.
func (s *Input) say(key string, args ...string) string { return i18n.Text(key).In(s.lang(), args...) }

// tell returns what package i18n says in the scene's language.
func (s *Input) tell(p i18n.String, args ...string) string { return p.In(s.lang(), args...) }

// press returns a sentence that names a key; nothing in plain mode, which has none.
func (s *Input) press(key string, args ...string) string {
	if s.Heard {
		return ""
	}
	return s.say(key, args...)
}

// selectedName is the name of the selected member.
func (s *Input) selectedName() string {
	if m := s.selected(); m != nil {
		return i18n.Member(m.ID)
	}
	return ""
}

// lang is the scene's language for package i18n.
func (s *Input) lang() i18n.Lang { return s.Lang }

// member returns the member with the ID, or nil.
func (s *Input) member(id raft.ID) *state.MemberView {
	if s.View == nil || id == raft.None || int(id) > len(s.View.Members) {
		return nil
	}
	return s.View.Members[id-1]
}

// selected returns the selected member; with nothing selected the leader, on which the keys then act, or the first one.
func (s *Input) selected() *state.MemberView {
	if m := s.member(s.Selected); m != nil {
		return m
	}
	if m := s.leader(); m != nil {
		return m
	}
	return s.member(1)
}

// row is the row of the selected member, otherwise the leader's: where only few rows fit, it stays in sight.
func (s *Input) row() int {
	if m := s.selected(); m != nil {
		return int(m.ID) - 1
	}
	return 0
}

// leader returns the leader, or nil.
func (s *Input) leader() *state.MemberView {
	if s.View == nil {
		return nil
	}
	return s.View.Leader()
}

// link returns the link between two members; a view without links has only whole ones.
func (s *Input) link(from, to raft.ID) transport.Link {
	l := s.View.Links
	if l == nil || from == raft.None || to == raft.None || int(max(from, to)) > l.Size() {
		return transport.Link{}
	}
	return l.At(from, to)
}

// heartbeat is how many ticks lie between two heartbeats of a leader.
func (s *Input) heartbeat() int {
	if s.View.Config == nil {
		return 1
	}
	return max(1, s.View.Config.Timing.Heartbeat)
}

// step returns the neighbour of the selected member, dir members on, without wrapping round.
func (s *Input) step(dir int) raft.ID {
	n := 0
	if s.View != nil {
		n = len(s.View.Members)
	}
	return raft.ID(max(1, min(n, int(s.Selected)+dir)))
}

// event returns a recorded event, or nil.
func (s *Input) event(id uint64) *event.Event {
	if s.Event == nil || id == 0 {
		return nil
	}
	return s.Event(id)
}

// role is what a learner sees a member as: raft's roles, learners, and not being there.
type role uint8

const (
	follower role = iota
	preCandidate
	candidate
	leader
	learner
	paused
	down
	notStarted // it never ran
	removed    // it does not belong to the cluster any more
)

func roleOf(m *state.MemberView) role {
	switch {
	case !m.Up && m.DownReason == state.DownNotStarted:
		return notStarted
	case !m.Up && m.DownReason == state.DownRemoved:
		return removed
	case !m.Up:
		return down
	case m.Paused:
		return paused
	}
	switch m.Raft.Role {
	case raft.Leader:
		return leader
	case raft.Candidate:
		return candidate
	case raft.PreCandidate:
		return preCandidate
	}
	if slices.Contains(m.Raft.Conf.Learners, m.Raft.ID) {
		return learner
	}
	return follower
}

// window returns the first of n rows to show, so that the row at is among the shown ones.
func window(top, at, shown, n int) int {
	if at >= 0 {
		top = max(min(top, at), at-shown+1)
	}
	return max(0, min(top, n-shown))
}
