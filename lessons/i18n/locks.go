package i18n

import (
	"strconv"

	"etcdscope/cluster/event"
	"etcdscope/cluster/locale"
)

// turns say what becomes of a lock.
var turns = Each("lock-transition.*", event.NumTransitionKinds)

// electionTurns say it of an election, where that is something else.
var electionTurns = Each("lock-transition.*.election", event.NumTransitionKinds)

// LockTransition says what an event means for a lock or an election, in the middle of a sentence.
func LockTransition(l Lang, t *event.LockTransition) string { return turn(l, t, Client(l, t.Client)) }

// LockTransition says it as a sentence, and calls the client by its name.
func (n Names) LockTransition(l Lang, t *event.LockTransition) string {
	return turn(l, t, locale.Format("{Client}", "client", n.Client(l, t.Client))) + Text("word.full-stop")[l]
}

func turn(l Lang, t *event.LockTransition, client string) string {
	words, it := turns[t.Kind], Text("word.lock")
	if t.Election {
		it = Text("word.election")
		if w := electionTurns[t.Kind]; w != (String{}) {
			words = w
		}
	}
	return locale.Format(words[l],
		"client", client, "it", it[l]+t.Name+l.Pad(), "text", t.Text,
		"token", strconv.FormatInt(t.Token, 10),
	)
}

// claims say what a client does with a lock or an election that it asked for; its name stands before them.
var claims = Texts("contender.*")

// ContenderState is what a client does with a lock or an election, such as "waits".
func ContenderState(l Lang, state string) string { return claims[state][l] }
