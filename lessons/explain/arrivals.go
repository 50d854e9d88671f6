package explain

import (
	"math/bits"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// copyOrder is in which order a leader heard that members store an entry.
type copyOrder struct {
	leader raft.ID
	term   raft.Term
	index  raft.Index
	yes    uint32       // the members that had said so, a bit each
	last   *event.Event // when that was worked out
	ids    []raft.ID
}

// arrivals are all members of a leader's, first those that store an entry, in the order in which it heard of that.
func (r *Reader) arrivals(s *Instant, leader *state.MemberView, i raft.Index) []raft.ID {
	yes := uint32(0)
	for k := range leader.Raft.Progress {
		if leader.Raft.Progress[k].Match >= i {
			yes |= 1 << leader.Raft.Progress[k].ID
		}
	}
	o := &r.order
	same := o.leader == leader.ID && o.term == leader.Raft.Term && o.index == i && o.yes == yes
	if !same || o.last == nil || r.last == nil || o.last.ID > s.Pos || s.Event(o.last.ID) != o.last {
		*o = copyOrder{leader.ID, leader.Raft.Term, i, yes, r.last, o.ids[:0]}
		r.heard(s)
		if yes>>leader.ID&1 == 1 {
			o.add(leader.ID) // it had the entry before it led
		}
		slices.Reverse(o.ids)
		for k := range leader.Raft.Progress {
			o.add(leader.Raft.Progress[k].ID)
		}
	}
	return o.ids
}

// heard looks back for the moments at which the leader heard of copies, until it has them all or the leader's term
// begins.
func (r *Reader) heard(s *Instant) {
	o, most := &r.order, bits.OnesCount32(r.order.yes)
	for id := s.Pos; r.last != nil && id > 0 && len(o.ids) < most; id-- {
		e := s.Event(id)
		if e == nil {
			return
		}
		for k := len(e.Trace) - 1; k >= 0 && e.Member == o.leader; k-- {
			switch f := &e.Trace[k]; {
			case f.Kind == raft.TraceMatch && raft.Index(f.Old) < o.index && f.Index >= o.index:
				o.add(f.Peer)
			case f.Kind == raft.TraceElected:
				return
			}
		}
	}
}

func (o *copyOrder) add(id raft.ID) {
	if !slices.Contains(o.ids, id) {
		o.ids = append(o.ids, id)
	}
}
