package explain

import (
	"math/bits"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// ackOrder caches the order in which members acknowledged an entry to a leader.
type ackOrder struct {
	leader raft.ID
	term   raft.Term
	index  raft.Index
	yes    uint32       // bit set of the members that had acknowledged
	last   *event.Event // latest event when ids was computed
	ids    []raft.ID
}

// arrivals returns all members that the leader tracks. Those that have acknowledged entry i come first, in the order of
// their acknowledgments.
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
		*o = ackOrder{leader.ID, leader.Raft.Term, i, yes, r.last, o.ids[:0]}
		r.collectAcks(s)
		if yes>>leader.ID&1 == 1 {
			o.add(leader.ID) // the leader already had the entry when it was elected
		}
		slices.Reverse(o.ids)
		for k := range leader.Raft.Progress {
			o.add(leader.Raft.Progress[k].ID)
		}
	}
	return o.ids
}

// collectAcks scans the history backwards for acknowledgments, until it has found all of them or reaches the leader's
// election.
func (r *Reader) collectAcks(s *Instant) {
	o, most := &r.order, bits.OnesCount32(r.order.yes)
	for id := s.Pos; r.last != nil && id > 0 && len(o.ids) < most; id-- {
		e := s.Event(id)
		if e == nil {
			return
		}
		for k := len(e.Trace) - 1; k >= 0 && e.Member == o.leader; k-- {
			switch f := &e.Trace[k]; {
			case f.Kind == raft.TraceMatch && raft.Index(f.Aux) < o.index && f.Index >= o.index:
				o.add(f.Peer)
			case f.Kind == raft.TraceElected:
				return
			}
		}
	}
}

func (o *ackOrder) add(id raft.ID) {
	if !slices.Contains(o.ids, id) {
		o.ids = append(o.ids, id)
	}
}
