package lessons

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/event"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Who plays on behind a demo goes on with its example: clients with names book one seat.

// Seat is the key that they write.
const Seat = "seat"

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

// NextBooking is the line with which the next guest books the seat, through a member or through one of its choice.
func NextBooking(names i18n.Names, v *event.View, via raft.ID) string {
	last := 0
	if o := v.WriteNamed(Seat); o != nil {
		last = o.Client()
	}
	c := idleAfter(v, last)
	return asks("put "+Seat+" "+shellwords.Quote(strings.ToLower(names[c-1])), via, c)
}

// NextRead is the line with which a client reads the key that was written last, or the seat.
func NextRead(v *event.View, via raft.ID) string {
	key := Seat
	if o := v.WriteNamed(""); o != nil && len(o.Key()) > 0 {
		key = string(o.Key())
	}
	return asks("get "+shellwords.Quote(key), via, idleAfter(v, 0))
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
func idleAfter(v *event.View, last int) int {
	for i := range guests {
		c := (last+i)%len(guests) + 1
		waits := slices.ContainsFunc(v.Ops, func(o *event.Op) bool { return o.Client() == c && o.State == event.OpPending })
		if !waits && !slices.ContainsFunc(v.Clients, func(x *event.ClientView) bool { return x.ID == c && x.Paused }) {
			return c
		}
	}
	return 1
}
