package i18n

import (
	"strconv"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// breaches say what happened when a promise was broken. {other} is the number that the one before does not fit.
var breaches = Each("violation.*", invariant.NumViolationKinds)

// Violation says how a promise was broken.
func Violation(l Lang, v *invariant.Violation) string { return Names(nil).violation(l, v) }

func (n Names) violation(l Lang, v *invariant.Violation) string {
	number := func(n uint64) string { return strconv.FormatUint(n, 10) }
	fact := ""
	if v.Kind == invariant.RaftAssertionFailed {
		fact = TraceEvent(l, v.Member, &v.Trace)
	}
	return locale.Format(breaches[v.Kind][l],
		"member", Member(v.Member), "peer", Member(v.Peer), "first", Member(raft.ID(v.Other)),
		"client", n.Client(l, v.Client),
		"term", number(uint64(v.Term)), "index", number(uint64(v.Index)), "rev", strconv.FormatInt(v.Rev, 10),
		"other", number(v.Other), "n", strconv.Itoa(v.N), "of", strconv.Itoa(v.Of), "text", v.Text, "fact", fact,
		"said", bracket(l, v.Text), "down", Down(l, v.Text),
	)
}

// ViolationWithInvariant says how a promise was broken, and behind it which one.
func ViolationWithInvariant(l Lang, v *invariant.Violation) string {
	return Violation(l, v) + Text("violation-more.which")[l] + Invariant(l, v.Name)
}

// whyDown says why a member is down that no error has stopped, and what it waits for.
var whyDown = map[string]String{
	state.DownCrashed:   Text("down.killed"),
	state.DownPowerOff:  Text("down.power-cut"),
	state.DownRestoring: Text("down.restoring"),
}

// Down says why a member is down; an error that stopped it speaks for itself.
func Down(l Lang, why string) string {
	if words, ok := whyDown[why]; ok {
		return words[l]
	}
	return why
}

// promises say what holds whatever breaks, by the name of the invariant that watches it.
var promises = Texts("invariant.*")

// Invariant says what an invariant watches over, by its name.
func Invariant(l Lang, name string) string { return promises[name][l] }
