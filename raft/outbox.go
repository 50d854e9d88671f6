package raft

// outbox is a queue of outgoing messages. Elements are never overwritten once taken, so the driver may retain them.
// When the array is full, the queued messages are moved to a new one.
type outbox struct {
	array []Message
	out   int // number of messages at the start of array that take has already returned
	last  int // number of messages returned by the last take
}

// minOutboxCap is the minimum capacity of a new array. A larger value means fewer allocations.
const minOutboxCap = 32

func (o *outbox) empty() bool { return o.out == len(o.array) }

func (o *outbox) add(m *Message) {
	if len(o.array) == cap(o.array) {
		queued := o.array[o.out:]
		capacity := max(minOutboxCap, 2*len(queued), o.last)
		o.array, o.out = append(make([]Message, 0, capacity), queued...), 0
	}
	o.array = append(o.array, *m)
}

// take removes and returns the queued messages.
func (o *outbox) take() []Message {
	if o.empty() {
		return nil
	}
	taken := o.array[o.out:len(o.array):len(o.array)]
	o.out, o.last = len(o.array), len(taken)
	return taken
}

// setOrigin sets the origin of the messages queued since the last call.
func (o *outbox) setOrigin(by Origin) {
	for i := len(o.array) - 1; i >= o.out && o.array[i].Origin == (Origin{}); i-- {
		o.array[i].Origin = by
	}
}

// clone copies the queued messages only.
func (o *outbox) clone() (c outbox) {
	c.array = append(c.array, o.array[o.out:]...)
	return c
}

// send queues a message for Ready.Msgs.
func (n *Node) send(m *Message) {
	n.stamp(m)
	n.msgs.add(m)
}

// sendAfterSync queues a message that may be sent only once the node's current state is durable.
func (n *Node) sendAfterSync(m *Message) {
	if m.Type == MsgAppResp && n.cfg.Rules.AckBeforeSync || m.Type == MsgVoteResp && n.cfg.Rules.VoteBeforeSync {
		n.send(m)
		return
	}
	n.stamp(m)
	n.afterSync.add(m)
}

// SetOrigin sets the origin of the messages created since the last call. A driver that processes one Ready at a time
// needs this, because it may collect those messages during a later event.
func (n *Node) SetOrigin(by Origin) {
	n.msgs.setOrigin(by)
	n.afterSync.setOrigin(by)
}

// stamp sets the sender and the term of m if they are unset, and clears its origin.
func (n *Node) stamp(m *Message) {
	m.Origin = Origin{}
	if m.From == None {
		m.From = n.cfg.ID
	}
	if m.Term == 0 && m.Type != MsgProp && m.Type != MsgReadIndex {
		m.Term = n.term
	}
}
