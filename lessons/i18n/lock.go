package i18n

import (
	"strconv"

	"etcdscope/cluster/event"
	"etcdscope/cluster/locale"
)

var lockTransitions = EnumTexts("lock-transition.*", event.NumTransitionKinds)

// electionTransitions replaces lockTransitions for elections, where the text differs.
var electionTransitions = EnumTexts("lock-transition.*.election", event.NumTransitionKinds)

// LockTransition describes a change in the state of a lock or an election, as a clause.
func LockTransition(l Lang, t *event.LockTransition) string {
	return lockTransition(l, t, Client(l, t.Client))
}

// LockTransition describes a change in the state of a lock or an election, as a sentence.
func (n Names) LockTransition(l Lang, t *event.LockTransition) string {
	return lockTransition(l, t, locale.Format("{Client}", "client", n.Client(l, t.Client))) + Text("word.full-stop")[l]
}

func lockTransition(l Lang, t *event.LockTransition, client string) string {
	text, it := lockTransitions[t.Kind], Text("word.lock")
	if t.Election {
		it = Text("word.election")
		if w := electionTransitions[t.Kind]; w != (String{}) {
			text = w
		}
	}
	return locale.Format(text[l],
		"client", client, "it", it[l]+t.Name+l.Pad(), "text", t.Text,
		"token", strconv.FormatInt(t.Token, 10),
	)
}

var contenderStates = Texts("contender.*")

// ContenderState describes the state of a client that contends for a lock or an election, such as "waits".
func ContenderState(l Lang, state string) string { return contenderStates[state][l] }
