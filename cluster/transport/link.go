package transport

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Link is one direction between two members.
type Link struct {
	Cut   bool
	Hold  bool               // what is sent waits until it is released
	Types []raft.MessageType // what Hold holds; empty: everything
	Delay clock.Time         // extra latency
	Loss  int                // percent of messages lost
}

// Holds says whether a message of type t has to wait.
func (l Link) Holds(t raft.MessageType) bool {
	return l.Hold && (len(l.Types) == 0 || slices.Contains(l.Types, t))
}

// LinkSelector names links: from From to To, and back unless OneWay. None is any member.
type LinkSelector struct {
	From, To raft.ID
	OneWay   bool
}

// Covers says whether the link from one member to another is among them.
func (b *LinkSelector) Covers(from, to raft.ID) bool {
	match := func(x, y raft.ID) bool {
		return (b.From == raft.None || b.From == x) && (b.To == raft.None || b.To == y)
	}
	return match(from, to) || !b.OneWay && match(to, from)
}

// Links is the state of all directed links at one moment; it is immutable.
type Links struct {
	n     int
	links []Link
}

// NewLinks returns n members' links from a list of n*n, row by row from sender to receiver.
func NewLinks(n int, links []Link) *Links { return &Links{n: n, links: links} }

// At returns the link from one member to another.
func (l *Links) At(from, to raft.ID) Link { return l.links[int(from-1)*l.n+int(to-1)] }

// AnyCut says whether any link is cut.
func (l *Links) AnyCut() bool {
	return slices.ContainsFunc(l.links, func(l Link) bool { return l.Cut })
}

// Healthy says whether all links carry everything at once.
func (l *Links) Healthy() bool {
	return !slices.ContainsFunc(l.links, func(l Link) bool { return l.Cut || l.Hold || l.Delay > 0 || l.Loss > 0 })
}

// Size is how many members the links join.
func (l *Links) Size() int { return l.n }

// Delivery is what the link does to a message.
type Delivery uint8

// The fates of a message.
const (
	Delivered           Delivery = iota
	DroppedByCut                 // the link is cut
	DroppedByLoss                // the link loses some messages, and this is one
	DroppedMisaddressed          // the sender has a wrong address of the receiver
	Held                         // the link holds it
)
