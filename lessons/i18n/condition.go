package i18n

import (
	"strconv"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Condition is a localized precondition, and whether it holds.
type Condition struct {
	Text  string
	Holds bool
}

// conditionText has the two texts of a condition: one for when it holds and one for when it fails. If the second is
// empty, the first is used in both cases.
type conditionText struct{ holds, fails String }

// loadConditions returns the texts of all conditions of an enumeration.
func loadConditions[K enum](pattern string, values K) []conditionText {
	holds, fails := EnumTexts(pattern, values), EnumTexts(pattern+".not", values)
	all := make([]conditionText, values)
	for i := range all {
		all[i] = conditionText{holds[i], fails[i]}
	}
	return all
}

func (g *conditionText) in(l Lang, holds bool) string {
	if holds || g.fails[l] == "" {
		return g.holds[l]
	}
	return g.fails[l]
}

var raftConditions = loadConditions("condition.*", raft.NumConditions)

// Conditions localizes the preconditions of a step of Raft.
func Conditions(l Lang, list []raft.ConditionCheck) []Condition {
	out := make([]Condition, len(list))
	for i, c := range list {
		if c.Condition == raft.IfTimeout {
			c.N = c.Total - c.N // the remaining ticks are more useful than the elapsed ones
		}
		out[i] = Condition{Holds: c.Holds, Text: locale.Format(raftConditions[c.Condition].in(l, c.Holds),
			"peer", Member(c.Peer), "term", strconv.FormatUint(uint64(c.Term), 10),
			"index", strconv.FormatUint(uint64(c.Index), 10), "old", strconv.FormatUint(c.Local, 10),
			"n", strconv.Itoa(c.N), "need", strconv.Itoa(c.Quorum),
		)}
	}
	return out
}

var lockConditions = loadConditions("lock-condition.*", state.NumLockConditions)

// LockConditions localizes the conditions under which a client holds a lock or leads an election.
func LockConditions(l Lang, list []state.LockCheck) []Condition {
	out := make([]Condition, len(list))
	for i := range list {
		c := &list[i]
		out[i] = Condition{Holds: c.Holds, Text: locale.Format(lockConditions[c.Condition].in(l, c.Holds),
			"client", Client(l, c.Client), "left", strconv.FormatInt(c.Remaining, 10), "ttl", strconv.FormatInt(c.TTL, 10),
			"key", c.Key, "token", strconv.FormatInt(c.Token, 10), "paused", pausedClient(l, c), "owner", lockHolder(l, c),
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

// lockHolder names the client that holds the lock, and the remaining TTL of its lease.
func lockHolder(l Lang, c *state.LockCheck) string {
	if c.Client == 0 {
		return ""
	}
	text := Text("lock-client.has-it").With(l, "client", Client(l, c.Client))
	if c.TTL > 0 {
		text += Text("lock-client.left").With(l, "left", c.Remaining, "ttl", c.TTL)
	}
	return text + pausedClient(l, c)
}
