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

// Most events of a long run are idle ticks and heartbeats, of which hardly any field says something. A packed chunk
// keeps only what does: the history of a quiet cluster takes an eighth of the memory.

// packed is a full chunk. Each event has its entry in brief; what does not fit there is in the list that its form
// names, in order.
type packed struct {
	first    uint64 // ID of the first event
	brief    [chunkEvents]brief
	messages []*transport.Message
	works    []work
	whole    []event.Event
}

// brief is what every event has; of one that is kept whole, only the time counts.
type brief struct {
	at       clock.Time
	causes   [2]uint32
	inc      uint32
	roles    event.Roles
	member   uint8
	kind     event.Kind
	salience event.Level
	form     form
}

// form says what an event has beside its brief.
type form uint8

const (
	nothing form = iota
	message      // Msg
	working      // Op, Msg, Sent, Facts, What
	other        // anything, and every stop: it is kept whole
)

// work is what a member does with a message, its disk or its store, or on a tick that matters.
type work struct {
	op    api.OpID
	msg   *transport.Message
	sent  []*transport.Message
	facts []raft.TraceEvent
	what  event.Payload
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
		b.inc, b.member, b.kind, b.salience = e.Incarnation, uint8(e.Member), e.Kind, e.Level
	}
	return p
}

// formOf finds the smallest form that holds all of an event. Whatever field it does not know must be zero.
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
		e.ID, e.At, e.Kind, e.Level = p.first+uint64(i), b.at, b.kind, b.salience
		e.Member, e.Incarnation, e.Roles = raft.ID(b.member), b.inc, b.roles
		e.Causes = [2]uint64{uint64(b.causes[0]), uint64(b.causes[1])}
		switch b.form {
		case message:
			e.Msg, messages = messages[0], messages[1:]
		case working:
			w := &works[0]
			e.Op, e.Msg, e.Sent, e.Trace, e.Payload, works = w.op, w.msg, w.sent, w.facts, w.what, works[1:]
		}
	}
	return c
}
