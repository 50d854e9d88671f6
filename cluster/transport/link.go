package transport

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Link is the state of one direction of the connection between two members.
type Link struct {
	Cut   bool
	Hold  bool               // whether messages are held until they are released
	Types []raft.MessageType // message types that Hold applies to; empty for all
	Delay clock.Time         // extra latency
	Loss  int                // percentage of messages dropped
}

// Holds reports whether the link holds back messages of type t.
func (l Link) Holds(t raft.MessageType) bool {
	return l.Hold && (len(l.Types) == 0 || slices.Contains(l.Types, t))
}

// LinkSelector selects the link from From to To, and the reverse link unless OneWay is set. raft.None matches any
// member.
type LinkSelector struct {
	From, To raft.ID
	OneWay   bool
}

// Covers reports whether the link from one member to another is selected.
func (b *LinkSelector) Covers(from, to raft.ID) bool {
	match := func(x, y raft.ID) bool {
		return (b.From == raft.None || b.From == x) && (b.To == raft.None || b.To == y)
	}
	return match(from, to) || !b.OneWay && match(to, from)
}

// Links is an immutable copy of the state of all links.
type Links struct {
	n     int
	links []Link
}

// NewLinks returns the links between n members. The slice is an n×n matrix with one row per sender.
func NewLinks(n int, links []Link) *Links { return &Links{n: n, links: links} }

// At returns the link from one member to another.
func (l *Links) At(from, to raft.ID) Link { return l.links[int(from-1)*l.n+int(to-1)] }

// AnyCut reports whether any link is cut.
func (l *Links) AnyCut() bool {
	return slices.ContainsFunc(l.links, func(l Link) bool { return l.Cut })
}

// Healthy reports whether no link is cut, held, delayed or lossy.
func (l *Links) Healthy() bool {
	return !slices.ContainsFunc(l.links, func(l Link) bool { return l.Cut || l.Hold || l.Delay > 0 || l.Loss > 0 })
}

// Size returns the number of members.
func (l *Links) Size() int { return l.n }

// Delivery is the outcome of sending a message over a link.
type Delivery uint8

// The outcomes of sending a message. The values are part of the state hash.
const (
	Delivered           Delivery = iota
	DroppedByCut                 // the link is cut
	DroppedByLoss                // the link is lossy and dropped this message
	DroppedMisaddressed          // the sender has the wrong peer URL for the receiver
	Held                         // the link holds the message until it is released
)
