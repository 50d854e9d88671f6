package plain

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// groups lists the categories of members in the order in which status prints them.
var groups = []struct {
	kinds []explain.Kind
	words i18n.String
}{
	{[]explain.Kind{explain.Leading, explain.SilentLeader}, i18n.Text("plain.leader")},
	{[]explain.Kind{explain.Following}, i18n.Text("plain.followers")},
	{[]explain.Kind{explain.Campaign, explain.PreVote}, i18n.Text("plain.candidates")},
	{[]explain.Kind{explain.AwaitingHeartbeat}, i18n.Text("plain.no-heartbeat")},
	{[]explain.Kind{explain.LearnerAdded}, i18n.Text("plain.learners")},
	{[]explain.Kind{explain.Paused}, i18n.Text("plain.frozen")},
	{[]explain.Kind{
		explain.AlreadyBootstrapped, explain.PeersUnreachable, explain.NotAMember, explain.Crashed, explain.ShutDown,
	}, i18n.Text("plain.down")},
}

// status prints the state of the members, the faulty links, the disabled rules and the violated invariants.
func (t *repl) status() {
	v := t.s.View()
	if t.detail < event.LevelSummary {
		t.figures(v)
	}
	for _, g := range groups {
		var who []raft.ID
		for _, m := range v.Members {
			if slices.Contains(g.kinds, explain.MemberSituation(v, m.ID).Kind) && (m.Up || !v.IsRemoved(m.ID)) {
				who = append(who, m.ID)
			}
		}
		if len(who) > 1 && g.kinds[0] == explain.Leading { // without their terms, it would read like a violation
			for _, id := range who {
				t.say("plain.leader-of-term", "who", i18n.Member(id), "term", v.Member(uint64(id)).Raft.Term)
			}
		} else if len(who) > 0 {
			t.say("plain.group", "what", g.words[t.lang()], "who", i18n.MemberList(t.lang(), who))
		}
	}
	for _, c := range v.Clients {
		if c.Paused {
			t.say("plain.frozen-client", "client", i18n.Client(t.lang(), c.ID))
		}
	}
	t.timers(v, v.Leader() == nil)
	if explain.ConnectivityOf(v).Groups > 1 {
		t.sides()
	}
	t.links(v)
	t.reportOperations(v)
	t.generators(v)
	for _, r := range config.Rules() {
		if !v.Config.On(r.Name) {
			t.rule(r.Name)
		}
	}
	if m, lost := t.reader.LostWrite(t.instant()); lost && len(t.violated) > 0 {
		t.print(t.situationText(&m))
	}
	for _, name := range slices.Sorted(maps.Keys(t.violated)) {
		t.say("plain.violated-invariant", "invariant", i18n.Invariant(t.lang(), name))
	}
}

// timers prints the current time and, if all is set, each member's remaining election timeout.
func (t *repl) timers(v *state.View, all bool) {
	var left []string
	var out []raft.ID
	for _, m := range v.Members {
		ticks, runs := m.ElectionTimer()
		switch r := m.Raft.Role; {
		case !all || !runs:
		case r == raft.Candidate || r == raft.PreCandidate: // its timer is already running for the next attempt
			out = append(out, m.ID)
		default:
			ms := clock.Time(ticks) * v.Config.Timing.Tick / clock.Millisecond
			left = append(left, fmt.Sprintf("%s %d ms", i18n.Member(m.ID), ms))
		}
	}
	if len(out) > 0 {
		t.say("plain.timer-over", "who", i18n.MemberList(t.lang(), out))
	}
	if len(left) > 0 {
		t.say("plain.timers", "list", strings.Join(left, t.text("word.list-comma")))
	}
	t.say("plain.time", "ms", int64(t.s.Now()/clock.Millisecond))
}

// figures prints the position in the run and the Raft state of each running member.
func (t *repl) figures(v *state.View) {
	branch := ""
	for _, b := range t.s.Branches() {
		if b.Current {
			branch = b.Name
		}
	}
	t.say("plain.place",
		"event", t.s.Pos(), "at", t.s.Now(), "branch", branch, "seed", t.s.Config().Seed, "n", len(v.InFlight))
	for _, m := range v.Members {
		if m.Up {
			t.member(m)
		}
	}
}

// member prints the term, vote, indexes and revision of m.
func (t *repl) member(m *state.MemberView) {
	r := &m.Raft
	vote := t.text("plain.nobody")
	if r.Vote != raft.None {
		vote = i18n.Member(r.Vote)
	}
	timer := ""
	if ticks, runs := m.ElectionTimer(); runs {
		timer = t.text("plain.member-timer", "ticks", ticks)
	}
	t.say("plain.member",
		"who", i18n.Member(m.ID), "term", r.Term, "vote", vote, "timer", timer,
		"last", r.Last, "commit", r.Commit, "applied", r.Applied, "revision", m.Store.Revision)
}

// links prints the faulty links, except those between the sides of a partition.
func (t *repl) links(v *state.View) {
	ground := explain.ConnectivityOf(v)
	for _, a := range v.Members {
		for _, b := range v.Members {
			if a.ID == b.ID || ground.Group(a.ID) != ground.Group(b.ID) {
				continue
			}
			if what := t.linkFaults(v.Links.At(a.ID, b.ID)); what != "" {
				t.say("plain.link", "who", i18n.Member(a.ID), "other", i18n.Member(b.ID), "what", what)
			}
		}
	}
}

// linkFaults describes the faults of l, or returns "".
func (t *repl) linkFaults(l transport.Link) string {
	var what []string
	if l.Cut {
		what = append(what, t.text("plain.cut"))
	}
	if l.Hold {
		what = append(what, t.text("plain.messages-held"))
	}
	if l.Delay > 0 {
		what = append(what, t.text("plain.slower", "delay", l.Delay))
	}
	if l.Loss > 0 {
		what = append(what, t.text("plain.loses-percent", "loss", l.Loss))
	}
	return strings.Join(what, t.text("word.comma"))
}
