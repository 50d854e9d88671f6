// Package network models the links between members: their latency, and whether they are cut, held, delayed or lossy.
//
// It does not store messages, which are kept in the cluster's event queue. Random numbers come from clock.Rand, with
// one counter per link. As on etcd's streams, messages on a link are delivered in order, except for snapshots, which
// use separate connections. Start reading at Network.Route and Network.Stream.
package network

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Network holds the state of the directed links between all members.
type Network struct {
	seed     uint64
	min, max clock.Time
	n        int
	links    []transport.Link
	sent     []uint64     // number of messages sent on each link, used as its PRNG counter
	last     []clock.Time // arrival time of the latest message on each link
	healed   []clock.Time // time at which each link was last healed
	view     *transport.Links
}

// New returns a fully connected network of n members, with latencies between min and max.
func New(seed uint64, n int, min, max clock.Time) *Network {
	return &Network{
		seed: seed, min: min, max: max, n: n,
		links: make([]transport.Link, n*n), sent: make([]uint64, n*n), last: make([]clock.Time, n*n),
		healed: make([]clock.Time, n*n),
	}
}

// Resize changes the number of members to n. New links are connected.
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
		copy(next.healed[from*n:], x.healed[from*x.n:][:both])
	}
	*x = *next
}

// Reseed replaces the seed from which future latencies and losses are drawn.
func (x *Network) Reseed(seed uint64) { x.seed = seed }

// Clone returns an independent copy.
func (x *Network) Clone() *Network {
	c := *x
	c.links, c.sent = slices.Clone(x.links), slices.Clone(x.sent)
	c.last, c.healed = slices.Clone(x.last), slices.Clone(x.healed)
	return &c
}

// Route returns the arrival time of a message of type t sent at time now, and whether it is delivered, held or dropped.
func (x *Network) Route(from, to raft.ID, t raft.MessageType, now clock.Time) (clock.Time, transport.Delivery) {
	i := x.index(from, to)
	at := x.latency(from, to, i, now)
	if at <= x.last[i] {
		at = x.last[i] + clock.Microsecond
	}
	x.last[i] = at
	return at, x.delivery(from, to, i, t)
}

// Stream is like Route for a message sent on its own connection, as etcd sends snapshots. The transfer time is added to
// the latency, and the message is not ordered relative to others on the link.
func (x *Network) Stream(
	from, to raft.ID, t raft.MessageType, now, transferTime clock.Time,
) (clock.Time, transport.Delivery) {
	i := x.index(from, to)
	return x.latency(from, to, i, now) + transferTime, x.delivery(from, to, i, t)
}

// latency returns a random arrival time for a message sent at time now.
func (x *Network) latency(from, to raft.ID, i int, now clock.Time) clock.Time {
	x.sent[i]++
	random := clock.Rand(x.seed, clock.ForLatency, uint64(from), uint64(to), x.sent[i])
	return now + x.links[i].Delay + clock.Time(clock.InRange(random, int64(x.min), int64(x.max)))
}

// delivery decides whether the link delivers, holds or drops a message.
func (x *Network) delivery(from, to raft.ID, i int, t raft.MessageType) transport.Delivery {
	l := x.links[i]
	switch {
	case l.Cut:
		return transport.DroppedByCut
	case l.Loss > 0 && x.drops(from, to, i, l.Loss):
		return transport.DroppedByLoss
	case l.Holds(t):
		return transport.Held
	}
	return transport.Delivered
}

func (x *Network) drops(from, to raft.ID, i, percent int) bool {
	random := clock.Rand(x.seed, clock.ForLoss, uint64(from), uint64(to), x.sent[i])
	return clock.InRange(random, 1, 100) <= int64(percent)
}

// Link returns the link from one member to another.
func (x *Network) Link(from, to raft.ID) transport.Link { return x.links[x.index(from, to)] }

// ConnectedSince returns the time at which a link was last healed, or 0 if it never was.
func (x *Network) ConnectedSince(from, to raft.ID) clock.Time { return x.healed[x.index(from, to)] }

// Set replaces the link from one member to another at time now.
func (x *Network) Set(from, to raft.ID, l transport.Link, now clock.Time) {
	i := x.index(from, to)
	if x.links[i].Cut && !l.Cut {
		x.healed[i] = now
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

// HashInto passes the state of every link to mix.
func (x *Network) HashInto(mix func(uint64)) {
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
		if x.healed[i] != 0 {
			mix(uint64(x.healed[i]))
		}
	}
}

func (x *Network) index(from, to raft.ID) int { return int(from-1)*x.n + int(to-1) }
