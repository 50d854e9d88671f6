package raft

// outbox is a queue of messages. A slot of its array is written once and never again, so the driver may keep for
// ever what it was handed. When the array is full, the messages still queued move to a new one.
type outbox struct {
	array []Message
	out   int // array[:out] was handed out
	last  int // how many messages were handed out at once the last time
}

// outboxRoom is the least capacity of a new array; a larger one costs fewer allocations.
const outboxRoom = 32

func (o *outbox) empty() bool { return o.out == len(o.array) }

func (o *outbox) add(m *Message) {
	if len(o.array) == cap(o.array) {
		queued := o.array[o.out:]
		room := max(outboxRoom, 2*len(queued), o.last)
		o.array, o.out = append(make([]Message, 0, room), queued...), 0
	}
	o.array = append(o.array, *m)
}

// take hands out what is queued.
func (o *outbox) take() []Message {
	if o.empty() {
		return nil
	}
	taken := o.array[o.out:len(o.array):len(o.array)]
	o.out, o.last = len(o.array), len(taken)
	return taken
}

// sign sets the origin of the messages that were queued since the last call.
func (o *outbox) sign(by Origin) {
	for i := len(o.array) - 1; i >= o.out && o.array[i].Origin == (Origin{}); i-- {
		o.array[i].Origin = by
	}
}

// clone copies the messages still queued, not those handed out nor the spare capacity.
func (o *outbox) clone() (c outbox) {
	c.array = append(c.array, o.array[o.out:]...)
	return c
}

// send queues a message that may leave at once.
func (n *Node) send(m *Message) {
	n.stamp(m)
	n.msgs.add(m)
}

// promise queues a message that may leave only when everything the node knows is durable.
func (n *Node) promise(m *Message) {
	if m.Type == MsgAppResp && n.cfg.Rules.AckBeforeSync || m.Type == MsgVoteResp && n.cfg.Rules.VoteBeforeSync {
		n.send(m)
		return
	}
	n.stamp(m)
	n.afterSync.add(m)
}

// SetOrigin sets the origin of the messages that were made since the last call. A driver that saves one Ready at a time
// needs that: it takes these messages with a later Ready.
func (n *Node) SetOrigin(by Origin) {
	n.msgs.sign(by)
	n.afterSync.sign(by)
}

// stamp fills in the sender and the term of a message.
func (n *Node) stamp(m *Message) {
	m.Origin = Origin{}
	if m.From == None {
		m.From = n.cfg.ID
	}
	if m.Term == 0 && m.Type != MsgProp && m.Type != MsgReadIndex {
		m.Term = n.term
	}
}
