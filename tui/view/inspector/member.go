package inspector

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// member lists a member's state as in Figure 2 of the Raft paper, followed by etcd's additional state.
func (s *sheet) member(m *state.MemberView) {
	in, r := s.in, &m.Raft
	role, hue := in.RoleLabel(m)
	s.title, s.hue = memberName(m.ID)+" "+role, hue
	if !m.Up {
		s.text(s.c.Fault.Text, in.T("inspector.member.down", "why", i18n.DownReason(in.Lang, m.DownReason)))
	}
	s.heading(in.T("inspector.member.persistent"))
	s.field("currentTerm", r.Term, "HardState.Term")
	s.field("votedFor", memberName(r.Vote), "HardState.Vote")
	log := ""
	if r.Last >= r.First {
		log = fmt.Sprintf("%d..%d", r.First, r.Last)
	}
	s.field("log[]", log,
		in.T("inspector.member.log", "term", i18n.Number(r.LastTerm()), "n", i18n.Number(m.Disk.Durable)))
	s.heading(in.T("inspector.member.volatile"))
	s.field("commitIndex", r.Commit, "")
	s.field("lastApplied", r.Applied, "")
	s.field(in.T("inspector.member.leader"), memberName(r.Lead), "")
	if left, runs := m.ElectionTimer(); runs && !in.HideTimers {
		s.field(in.T("inspector.member.timer"), left, in.T("inspector.member.ticks", "n", i18n.Number(r.Timeout)))
	}
	if m.IsLeader() {
		s.progress(r)
	}
	if m.Up && (r.Role == raft.Candidate || r.Role == raft.PreCandidate) {
		s.heading(in.T("inspector.member.to-win"))
		s.conditions(i18n.Conditions(in.Lang, raft.WhyNotLeader(r)))
	}
	s.roles(m)
	s.configuration(&r.Conf)
	if m.Store != nil {
		s.server(m)
		s.auth(m)
	}
}

// roles draws the state diagram of Figure 4 of the Raft paper, with etcd's pre-candidate, and marks the current role.
func (s *sheet) roles(m *state.MemberView) {
	in := s.in
	if !m.Up || slices.Contains(m.Raft.Conf.Learners, m.ID) {
		return
	}
	s.heading(in.T("inspector.roles"))
	for _, node := range []struct {
		role       raft.Role
		name, next string
	}{
		{raft.Follower, in.T("view.role.follower"), "↓ " + in.T("inspector.roles.follower")},
		{raft.PreCandidate, in.T("view.role.pre-candidate"), "↓ " + in.T("inspector.roles.pre-candidate")},
		{raft.Candidate, in.T("view.role.candidate"), "↓ " + in.T("inspector.roles.candidate")},
		{raft.Leader, in.T("view.role.leader"), "↑ " + in.T("inspector.roles.leader")},
	} {
		if node.role == m.Raft.Role {
			s.styled("▸ "+node.name, s.hue.Text, node.next, "")
		} else {
			s.styled("  "+node.name, s.c.Dim, node.next, "")
		}
	}
	s.text(s.c.Dim, in.T("inspector.roles.higher-term"))
}

func (s *sheet) progress(r *raft.View) {
	s.heading(s.in.T("inspector.member.on-leaders"))
	s.lines = append(s.lines, line{
		{4, s.c.Dim, "nextIndex"}, {15, s.c.Dim, "matchIndex"}, {27, s.c.Dim, "Progress.State"},
	})
	for _, p := range r.Progress {
		if p.ID == r.ID {
			continue
		}
		state := p.State.String()
		if p.Inflight > 0 {
			state += s.in.T("inspector.member.in-flight", "n", i18n.Number(p.Inflight))
		}
		if p.Paused {
			state += s.in.T("inspector.member.flow-paused")
		}
		s.lines = append(s.lines, line{
			{0, s.c.Text, memberName(p.ID)},
			{4, s.c.Strong, i18n.Number(p.Next)},
			{15, s.c.Strong, i18n.Number(p.Match)},
			{27, s.c.Text, state},
		})
	}
	if r.Transferee != raft.None {
		s.field("leadTransferee", memberName(r.Transferee), "")
	}
	if e, ok := r.PendingChange(); ok {
		s.field("pendingConfIndex", e.Index, view.EntryLabel(&e, 40))
	}
}

func (s *sheet) configuration(c *raft.ConfState) {
	s.heading(s.in.T("inspector.member.configuration"))
	s.field("Voters", s.members(c.Voters), "")
	if c.Joint() {
		s.field("VotersOutgoing", s.members(c.VotersOutgoing), s.in.T("inspector.member.joint"))
	}
	if len(c.Learners) > 0 {
		s.field("Learners", s.members(c.Learners), "")
	}
}

func (s *sheet) server(m *state.MemberView) {
	in := s.in
	s.heading(in.T("inspector.member.server"))
	s.field("revision", m.Store.Revision, in.T("inspector.member.in-bbolt", "n", i18n.Number(m.Store.CommittedRevision)))
	s.field("consistent index", m.Store.ConsistentIndex,
		in.T("inspector.member.on-disk", "n", i18n.Number(m.DB.ConsistentIndex)))
	if m.Store.CompactRevision > 0 {
		s.field("compact revision", m.Store.CompactRevision, "")
	}
	s.field(in.T("inspector.member.db-size"), apitext.Bytes(m.Store.Size),
		in.T("inspector.member.in-use", "size", apitext.Bytes(m.Store.SizeInUse)))
	if len(m.Alarms) > 0 {
		s.styled(in.T("inspector.member.alarms"), s.c.Fault.Text, apitext.Alarms(m.Alarms), "")
	}
	s.field(in.T("inspector.member.inbox"), len(m.Inbox), "")
	s.field(in.T("inspector.member.requests"), m.PendingRequests, "")
	s.field(in.T("inspector.member.watchers"), len(m.Watchers), "")
	s.field(in.T("inspector.member.restarts"), max(1, m.Incarnation)-1, "")
}

func (s *sheet) auth(m *state.MemberView) {
	if m.AuthDigest() == 0 {
		return
	}
	s.heading(s.in.T("inspector.member.auth"))
	s.field("enabled", m.Auth.Enabled, "")
	s.field("authRevision", m.Auth.Revision, "")
	users, countUsers := limited(s, m.Auth.Users)
	for _, u := range users {
		s.field("user", quoted(u.Name), view.ShortenValue(strings.Join(u.Roles, ", "), maxValueCells))
	}
	countUsers()
	roles, countRoles := limited(s, m.Auth.Roles)
	for _, r := range roles {
		s.field("role", quoted(r.Name), view.ShortenValue(apitext.Permissions(r.Permissions), maxValueCells))
	}
	countRoles()
}
