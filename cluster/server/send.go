package server

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// send gives messages to the host, a snapshot with the database. Promises have waited for the disk, and this event
// sends them. The others were sent by the event in which Raft made them, however long the member was busy since.
func (m *Server) send(msgs []raft.Message, promises bool, e *event.Event) {
	for i := range msgs {
		msg := &transport.Message{Message: msgs[i], SenderIncarnation: m.inc, SentBy: msgs[i].Origin.Event}
		if promises {
			msg.SentBy = e.ID
		}
		if msg.Type == raft.MsgSnap {
			if err := m.attach(msg); err != nil {
				m.node.ReportSnapshot(msg.To, false)
				continue
			}
		}
		msg.Routine = m.folds(msg, e)
		m.host.Send(msg, e)
	}
}

// folds says whether a heartbeat or its answer is one too many to be shown: the first two of a leadership are.
func (m *Server) folds(msg *transport.Message, e *event.Event) bool {
	switch msg.Type {
	case raft.MsgHeartbeat:
		if len(e.Sent) == 0 {
			m.beats++
		}
		return m.beats > 2 && msg.Context == 0
	case raft.MsgHeartbeatResp:
		return e.Msg != nil && e.Msg.Routine
	}
	return false
}
