package i18n

import (
	"strconv"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

var violations = EnumTexts("violation.*", invariant.NumViolationKinds)

// Violation describes how an invariant was violated. Clients are referred to by number.
func Violation(l Lang, v *invariant.Violation) string { return Names(nil).violation(l, v) }

func (n Names) violation(l Lang, v *invariant.Violation) string {
	number := func(n uint64) string { return strconv.FormatUint(n, 10) }
	fact := ""
	if v.Kind == invariant.RaftAssertionFailed {
		fact = TraceEvent(l, v.Member, &v.Trace)
	}
	return locale.Format(violations[v.Kind][l],
		"member", Member(v.Member), "peer", Member(v.Peer), "first", Member(raft.ID(v.Conflict)),
		"client", n.Client(l, v.Client),
		"term", number(uint64(v.Term)), "index", number(uint64(v.Index)), "rev", strconv.FormatInt(v.Rev, 10),
		"other", number(v.Conflict), "n", strconv.Itoa(v.N), "of", strconv.Itoa(v.Total), "text", v.Text, "fact", fact,
		"said", parenthesized(l, v.Text), "down", DownReason(l, v.Text),
	)
}

// ViolationWithInvariant is like Violation, but also states the invariant.
func ViolationWithInvariant(l Lang, v *invariant.Violation) string {
	return Violation(l, v) + Text("violation-more.which")[l] + Invariant(l, v.Name)
}

// downReasons covers the reasons for being down that are not errors.
var downReasons = map[string]String{
	state.DownCrashed:   Text("down.killed"),
	state.DownStopped:   Text("down.stopped"),
	state.DownPowerOff:  Text("down.power-cut"),
	state.DownRestoring: Text("down.restoring"),
}

// DownReason localizes state.MemberView.Down. An error message is returned unchanged.
func DownReason(l Lang, why string) string {
	if text, ok := downReasons[why]; ok {
		return text[l]
	}
	return why
}

var invariants = Texts("invariant.*")

// Invariant states the invariant with the given name in one sentence.
func Invariant(l Lang, name string) string { return invariants[name][l] }
