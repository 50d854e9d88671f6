package server

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// scheduleTick lets the clock tick next on a multiple of the tick: clocks that run true agree. A tick that was planned
// before is void.
func (m *Server) scheduleTick() {
	at, ok := m.clock.NextTick(m.host.Now(), m.config.Timing.Tick)
	if m.tickAt = 0; ok {
		m.tickAt = at
		m.host.Schedule(at, event.Task{Kind: event.Tick})
	}
}

// tick advances the member's clock. A paused member misses its ticks, and one that saves a Ready all but one.
func (m *Server) tick(w *event.Task, e *event.Event) bool {
	if !w.Late {
		if m.paused || m.tickAt == 0 || m.host.Now() < m.tickAt {
			return false // planned before the clock got another rate, or before a pause
		}
		m.scheduleTick()
		if m.busy() {
			m.late, e.Note.Code = true, event.WaitingForDisk
			return true
		}
	}
	m.late = false
	e.Causes[1] = m.reset
	m.ticked = m.host.Now()
	m.node.Tick()
	m.retryReads()
	m.publish(e)
	m.drain(e)
	m.monitorLeader(e)
	return true
}

// handle works on the first message of the inbox.
func (m *Server) handle(e *event.Event) bool {
	if len(m.inbox) == 0 {
		return false
	}
	first := m.inbox[0]
	m.inbox = m.inbox[1:]
	e.Msg, e.Op, e.Causes[0] = first.Msg, first.Msg.Op, first.By
	if err := m.node.Step(first.Msg.Message); err != nil {
		e.Err = err.Error()
	}
	m.drain(e)
	return true
}

// drain takes every effect out of the node and sends it on its way: messages that may leave leave, records go
// to the disk, committed entries to the apply queue. While the member saves, the rest stays in the node.
func (m *Server) drain(e *event.Event) {
	m.takeFacts(e)
	for {
		m.node.SetOrigin(raft.Origin{Event: e.ID, Op: uint64(e.Op)})
		if m.busy() || m.lastWords != "" {
			break
		}
		m.heed(e)
		rd, ok := m.node.Ready()
		if !ok {
			break
		}
		m.accept(&rd, e)
		m.takeFacts(e)
	}
	m.enter(e)
	m.serveUnled(e)
}

// accept takes one Ready. A leader's messages leave now, while its disk works (thesis §10.2.1); promises wait. Those of
// any other role leave when the Ready is durable, as in etcd: a vote request promises the log that it speaks of, and a
// candidate that forgets its term could use its votes twice.
func (m *Server) accept(rd *raft.Ready, e *event.Event) {
	if rd.MustSync && m.node.View().Role != raft.Leader {
		now, later := promises(rd.Msgs)
		rd.Msgs, rd.AfterSync = now, append(later, rd.AfterSync...)
	}
	m.send(rd.Msgs, false, e)
	m.ready = pending{
		seq: rd.Seq, snapshot: rd.Snapshot, hard: rd.HardState, entries: rd.Entries, afterSync: rd.AfterSync,
		by: e.ID, op: e.Op,
	}
	if m.ready.records() {
		m.after(0, event.Task{Kind: event.WALWrite, Op: e.Op, Cause: e.ID})
	} else {
		m.finish(e)
	}
	if len(rd.Committed) > 0 {
		m.committed = append(m.committed, rd.Committed...)
		if slices.ContainsFunc(rd.Committed, changesConf) {
			m.confAfter = rd.Seq
		}
		m.knownBy = e.ID
		m.answerEarly(rd.Committed, e)
		m.wantApply()
	}
	for _, r := range rd.Reads {
		m.readConfirmed(r, e)
	}
}

// promises splits what Raft lets leave at once. Votes and acknowledgements are among it only if the rule to wait for
// the disk is off: these leave now.
func promises(msgs []raft.Message) (now, later []raft.Message) {
	for i := range msgs {
		switch msgs[i].Type {
		case raft.MsgAppResp, raft.MsgVoteResp, raft.MsgPreVoteResp:
			now = append(now, msgs[i])
		default:
			later = append(later, msgs[i])
		}
	}
	return now, later
}

// takeFacts reports to the host what the node did, and reacts to some of it.
func (m *Server) takeFacts(e *event.Event) {
	facts := m.node.TakeTrace()
	if len(facts) == 0 {
		return
	}
	for i := range facts {
		switch facts[i].Kind {
		case raft.TraceTimerReset:
			m.reset = e.ID
		case raft.TraceViolation:
			m.losesLog(&facts[i])
		case raft.TraceElected:
			m.beats = 0
		}
	}
	m.host.Trace(facts, m.node.TakeDropped(), e)
}
