// Package network is the links between members: which are cut, held, slow or lossy, and how long a message takes.
//
// It never holds a message itself (the cluster's queue does) and draws only keyed chance, one counter per link.
// Messages on one link stay in order, as on etcd's streams, but for databases, which have connections of their own.
// Start reading at Network.Route and Network.Stream.
package network

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Network is the links with their counters.
type Network struct {
	seed     uint64
	min, max clock.Time
	n        int
	links    []transport.Link
	sent     []uint64     // messages ever sent per link: the counter of its chance
	last     []clock.Time // when the newest message of the link arrives
	whole    []clock.Time // since when the link is whole again after a cut
	view     *transport.Links
}

// New returns n members' links, all whole, with latencies between min and max.
func New(seed uint64, n int, min, max clock.Time) *Network {
	return &Network{
		seed: seed, min: min, max: max, n: n,
		links: make([]transport.Link, n*n), sent: make([]uint64, n*n), last: make([]clock.Time, n*n),
		whole: make([]clock.Time, n*n),
	}
}

// Resize makes room for n members, no more and no less; new links are whole.
func (x *Network) Resize(n int) {
	if n == x.n {
		return
	}
	next := New(x.seed, n, x.min, x.max)
	both := min(n, x.n)
	for from := range both {
		copy(next.links[from*n:], x.links[from*x.n:][:both])
		copy(next.sent[from*n:], x.sent[from*x.n:][:both])
		copy(next.last[from*n:], x.last[from*x.n:][:both])
		copy(next.whole[from*n:], x.whole[from*x.n:][:both])
	}
	*x = *next
}

// Clone returns an independent copy.
func (x *Network) Clone() *Network {
	c := *x
	c.links, c.sent = slices.Clone(x.links), slices.Clone(x.sent)
	c.last, c.whole = slices.Clone(x.last), slices.Clone(x.whole)
	return &c
}

// Route decides when a message of type t that is sent now arrives, and what becomes of it.
func (x *Network) Route(from, to raft.ID, t raft.MessageType, now clock.Time) (clock.Time, transport.Delivery) {
	i := x.index(from, to)
	at := x.latency(from, to, i, now)
	if at <= x.last[i] {
		at = x.last[i] + clock.Microsecond
	}
	x.last[i] = at
	return at, x.fate(from, to, i, t)
}

// Stream is Route for a message with a connection of its own, which takes time for what it carries: it overtakes
// nothing and holds nothing up (etcd sends snapshots so).
func (x *Network) Stream(
	from, to raft.ID, t raft.MessageType, now, takes clock.Time,
) (clock.Time, transport.Delivery) {
	i := x.index(from, to)
	return x.latency(from, to, i, now) + takes, x.fate(from, to, i, t)
}

// latency draws when what is sent now arrives.
func (x *Network) latency(from, to raft.ID, i int, now clock.Time) clock.Time {
	x.sent[i]++
	draw := clock.Rand(x.seed, clock.ForLink, uint64(from), uint64(to), x.sent[i])
	return now + x.links[i].Delay + clock.Time(clock.InRange(draw, int64(x.min), int64(x.max)))
}

// fate is what the link does to a message that is sent now.
func (x *Network) fate(from, to raft.ID, i int, t raft.MessageType) transport.Delivery {
	l := x.links[i]
	switch {
	case l.Cut:
		return transport.DroppedByCut
	case l.Loss > 0 && x.unlucky(from, to, i, l.Loss):
		return transport.DroppedByLoss
	case l.Holds(t):
		return transport.Held
	}
	return transport.Delivered
}

func (x *Network) unlucky(from, to raft.ID, i, percent int) bool {
	draw := clock.Rand(x.seed, clock.ForLoss, uint64(from), uint64(to), x.sent[i])
	return clock.InRange(draw, 1, 100) <= int64(percent)
}

// At returns the link from one member to another.
func (x *Network) At(from, to raft.ID) transport.Link { return x.links[x.index(from, to)] }

// Whole returns since when a link has not been cut.
func (x *Network) Whole(from, to raft.ID) clock.Time { return x.whole[x.index(from, to)] }

// Set changes the link from one member to another now.
func (x *Network) Set(from, to raft.ID, l transport.Link, now clock.Time) {
	i := x.index(from, to)
	if x.links[i].Cut && !l.Cut {
		x.whole[i] = now
	}
	x.links[i] = l
	x.view = nil
}

// View returns the links as an immutable value.
func (x *Network) View() *transport.Links {
	if x.view == nil {
		x.view = transport.NewLinks(x.n, slices.Clone(x.links))
	}
	return x.view
}

// Mix folds the whole state into a fingerprint.
func (x *Network) Mix(mix func(uint64)) {
	for i, l := range x.links {
		flags := uint64(l.Delay)<<16 | uint64(l.Loss)<<2
		if l.Cut {
			flags |= 1
		}
		if l.Hold {
			flags |= 2
		}
		mix(flags)
		mix(x.sent[i])
		mix(uint64(x.last[i]))
		if x.whole[i] != 0 {
			mix(uint64(x.whole[i]))
		}
	}
}

func (x *Network) index(from, to raft.ID) int { return int(from-1)*x.n + int(to-1) }
