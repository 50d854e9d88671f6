package server

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

func TestTransportInboxIsFIFO(t *testing.T) {
	f, tr := newFixture(t, config.Config{}), &raftTransport{}
	tr.inject(f.env, nil)
	tr.enqueue(&transport.Message{ID: 1}, &event.Event{ID: 10})
	tr.enqueue(&transport.Message{ID: 2}, &event.Event{ID: 20})
	for _, want := range []uint64{1, 2} {
		f.takeTask(event.Handle)
		in, _ := tr.dequeue()
		equal(t, "message and cause", []uint64{in.msg.ID, in.cause}, []uint64{want, 10 * want})
	}
	equal(t, "hasMessages", tr.hasMessages(), false)
}

func TestTransportMarksLaterHeartbeatsAsRoutine(t *testing.T) {
	f, tr := newFixture(t, config.Config{}), &raftTransport{}
	tr.inject(f.env, nil)
	routine := func(readContext uint64) bool {
		must(t, tr.send(&raft.Message{Type: raft.MsgHeartbeat, Context: readContext}, 0, newEvent()))
		return f.host.sent[len(f.host.sent)-1].Routine
	}
	equal(t, "first three rounds", []bool{routine(0), routine(0), routine(0)}, []bool{false, false, true})
	equal(t, "heartbeat for a ReadIndex", routine(7), false)
	tr.becameLeader()
	equal(t, "after an election", routine(0), false)
}
