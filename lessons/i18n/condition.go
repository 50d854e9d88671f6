package i18n

import (
	"strconv"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Condition is something that must be so, and whether it is.
type Condition struct {
	Text  string
	Holds bool
}

// conditionWords is how a condition is told where it holds, and where it does not; one sentence may serve for both.
type conditionWords struct{ holds, fails String }

// conditionWordsOf are the conditions of an enumeration.
func conditionWordsOf[K enum](pattern string, values K) []conditionWords {
	holds, fails := Each(pattern, values), Each(pattern+".not", values)
	all := make([]conditionWords, values)
	for i := range all {
		all[i] = conditionWords{holds[i], fails[i]}
	}
	return all
}

func (g *conditionWords) words(l Lang, holds bool) string {
	if holds || g.fails[l] == "" {
		return g.holds[l]
	}
	return g.fails[l]
}

// conditionTexts are the conditions of Raft.
var conditionTexts = conditionWordsOf("condition.*", raft.Conditions)

// Conditions says which conditions must hold, and which of them do.
func Conditions(l Lang, list []raft.Conjunct) []Condition {
	out := make([]Condition, len(list))
	for i, c := range list {
		if c.If == raft.IfTimeout {
			c.N = c.Of - c.N // what is left says more than what is over
		}
		out[i] = Condition{Holds: c.Holds, Text: locale.Format(conditionTexts[c.If].words(l, c.Holds),
			"peer", Member(c.Peer), "term", strconv.FormatUint(uint64(c.Term), 10),
			"index", strconv.FormatUint(uint64(c.Index), 10), "old", strconv.FormatUint(c.Old, 10),
			"n", strconv.Itoa(c.N), "need", strconv.Itoa(c.Need),
		)}
	}
	return out
}

// lockGrounds are the conditions of a lock or an election.
var lockGrounds = conditionWordsOf("lock-condition.*", state.NumLockConditions)

// LockConditions says what must be so for a client to have a lock or to lead an election.
func LockConditions(l Lang, list []state.LockCheck) []Condition {
	out := make([]Condition, len(list))
	for i := range list {
		c := &list[i]
		out[i] = Condition{Holds: c.Holds, Text: locale.Format(lockGrounds[c.Condition].words(l, c.Holds),
			"client", Client(l, c.Client), "left", strconv.FormatInt(c.Remaining, 10), "ttl", strconv.FormatInt(c.TTL, 10),
			"key", c.Key, "token", strconv.FormatInt(c.Token, 10), "paused", pausedClient(l, c), "owner", owner(l, c),
		)}
	}
	return out
}

func pausedClient(l Lang, c *state.LockCheck) string {
	if !c.Paused {
		return ""
	}
	return Text("lock-client.and")[l] + Client(l, c.Client) + Text("lock-client.frozen")[l]
}

// owner names the client that has the lock's key, and how long it may still have it.
func owner(l Lang, c *state.LockCheck) string {
	if c.Client == 0 {
		return ""
	}
	text := Text("lock-client.has-it").With(l, "client", Client(l, c.Client))
	if c.TTL > 0 {
		text += Text("lock-client.left").With(l, "left", c.Remaining, "ttl", c.TTL)
	}
	return text + pausedClient(l, c)
}
