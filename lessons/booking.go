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

// The demos use an example in which named clients book seats. The functions in this file continue that example when the
// user takes control after a demo. Each booking uses a new key, because overwriting one would look like a seat being
// sold twice.

// seat is the key of the first booking. Later keys are seat2, seat3 and so on.
const seat = "seat"

// IsSeat reports whether a request is for one of the seat keys (seat, seat2, …) that the demos use.
func IsSeat(o *api.Op) bool { return strings.TrimRight(string(o.Key()), "0123456789") == seat }

var guests = []string{"Ana", "Ben", "Carl", "Dora", "Eva", "Finn", "Gus", "Hana", "Ivo"}

// ClientNames returns the given client names, extended with default names for the remaining clients.
func ClientNames(named i18n.Names) i18n.Names {
	all := slices.Clone(named)
	for _, name := range guests {
		if len(all) < len(guests) && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	return all
}

// NextBooking returns the command with which the next client books a seat. If via is raft.None, the client chooses the
// member.
func NextBooking(names i18n.Names, v *state.View, via raft.ID) string {
	last, n := 0, 0
	for _, o := range v.Writes() {
		if IsSeat(o) {
			number, _ := strconv.Atoi(string(o.Key()[len(seat):])) // the first key has no number
			last, n = o.Client(), max(n, 1, min(number, mostSeats))
		}
	}
	key, c := seat, idleAfter(v, last)
	if n > 0 {
		key += strconv.Itoa(n + 1)
	}
	return withClientFlags("put "+key+" "+shellwords.Quote(strings.ToLower(names[c-1])), via, c)
}

const mostSeats = 1 << 30

// NextRead returns the command that reads the most recently written key, using the client that wrote it if that client
// is idle.
func NextRead(v *state.View, via raft.ID) string {
	key, writer := seat, 1
	if o := v.FindWrite(""); o != nil && len(o.Key()) > 0 {
		key, writer = string(o.Key()), o.Client()
	}
	return withClientFlags("get "+shellwords.Quote(key), via, idleAfter(v, writer-1))
}

// HeldLock returns the latest lock that a running client holds and can release, or nil. Locks with waiters are
// preferred. used reports whether there are any lock operations.
func HeldLock(v *state.View) (lock *api.Op, used bool) {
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
		if used = true; o.HoldsLock() && o.Caller.Tag != "" && !isPaused(v, o.Client()) &&
			(lock == nil || wanted(o) || !wanted(lock)) {
			lock = o
		}
	}
	return lock, used
}

func isPaused(v *state.View, client int) bool {
	return slices.ContainsFunc(v.Clients, func(c *state.ClientView) bool { return c.ID == client && c.Paused })
}

func withClientFlags(line string, via raft.ID, client int) string {
	if via != raft.None {
		line += fmt.Sprintf(" --via n%d", via)
	}
	if client > 1 {
		line += fmt.Sprintf(" --by c%d", client)
	}
	return line
}

// idleAfter returns the first client after last that is neither waiting for a response nor paused, or 1 if there is
// none.
func idleAfter(v *state.View, last int) int {
	for i := range guests {
		c := (max(0, last)+i)%len(guests) + 1
		waits := slices.ContainsFunc(v.Ops, func(o *api.Op) bool { return o.Client() == c && o.State == api.OpPending })
		if !waits && !isPaused(v, c) {
			return c
		}
	}
	return 1
}
