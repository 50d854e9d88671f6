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

// writtenKey is the default etcd key for writes. It is a letter that does no harm if the user mistakes it for a
// keyboard shortcut.
const writtenKey = "a"

// NextPut returns the command that writes the next value through the member via, or through any member if via is
// raft.None. Outside lessons, where p is nil, NextPut picks an idle client so that the outcome of each write is shown
// separately.
func NextPut(p *Player, v *state.View, via raft.ID) string {
	client := 1
	if p == nil {
		client = idleAfter(v, 0)
	}
	return withClientFlags(NextValue(p, v), via, client)
}

// NextValue returns a put command for the lesson's first value that has not been written yet. If there is none, it
// writes one more than the largest number written so far.
func NextValue(p *Player, v *state.View) string {
	if p != nil {
		for _, l := range p.View().Writes {
			if key, value, _ := strings.Cut(l.Text, "="); !wrote(v, key, value) {
				return "put " + key + " " + value
			}
		}
	}
	const most = 1 << 30 // larger values are ignored, to avoid overflow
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

// PutTarget returns the member that receives the next write: the one the user picked, else the lesson's default, else
// the leader with the highest term.
func PutTarget(p *Player, v *state.View, picked raft.ID) raft.ID {
	switch {
	case picked != raft.None:
		return picked
	case p != nil && p.View().Client != raft.None:
		return p.View().Client
	}
	return raft.ID(v.LeaderID())
}
