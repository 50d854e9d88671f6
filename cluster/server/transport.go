package server

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// raftTransport connects the Raft node to its peers. It queues incoming messages and passes outgoing ones to the Host.
type raftTransport struct {
	*env
	snapshots snapshotSource

	inbox      []inboundMessage
	heartbeats int // rounds of heartbeats sent since the member was last elected
}

// snapshotSource provides the contents of outgoing snapshot messages.
type snapshotSource interface {
	// mergeSnapshot attaches the database to a MsgSnap.
	mergeSnapshot(msg *transport.Message) error
}

// inboundMessage is a message that has been received but not yet stepped.
type inboundMessage struct {
	msg   *transport.Message
	cause uint64 // the event that delivered it
}

// shownHeartbeats is the number of heartbeat rounds after an election that the UI shows individually. Later rounds are
// collapsed.
const shownHeartbeats = 2

func (t *raftTransport) inject(v *env, snapshots snapshotSource) { t.env, t.snapshots = v, snapshots }

func (t *raftTransport) unshare() { t.inbox = slices.Clone(t.inbox) }

// enqueue appends msg to the inbox and schedules its processing.
func (t *raftTransport) enqueue(msg *transport.Message, e *event.Event) {
	t.inbox = append(t.inbox, inboundMessage{msg, e.ID})
	t.after(t.config.Timing.Handle, event.Task{Kind: event.Handle, Cause: e.ID})
}

// dequeue removes and returns the oldest message in the inbox.
func (t *raftTransport) dequeue() (in inboundMessage, ok bool) {
	if len(t.inbox) == 0 {
		return in, false
	}
	in, t.inbox = t.inbox[0], t.inbox[1:]
	return in, true
}

// hasMessages reports whether the inbox is not empty.
func (t *raftTransport) hasMessages() bool { return len(t.inbox) > 0 }

// send passes m to the Host and attributes it to the event cause. It fails only if m is a snapshot and the database
// cannot be read.
func (t *raftTransport) send(m *raft.Message, cause uint64, e *event.Event) error {
	msg := &transport.Message{Message: *m, SenderIncarnation: t.incarnation, SendEvent: cause}
	switch msg.Type {
	case raft.MsgSnap:
		if err := t.snapshots.mergeSnapshot(msg); err != nil {
			return err
		}
	case raft.MsgHeartbeat:
		if len(e.Sent) == 0 { // the first message of this round
			t.heartbeats++
		}
		msg.Routine = t.heartbeats > shownHeartbeats && msg.Context == 0
	case raft.MsgHeartbeatResp:
		msg.Routine = e.Msg != nil && e.Msg.Routine
	}
	t.host.Send(msg, e)
	return nil
}

// becameLeader restarts the count of heartbeats.
func (t *raftTransport) becameLeader() { t.heartbeats = 0 }
