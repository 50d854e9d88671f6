package pane

import (
	"strings"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/panes"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
)

// Inspector shows everything about the selected member: what it does now, and the facts behind that.
type Inspector struct {
	notes notes
	peers block.Table
}

func init() { add(NewInspector) }

// NewInspector returns the pane of one member.
func NewInspector() *Inspector { return &Inspector{} }

// Name is the pane's name in the pane menu.
func (p *Inspector) Name() string { return "inspect" }

// Title is the member's name.
func (p *Inspector) Title(s *Input) string { return s.say("member.title", "who", s.selectedName()) }

// Blocks says what the member does and waits for, what it is in the middle of, and what it holds.
func (p *Inspector) Blocks(l *block.List, s *Input) {
	m, t := s.selected(), s.Theme
	if m == nil {
		return
	}
	l.Fold = 84
	now := s.say("member.now", "does", does(s, m), "waits", waitsFor(s, m))
	l.Say(block.Point, t.Text, strings.TrimSpace(now))
	for _, n := range p.notes.get(s) {
		if n.member == m.ID {
			l.Say(block.Proof, t.Text, n.text)
		}
	}
	l.Space()
	raftFacts(l, s, m)
	if m.IsLeader() {
		beliefs(&p.peers, s, &m.Raft)
		l.Space()
		l.Show(block.Proof, &p.peers)
		l.Space()
	}
	storeFacts(l, s, m)
	authFacts(l, s, m)
}

// does says what a member does now.
func does(s *Input, m *state.MemberView) string {
	is, lead := roleOf(m), m.Raft.Lead
	says := "member-does." + [...]string{
		"follows", "asks-first", "asks", "leads", "learns", "frozen", "down", "new", "left",
	}[is]
	if lead == raft.None && (is == follower || is == learner) {
		says = "member.lost"
	}
	return s.say(says, "who", i18n.Member(m.ID), "lead", i18n.Member(lead), "term", i18n.Number(m.Raft.Term),
		"why", i18n.Down(s.lang(), m.DownReason))
}

// waitsFor says what a member waits for, or nothing.
func waitsFor(s *Input, m *state.MemberView) string {
	v := &m.Raft
	switch {
	case !m.Up || m.Paused:
		return ""
	case m.Disk.Syncing:
		return s.say("waits.for-disk")
	}
	value, list := "", raft.WhyNotLeader(v)
	if e, ok := v.Entry(v.Commit + 1); ok && v.Role == raft.Leader {
		value, list = s.value(&e), raft.WhyNotCommitted(v, e.Index)
	}
	return panes.Waits(s.lang(), list, value)
}

// some is a number that is not worth a word when it is 0.
func some[N ~int | ~int64 | ~uint64](n N) string { return strings.TrimPrefix(i18n.Number(n), "0") }

// fact adds a detail with its label, if there is something to say.
func fact(l *block.List, s *Input, label i18n.String, text string) {
	if text != "" {
		l.Fact(block.Detail, s.Theme.Text, s.tell(label), text)
	}
}

// raftFacts adds term, timer, log and configuration.
func raftFacts(l *block.List, s *Input, m *state.MemberView) {
	v, vote, counts := &m.Raft, i18n.Text("member.voted"), i18n.Text("member.timer")
	if v.Vote == raft.None {
		vote = i18n.Text("member.free")
	}
	fact(l, s, i18n.Text("member.term"), s.tell(vote, "term", i18n.Number(v.Term), "who", i18n.Member(v.Vote)))
	if m.IsLeader() {
		counts = i18n.Text("member.heartbeat")
	}
	if left, all := timer(s, m); all > 0 {
		fact(l, s, counts, s.say("member.ticks", "left", i18n.Number(left), "all", i18n.Number(all)))
	}
	if left := v.Lease - v.Elapsed; m.Up && left > 0 && v.Lead != raft.None && v.Role == raft.Follower {
		fact(l, s, i18n.Text("member.ignores"), s.say("member.deaf", "left", i18n.Number(left)))
	}
	fact(l, s, i18n.Text("member.log"), s.say("member.log-is",
		"first", i18n.Number(v.First), "last", i18n.Number(v.Last), "disk", i18n.Number(v.DurableIndex)))
	fact(l, s, i18n.Text("member.commit"), s.say("member.commit-is",
		"commit", i18n.Number(v.Commit), "applied", i18n.Number(v.Applied)))
	fact(l, s, i18n.Text("member.voters"), i18n.Members(s.lang(), v.Conf.Voters))
	fact(l, s, i18n.Text("member.learners"), i18n.Members(s.lang(), v.Conf.Learners))
}

// storeFacts adds arriving messages, waiting requests, and the data.
func storeFacts(l *block.List, s *Input, m *state.MemberView) {
	b := line(nil).text(some(len(m.Inbox)))
	for _, msg := range m.Inbox[:min(3, len(m.Inbox))] {
		b = appendLabel(b.text("  "), msg, full, &s.Theme.Glyph, s.lang())
	}
	fact(l, s, i18n.Text("member.inbox"), string(b))
	fact(l, s, i18n.Text("member.requests"), some(m.PendingRequests))
	fact(l, s, i18n.Text("member.watches"), some(len(m.Watchers)))
	if v := m.Store; v != nil {
		fact(l, s, i18n.Text("member.data"), s.say("member.data-is",
			"rev", i18n.Number(v.Revision), "index", i18n.Number(v.ConsistentIndex), "file", i18n.Number(v.CommittedRevision)))
		fact(l, s, i18n.Text("member.compacted"), some(max(0, v.CompactRevision)))
	}
	fact(l, s, i18n.Text("member.restarts"), some(max(0, int(m.Incarnation)-1)))
}

// authFacts adds users and their roles, as far as the member has applied them; nothing before their first change.
func authFacts(l *block.List, s *Input, m *state.MemberView) {
	if m.AuthDigest() == 0 {
		return
	}
	v, is := m.Auth, i18n.Text("auth.off")
	if v.Enabled {
		is = i18n.Text("auth.on")
	}
	fact(l, s, i18n.Text("auth.head"), s.tell(is, "rev", i18n.Number(v.Revision), "n", i18n.Number(v.Tokens)))
	for _, u := range v.Users {
		fact(l, s, i18n.Text("auth.user"), frame.Safe(u.Name+": "+strings.Join(u.Roles, ", ")))
	}
	for _, r := range v.Roles {
		may := apitext.Permissions(r.Permissions)
		if r.Name == auth.Root {
			may = s.say("auth.all")
		}
		fact(l, s, i18n.Text("auth.role"), frame.Safe(r.Name+": ")+may)
	}
}

// Key moves the selection among the members.
func (p *Inspector) Key(key string, s *Input) Result {
	switch key {
	case "j", "down":
		return Result{Handled: true, Select: s.step(1)}
	case "k", "up":
		return Result{Handled: true, Select: s.step(-1)}
	}
	return none()
}

// Hints lists the keys of the pane.
func (p *Inspector) Hints(*Input) []Hint {
	return []Hint{{Key: "j/k", Text: i18n.Text("hint.member")}}
}
