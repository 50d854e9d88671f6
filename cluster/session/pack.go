package session

import (
	"math"
	"reflect"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Most events of a long run are idle ticks and heartbeats with few non-zero fields. A packed chunk stores only the
// non-zero fields, which reduces the history of an idle cluster to about an eighth of its size.

// packed is a full chunk of events in compressed form. The fields common to all events are stored in brief, one element
// per event. An event's remaining fields are stored in one of the other slices, in event order; the event's form says
// which slice.
type packed struct {
	first    uint64 // ID of the first event
	brief    [chunkEvents]brief
	messages []*transport.Message
	works    []work
	whole    []event.Event
}

// brief holds the fields that every event has. For an event stored in full, only at and form are used.
type brief struct {
	at          clock.Time
	causes      [2]uint32
	incarnation uint32
	roles       event.Roles
	member      uint8
	kind        event.Kind
	level       event.Level
	form        form
}

// form specifies which fields a packed event stores in addition to the common fields in type brief.
type form uint8

const (
	nothing form = iota
	message      // Msg
	working      // Op, Msg, Sent, Trace, Payload
	other        // anything else, and all milestones; stored in full
)

// work holds the fields of an event in which a member handles a message, a tick, or disk or store activity.
type work struct {
	op      api.OpID
	msg     *transport.Message
	sent    []*transport.Message
	trace   []raft.TraceEvent
	payload event.Payload
}

func newPacked(c *chunk) *packed {
	p := &packed{first: c[0].ID}
	for i := range c {
		e := &c[i]
		b := &p.brief[i]
		b.at, b.form = e.At, formOf(e)
		switch b.form {
		case other:
			p.whole = append(p.whole, *e)
			continue
		case message:
			p.messages = append(p.messages, e.Msg)
		case working:
			p.works = append(p.works, work{e.Op, e.Msg, e.Sent, e.Trace, e.Payload})
		}
		b.causes = [2]uint32{uint32(e.Causes[0]), uint32(e.Causes[1])}
		b.roles = e.Roles
		b.incarnation, b.member, b.kind, b.level = e.Incarnation, uint8(e.Member), e.Kind, e.Level
	}
	return p
}

// formOf returns the smallest form that holds all non-zero fields of e.
func formOf(e *event.Event) form {
	if e.Member > math.MaxUint8 || max(e.Causes[0], e.Causes[1]) > math.MaxUint32 {
		return other
	}
	rest := *e
	rest.ID, rest.At, rest.Kind, rest.Level, rest.Member, rest.Incarnation = 0, 0, 0, 0, 0, 0
	rest.Roles = 0
	rest.Causes, rest.Op, rest.Msg, rest.Sent, rest.Trace, rest.Payload = [2]uint64{}, 0, nil, nil, nil, nil
	switch {
	case !reflect.ValueOf(&rest).Elem().IsZero():
		return other
	case e.Op != 0 || e.Sent != nil || e.Trace != nil || e.Payload != nil:
		return working
	case e.Msg != nil:
		return message
	}
	return nothing
}

func (p *packed) unpack() *chunk {
	c := new(chunk)
	messages, works, whole := p.messages, p.works, p.whole
	for i := range c {
		e, b := &c[i], &p.brief[i]
		if b.form == other {
			*e, whole = whole[0], whole[1:]
			continue
		}
		e.ID, e.At, e.Kind, e.Level = p.first+uint64(i), b.at, b.kind, b.level
		e.Member, e.Incarnation, e.Roles = raft.ID(b.member), b.incarnation, b.roles
		e.Causes = [2]uint64{uint64(b.causes[0]), uint64(b.causes[1])}
		switch b.form {
		case message:
			e.Msg, messages = messages[0], messages[1:]
		case working:
			w := &works[0]
			e.Op, e.Msg, e.Sent, e.Trace, e.Payload, works = w.op, w.msg, w.sent, w.trace, w.payload, works[1:]
		}
	}
	return c
}
