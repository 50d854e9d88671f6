package server

import (
	"fmt"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// raftNode runs the Ready loop: it feeds ticks and messages to Raft, and then sends the messages, persists the entries
// and delivers the committed entries that Raft produces.
//
// Like etcd, it persists one Ready at a time. While a Ready is being persisted, Raft still processes incoming messages,
// but sends none and does not tick. This is why a slow disk can cost a leader its leadership.
type raftNode struct {
	*env
	transport *raftTransport
	storage   *storage
	handler   raftReadyHandler

	node     *raft.Node
	panicMsg string // if not empty, the message with which etcd would panic; the process ends after the current event

	ready      pendingReady
	syncing    bool           // whether an fsync of the WAL is in progress
	syncPoint  disk.SyncPoint // the writes that this fsync covers
	syncDoneAt clock.Time     // when the most recent fsync on behalf of a Ready completes

	lead      raft.ID    // the leader as of the last Ready
	electedAt clock.Time // when this member last became leader

	nextTick    clock.Time // 0 if the clock is stopped
	lastTick    clock.Time
	tickPending bool   // whether a tick came due while a Ready was being persisted
	timerReset  uint64 // the event that last reset the election timer
}

// raftReadyHandler receives the output of the Ready loop.
type raftReadyHandler interface {
	// updateLeadership is called when the leader has changed or is no longer known.
	updateLeadership(previous raft.ID, e *event.Event)
	// entriesCommitted is called with the committed entries of a Ready and its sequence number.
	entriesCommitted(entries []raft.Entry, readySeq uint64, e *event.Event)
	// readIndexConfirmed is called with the result of a ReadIndex request.
	readIndexConfirmed(rs raft.ReadState, e *event.Event)
	// readyProcessed is called at the end of processReady.
	readyProcessed(e *event.Event)
	// entriesPersisted is called when a Ready without a snapshot has become durable.
	entriesPersisted()
	// snapshotPersisted is called when a Ready with a snapshot has become durable. The loop is blocked until the
	// snapshot has been installed and advance is called.
	snapshotPersisted(e *event.Event)
}

// raftInterface is the part of raftNode that is used by the components that make requests to Raft. A request takes
// effect with the next call to processReady.
type raftInterface interface {
	status() raft.View
	leader() raft.ID
	isLeader() bool
	hasLeader() bool
	isActive() bool
	propose(data []byte) error
	proposeConfChange(cc raft.ConfChange) error
	readIndex(requestID uint64)
	processReady(e *event.Event)
}

// activeTicks is the number of ticks that a member can miss before it must assume that it has been suspended.
const activeTicks = 3

func (r *raftNode) inject(v *env, t *raftTransport, s *storage, h raftReadyHandler) {
	r.env, r.transport, r.storage, r.handler = v, t, s, h
}

func (r *raftNode) unshare() {
	if r.node != nil {
		r.node = r.node.Clone()
	}
}

// status returns Raft's current state.
func (r *raftNode) status() raft.View { return r.node.View() }

// leader returns the leader as of the last Ready. It lags behind Raft while the disk is busy.
func (r *raftNode) leader() raft.ID { return r.lead }

// isLeader reports whether this member was the leader as of the last Ready.
func (r *raftNode) isLeader() bool { return r.lead == r.id }

// hasLeader reports whether Raft currently knows a leader. Without one it drops proposals and ReadIndex requests.
func (r *raftNode) hasLeader() bool { return r.node.Lead() != raft.None }

// isActive reports whether the member has ticked recently (etcd: EtcdServer.isActive).
func (r *raftNode) isActive() bool { return r.now()-r.lastTick <= activeTicks*r.config.Timing.Tick }

func (r *raftNode) propose(data []byte) error { return r.node.Propose(data) }

func (r *raftNode) proposeConfChange(cc raft.ConfChange) error { return r.node.ProposeConfChange(cc) }

func (r *raftNode) applyConfChange(cc raft.ConfChange) (raft.ConfState, error) {
	return r.node.ApplyConfChange(cc)
}

func (r *raftNode) transferLeadership(to raft.ID) error { return r.node.TransferLeader(to) }

func (r *raftNode) appliedTo(index raft.Index) { r.node.Applied(index) }

// readIndex requests a read index. The request may be dropped here or lost later, so callers must retry or time out.
func (r *raftNode) readIndex(requestID uint64) { _ = r.node.ReadIndex(requestID) }

// start begins ticking.
func (r *raftNode) start() {
	r.lastTick = r.now()
	r.scheduleTick()
}

// scheduleTick schedules the next tick and supersedes any earlier one. Ticks fall on multiples of the tick interval, so
// members with accurate clocks tick together.
func (r *raftNode) scheduleTick() {
	r.nextTick = 0
	if at, ok := r.clock.NextTick(r.now(), r.config.Timing.Tick); ok {
		r.nextTick = at
		r.host.Schedule(at, event.Task{Kind: event.Tick})
	}
}

// tickDue reports whether the time of the most recently scheduled tick has been reached.
func (r *raftNode) tickDue() bool { return r.nextTick != 0 && r.now() >= r.nextTick }

// postponeTick postpones a tick if the loop is blocked, and reports whether it did. As with time.Ticker, at most one
// tick is kept.
func (r *raftNode) postponeTick() bool {
	r.tickPending = r.blocked()
	return r.tickPending
}

// blocked reports whether the next Ready has to wait, either for the disk or for a postponed tick.
func (r *raftNode) blocked() bool { return r.ready.seq != 0 || r.tickPending }

// tick advances Raft's logical clock. The caller must call processReady afterwards.
func (r *raftNode) tick(e *event.Event) {
	r.tickPending, r.lastTick = false, r.now()
	e.Causes[1] = r.timerReset
	r.node.Tick()
}

// step passes the oldest message in the inbox to Raft.
func (r *raftNode) step(e *event.Event) bool {
	in, ok := r.transport.dequeue()
	if !ok {
		return false
	}
	e.Msg, e.Op, e.Causes[0] = in.msg, in.msg.Op, in.cause
	if err := r.node.Step(in.msg.Message); err != nil {
		e.Err = err.Error()
	}
	r.processReady(e)
	return true
}

// reportDelivery tells Raft whether a snapshot has arrived, or that the recipient of another message is unreachable.
func (r *raftNode) reportDelivery(msg *transport.Message, arrived bool, e *event.Event) {
	report := &event.PeerStatus{Peer: msg.To}
	e.Payload = report
	if msg.Type == raft.MsgSnap {
		report.Snapshot = msg.Snapshot.Meta.Index
		r.node.ReportSnapshot(msg.To, arrived)
		e.Note.Code = event.SnapshotArrived
		if !arrived {
			e.Note.Code = event.SnapshotStreamFailed
		}
	} else {
		r.node.ReportUnreachable(msg.To)
		r.metrics.PeerSendFailures[msg.To-1]++
		e.Note.Code = event.Unreachable
	}
	r.processReady(e)
}

// processReady takes Readys from Raft until there are none left or one has to wait for the disk. Handlers may call it
// recursively.
func (r *raftNode) processReady(e *event.Event) {
	r.flushTrace(e)
	for {
		r.node.SetOrigin(raft.Origin{Event: e.ID, Op: uint64(e.Op)})
		if r.blocked() || r.panicMsg != "" {
			break
		}
		r.updateLead(e)
		rd, ok := r.node.Ready()
		if !ok {
			break
		}
		r.acceptReady(&rd, e)
		r.flushTrace(e)
	}
	r.handler.readyProcessed(e)
}

// updateLead reads the current leader from Raft. Like etcd, the server learns of a new leader only from a Ready, and no
// Ready is processed while the disk is stalled. A leader that is deposed during such a stall therefore continues to
// expire leases.
func (r *raftNode) updateLead(e *event.Event) {
	previous := r.lead
	if r.lead = r.node.Lead(); r.lead == previous {
		return
	}
	if r.lead != raft.None {
		r.metrics.LeaderChanges++
	}
	if r.isLeader() {
		r.electedAt = r.now()
	}
	r.handler.updateLeadership(previous, e)
}

// acceptReady starts processing one Ready.
//
// A leader sends its messages in parallel with its own disk write (Raft thesis §10.2.1). Other roles wait until the
// Ready is durable, as in etcd: a vote request describes a log that must survive a crash, and a candidate that forgot
// its term could count the same votes twice.
func (r *raftNode) acceptReady(rd *raft.Ready, e *event.Event) {
	if rd.MustSync && r.node.View().Role != raft.Leader {
		responses, others := splitResponses(rd.Msgs)
		rd.Msgs, rd.AfterSync = responses, append(others, rd.AfterSync...)
	}
	r.send(rd.Msgs, false, e)
	r.ready = pendingReady{
		seq: rd.Seq, snapshot: rd.Snapshot, hardState: rd.HardState, entries: rd.Entries, afterSync: rd.AfterSync,
		cause: e.ID,
	}
	if r.ready.hasRecords() {
		r.after(0, event.Task{Kind: event.WALWrite, Op: e.Op, Cause: e.ID})
	} else {
		r.advance(e)
	}
	if len(rd.Committed) > 0 {
		r.handler.entriesCommitted(rd.Committed, rd.Seq, e)
	}
	for _, rs := range rd.Reads {
		r.handler.readIndexConfirmed(rs, e)
	}
}

// splitResponses separates vote and append responses from other messages. Raft puts such responses in Ready.Msgs only
// if the safety rule to persist before responding is disabled. In that case the server must send them without waiting
// for the disk.
func splitResponses(msgs []raft.Message) (responses, others []raft.Message) {
	for i := range msgs {
		switch msgs[i].Type {
		case raft.MsgAppResp, raft.MsgVoteResp, raft.MsgPreVoteResp:
			responses = append(responses, msgs[i])
		default:
			others = append(others, msgs[i])
		}
	}
	return responses, others
}

// advance completes the pending Ready: Raft counts the local copy as durable, and the messages that waited for it are
// sent. A postponed tick runs before the next Ready.
func (r *raftNode) advance(e *event.Event) {
	done := r.ready
	r.ready = pendingReady{}
	r.node.Durable(done.seq)
	r.send(done.afterSync, done.hasRecords(), e)
	if r.tickPending {
		r.after(0, event.Task{Kind: event.Tick, Late: true, Cause: e.ID})
	}
}

// send sends Raft messages. The event e is recorded as the cause of messages that waited for the disk; any other
// message keeps the event that created it as its cause.
func (r *raftNode) send(msgs []raft.Message, afterSync bool, e *event.Event) {
	for i := range msgs {
		cause := msgs[i].Origin.Event
		if afterSync {
			cause = e.ID
		}
		if err := r.transport.send(&msgs[i], cause, e); err != nil {
			r.node.ReportSnapshot(msgs[i].To, false) // Raft will send it again
		}
	}
}

// flushTrace passes Raft's trace events to the Host, and reacts to those that concern the server.
func (r *raftNode) flushTrace(e *event.Event) {
	trace := r.node.TakeTrace()
	if len(trace) == 0 {
		return
	}
	for i := range trace {
		switch trace[i].Kind {
		case raft.TraceTimerReset:
			r.timerReset = e.ID
		case raft.TraceViolation:
			r.checkLostEntries(&trace[i])
		case raft.TraceElected:
			r.transport.becameLeader()
		}
	}
	r.host.Trace(trace, r.node.TakeDropped(), e)
}

// ruleCommitWithinLog is the Raft rule that is violated when the leader's commit index is beyond the follower's log.
const ruleCommitWithinLog = "commit-within-log"

// checkLostEntries checks whether a violation reported by Raft shows that the member has lost entries that it had
// acknowledged. If so, it sets panicMsg, because etcd panics in this case. In the paper profile the member keeps
// running.
func (r *raftNode) checkLostEntries(violation *raft.TraceEvent) {
	if violation.Rule.ID == ruleCommitWithinLog && r.config.Profile == config.ProfileEtcd {
		r.panicMsg = fmt.Sprintf(
			"tocommit(%d) is out of range [lastIndex(%d)]. Was the raft log corrupted, truncated, or lost?",
			violation.Index, violation.Aux,
		)
	}
}
