package sequence

import (
	"cmp"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// clients is the ID of the lifeline shared by all clients. Member lifelines use the member's ID.
const clients = raft.None

type delivery uint8

const (
	delivered delivery = iota
	inFlight
	lost
)

// arrow is a message drawn from the sender's lifeline to the receiver's lifeline.
type arrow struct {
	to       raft.ID
	delivery delivery
	progress float64      // progress of an in-flight message, from 0 to 1
	loss     *event.Event // event in which the message was lost; nil if a command dropped it
	message  *transport.Message
}

// arrows returns the lifeline at which a row's arrows start, and the arrows. For rows up to the session's current
// position, each arrow shows the message's delivery state at that position. For later rows, each arrow shows the state
// at the end of the history.
func (d *diagram) arrows(in *view.Input, r *row) (raft.ID, []arrow) {
	e := in.Event(r.id)
	switch r.kind {
	case sendRow:
		arrows := make([]arrow, len(r.messages))
		for i, m := range r.messages {
			arrows[i] = d.sent(in, r, m)
		}
		return r.messages[0].From, arrows
	case receiveRow:
		a := arrow{to: e.Msg.To, message: e.Msg}
		if e.Kind == event.Lost {
			a.delivery, a.loss = lost, e
		}
		return e.Msg.From, []arrow{a}
	case requestRow:
		return clients, d.requested(in, e)
	case responseRow:
		if e.Member != raft.None {
			return e.Member, []arrow{{to: clients}}
		}
	case timeoutRow:
		return clients, nil
	}
	return e.Member, nil
}

func (d *diagram) sent(in *view.Input, r *row, m *transport.Message) arrow {
	a, end := arrow{to: m.To, message: m}, d.end(in, m)
	switch {
	case end != nil && (end.ID <= in.Pos || r.id > in.Pos):
		if end.Kind == event.Lost {
			a.delivery, a.loss = lost, end
		}
	case r.id > in.Pos:
		a.delivery = inFlight
	default:
		flights := in.View.InFlight
		i, ok := slices.BinarySearchFunc(flights, m.ID, func(f transport.InFlight, id uint64) int {
			return cmp.Compare(f.ID, id)
		})
		if a.delivery = lost; ok {
			a.delivery = inFlight
		}
		if ok && !flights[i].Held && !in.ReducedMotion {
			a.progress = min(1, float64(in.Now-m.SentAt)/float64(max(1, flights[i].DeliverAt-m.SentAt)))
		}
	}
	return a
}

// requested returns the arrow for a client's request. It returns no arrow if the receiving member is not known yet.
func (d *diagram) requested(in *view.Input, e *event.Event) []arrow {
	if e.Kind == event.ClientRequest {
		return []arrow{{to: e.Member}}
	}
	if arrival := d.arrival(in, e); arrival != nil {
		if e.ID <= in.Pos && in.Pos < arrival.ID {
			return []arrow{{to: arrival.Member, delivery: inFlight}}
		}
		return []arrow{{to: arrival.Member}}
	}
	for _, call := range in.View.ClientMessages {
		if call.Op == e.Op && !call.IsResponse {
			return []arrow{{to: call.Member, delivery: inFlight}}
		}
	}
	return nil
}

// afterFsync reports whether a row's message was sent only after an fsync completed.
func afterFsync(in *view.Input, arrows []arrow) bool {
	if len(arrows) == 0 || arrows[0].message == nil {
		return false
	}
	e := eventAt(in, arrows[0].message.SendEvent)
	return e != nil && e.Kind == event.FsyncDone
}
