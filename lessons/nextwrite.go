package lessons

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// writtenKey is the key that is written if the user names none. It is no letter that does harm when it is pressed as a
// key by mistake.
const writtenKey = "a"

// NextPut is the line with which a client writes the next value through a member, or through one of its choice. Outside
// of lessons, where p is nil, the client is one that does not wait for an answer: for every write there is a client
// that got an answer or not.
func NextPut(p *Player, v *state.View, via raft.ID) string {
	client := 1
	if p == nil {
		client = idleAfter(v, 0)
	}
	return asks(NextValue(p, v), via, client)
}

// NextValue writes the first value of the lesson that no client has written yet. Without one it is one more than the
// largest so far.
func NextValue(p *Player, v *state.View) string {
	if p != nil {
		for _, l := range p.View().Writes {
			if key, value, _ := strings.Cut(l.Text, "="); !wrote(v, key, value) {
				return "put " + key + " " + value
			}
		}
	}
	const most = 1 << 30 // after a larger value it begins again
	n := 0
	for _, o := range v.Ops {
		put := o.KVOp().Put
		if put == nil || string(put.Key) != writtenKey {
			continue
		}
		if v, err := strconv.Atoi(string(put.Value)); err == nil && v < most {
			n = max(n, v)
		}
	}
	return fmt.Sprintf("put %s %d", writtenKey, n+1)
}

func wrote(v *state.View, key, value string) bool {
	return slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		put := o.KVOp().Put
		return put != nil && string(put.Key) == key && string(put.Value) == value
	})
}

// PutsTo is the member that the next write goes to: the one that the user picked, in a lesson the one that its client
// talks to, else the leader of the newest term.
func PutsTo(p *Player, v *state.View, picked raft.ID) raft.ID {
	switch {
	case picked != raft.None:
		return picked
	case p != nil && p.View().Client != raft.None:
		return p.View().Client
	}
	return raft.ID(v.LeaderID())
}
