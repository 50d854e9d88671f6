package lessons

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Who plays on behind a demo goes on with its example: clients with names book seats. Each gets one of its own: a
// booking that replaces another looks to a newcomer like a seat that is sold twice.

// seat is the key of the first one; the next is seat2.
const seat = "seat"

// IsSeat says whether a request is about a seat.
func IsSeat(o *api.Op) bool { return strings.TrimRight(string(o.Key()), "0123456789") == seat }

var guests = []string{"Ana", "Ben", "Carl", "Dora", "Eva", "Finn", "Gus", "Hana", "Ivo"}

// Guests are these names, and one for every other client.
func Guests(named i18n.Names) i18n.Names {
	all := slices.Clone(named)
	for _, name := range guests {
		if len(all) < len(guests) && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	return all
}

// NextBooking is the line with which the next guest books a seat, through a member or through one of its choice.
func NextBooking(names i18n.Names, v *state.View, via raft.ID) string {
	last, n := 0, 0
	for _, o := range v.Writes() {
		if IsSeat(o) {
			number, _ := strconv.Atoi(string(o.Key()[len(seat):])) // the first has none
			last, n = o.Client(), max(n, 1, min(number, mostSeats))
		}
	}
	key, c := seat, idleAfter(v, last)
	if n > 0 {
		key += strconv.Itoa(n + 1)
	}
	return asks("put "+key+" "+shellwords.Quote(strings.ToLower(names[c-1])), via, c)
}

const mostSeats = 1 << 30

// NextRead is the line that reads the key that was written last, by the client that wrote it if that can.
func NextRead(v *state.View, via raft.ID) string {
	key, writer := seat, 1
	if o := v.FindWrite(""); o != nil && len(o.Key()) > 0 {
		key, writer = string(o.Key()), o.Client()
	}
	return asks("get "+shellwords.Quote(key), via, idleAfter(v, writer-1))
}

// Holder is the newest lock that a client has and can give back, or nil; one for which somebody waits comes first.
// used says whether there were locks at all.
func Holder(v *state.View) (lock *api.Op, used bool) {
	all := v.Contenders()
	wanted := func(held *api.Op) bool {
		return slices.ContainsFunc(all, func(o *api.Op) bool {
			return o.LockName() == held.LockName() && o.Contender.State == api.LockWaiting
		})
	}
	for _, o := range all {
		if o.Kind() != opcode.ClientLock {
			continue
		}
		if used = true; o.HoldsLock() && o.Caller.Tag != "" && !frozen(v, o.Client()) && (lock == nil || wanted(o) || !wanted(lock)) {
			lock = o
		}
	}
	return lock, used
}

func frozen(v *state.View, client int) bool {
	return slices.ContainsFunc(v.Clients, func(c *state.ClientView) bool { return c.ID == client && c.Paused })
}

func asks(line string, via raft.ID, client int) string {
	if via != raft.None {
		line += fmt.Sprintf(" --via n%d", via)
	}
	if client > 1 {
		line += fmt.Sprintf(" --by c%d", client)
	}
	return line
}

// idleAfter is the next client behind one that neither waits for something nor is frozen, or else the first.
func idleAfter(v *state.View, last int) int {
	for i := range guests {
		c := (max(0, last)+i)%len(guests) + 1
		waits := slices.ContainsFunc(v.Ops, func(o *api.Op) bool { return o.Client() == c && o.State == api.OpPending })
		if !waits && !frozen(v, c) {
			return c
		}
	}
	return 1
}
