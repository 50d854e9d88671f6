package plain

import (
	"regexp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/whytext"
)

// advice is a suggestion of what to type next. It is shown a limited number of times.
type advice struct {
	times     int
	exclusive bool // whether it suppresses later advice even after reaching its display limit
	fits      func(g *explain.Connectivity, v *state.View) bool
	key       string // message key; {who} is the list of members that are down
}

// advices lists all advice in order of priority. The first entry that applies is shown.
var advices = []advice{
	{2, true, func(_ *explain.Connectivity, v *state.View) bool { return v.At == 0 }, "advice.time-stands-still"},
	{2, true, func(_ *explain.Connectivity, v *state.View) bool { return anyPaused(v) }, "advice.mend"},
	{2, true, func(_ *explain.Connectivity, v *state.View) bool { return restoring(v) }, "advice.restoring"},
	{2, true, func(g *explain.Connectivity, _ *state.View) bool {
		return g.MaxConnected < g.Quorum
	}, "situation.NoQuorum.do"},
	{1, true, func(g *explain.Connectivity, v *state.View) bool {
		return g.Groups > 1 && !anyPending(v)
	}, "advice.one-side"},
	{3, true, func(g *explain.Connectivity, v *state.View) bool { return !g.CanCommit || anyPending(v) }, "advice.next"},
	{1, false, func(_ *explain.Connectivity, v *state.View) bool { return len(v.Ops) == 0 }, "advice.why-or-put"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool {
		return g.Up == g.Voters && g.Groups == 1
	}, "advice.crash"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Up < g.Voters }, "advice.restart"},
	{1, false, func(g *explain.Connectivity, v *state.View) bool {
		return g.Groups == 1 && g.Voters > 2 && len(v.Faults()) == 0
	}, "advice.cut"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Groups > 1 }, "advice.heal"},
	{1, false, func(g *explain.Connectivity, _ *state.View) bool { return g.Groups == 1 }, "advice.help"},
}

// anyPaused reports whether a running member is paused.
func anyPaused(v *state.View) bool {
	return slices.ContainsFunc(v.Members, func(m *state.MemberView) bool { return m.Up && m.Paused })
}

// restoring reports whether a member is being restored, after which it restarts automatically.
func restoring(v *state.View) bool {
	return slices.ContainsFunc(v.Members, func(m *state.MemberView) bool { return m.DownReason == state.DownRestoring })
}

// anyPending reports whether a client is waiting for the response to a read or write.
func anyPending(v *state.View) bool {
	return slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpPending && (o.IsGet() || !explain.ValueOf(o).IsZero())
	})
}

// plainWord matches keys that can be typed without quoting.
var plainWord = regexp.MustCompile(`^\w{1,12}$`)

// suggestRead suggests a read to learn the outcome of a write that timed out, and reports whether it did.
func (t *repl) suggestRead() bool {
	m := &t.topic.situation
	if m.Kind != explain.WriteTimedOut || !t.spoke || t.readHints == 2 || !plainWord.MatchString(m.Value.Key) {
		return false
	}
	t.readHints++
	t.say("advice.read-tells", "key", m.Value.Key)
	return true
}

// repairAdvice lists the advice that claims to repair something, which must be tried before it is given.
var repairAdvice = []string{"advice.mend", "situation.NoQuorum.do", "advice.restart"}

// adviseOtherRemedy reports whether healing the network and bringing back the members is not known to work. If so, it
// prints once what works instead.
func (t *repl) adviseOtherRemedy() bool {
	var subject explain.Situation
	for _, m := range t.s.View().Members {
		if m.Paused || t.s.View().AwaitsRestart(m) {
			subject.Member = m.ID
		}
	}
	remedy, err := whatif.Advise(t.s, &subject)
	if t.printError(err); remedy.Kind == whatif.HealAll {
		return false
	}
	if text := whytext.Remedy(t.lang(), &remedy); text != "" && text != t.remedy && len(remedy.Commands) > 0 {
		t.remedy = text
		t.print(text)
	}
	return true
}

// advise suggests what to type next. Lessons give their own instructions.
func (t *repl) advise() {
	if t.lesson != nil || t.detail < event.LevelSummary || t.sent {
		return
	}
	if t.warned {
		t.say("advice.why")
		return
	}
	v := t.s.View()
	g := explain.ConnectivityOf(v)
	if g.CanCommit && (t.suggestRead() || g.Leader.HasAlarm(api.AlarmNoSpace) && t.adviseOtherRemedy()) {
		return
	}
	for i := range advices {
		a := &advices[i]
		switch {
		case !a.fits(&g, v):
		case slices.Contains(repairAdvice, a.key) && t.adviseOtherRemedy():
			return
		case t.advised[i] < a.times:
			t.advised[i]++
			who := i18n.MemberList(t.lang(), down(v))
			t.print(strings.TrimSpace(i18n.ForScreenReader(i18n.Typed(a.key).In(t.lang(), "who", who))))
			return
		case a.exclusive:
			return
		}
	}
}
