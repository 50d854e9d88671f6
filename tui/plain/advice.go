package plain

import (
	"regexp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// advice is what a newcomer can type next. It is given a few times and not for ever.
type advice struct {
	times int
	alone bool // where it fits, nothing else is worth a try
	fits  func(g *explain.Connectivity, v *state.View) bool
	key   string // of its words in the book; {who} are the members that are down
}

// advices are looked at in this order; the first that fits is given.
var advices = []advice{
	{2, true, func(_ *explain.Connectivity, v *state.View) bool { return v.At == 0 }, "advice.time-stands-still"},
	{2, true, func(_ *explain.Connectivity, v *state.View) bool { return frozen(v) }, "advice.mend"},
	{2, true, func(_ *explain.Connectivity, v *state.View) bool { return restoring(v) }, "advice.restoring"},
	{2, true, func(g *explain.Connectivity, _ *state.View) bool {
		return g.MaxConnected < g.Quorum
	}, "situation.NoQuorum.do"},
	{1, true, func(g *explain.Connectivity, v *state.View) bool { return g.Groups > 1 && !waits(v) }, "advice.one-side"},
	{3, true, func(g *explain.Connectivity, v *state.View) bool { return !g.CanCommit || waits(v) }, "advice.next"},
	{1, false, func(_ *explain.Connectivity, v *state.View) bool { return len(v.Ops) == 0 }, "advice.why-or-put"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool {
		return g.Up == g.Voters && g.Groups == 1
	}, "advice.crash"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Up < g.Voters }, "advice.restart"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Groups == 1 && g.Voters > 2 }, "advice.cut"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Groups > 1 }, "advice.heal"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Groups == 1 }, "advice.help"},
}

// frozen says whether a member stands still that is not down.
func frozen(v *state.View) bool {
	return slices.ContainsFunc(v.Members, func(m *state.MemberView) bool { return m.Up && m.Paused })
}

// restoring says whether a member is being restored: it starts by itself.
func restoring(v *state.View) bool {
	return slices.ContainsFunc(v.Members, func(m *state.MemberView) bool { return m.DownReason == state.DownRestoring })
}

// waits says whether a client waits for the answer to a write or a read.
func waits(v *state.View) bool {
	return slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpPending && (o.IsGet() || !explain.ValueOf(o).IsZero())
	})
}

// plainWord is a key that can be typed as it is said.
var plainWord = regexp.MustCompile(`^\w{1,12}$`)

// findOut says, after a write without an answer, what tells whether it is done.
func (t *talk) findOut() bool {
	m := &t.topic.moment
	if m.Kind != explain.WriteTimedOut || !t.spoke || t.unsure == 2 || !plainWord.MatchString(m.Value.Key) {
		return false
	}
	t.unsure++
	t.say("advice.read-tells", "key", m.Value.Key)
	return true
}

// advise says what to type next, where a newcomer would be lost. Lessons say that themselves.
func (t *talk) advise() {
	if t.lesson != nil || t.detail < event.LevelSummary || t.sent {
		return
	}
	if t.warned {
		t.say("advice.why")
		return
	}
	v := t.s.View()
	g := explain.ConnectivityOf(v)
	if g.CanCommit && t.findOut() {
		return
	}
	for i := range advices {
		a := &advices[i]
		switch {
		case !a.fits(&g, v):
		case t.advised[i] < a.times:
			t.advised[i]++
			who := i18n.MembersAloud(t.lang(), down(v))
			t.print(strings.TrimSpace(i18n.Aloud(i18n.Typed(a.key).In(t.lang(), "who", who))))
			return
		case a.alone:
			return
		}
	}
}
