package member

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// router builds the route to highlight, which is the sequence of steps of one request or task. It derives each step's
// status from the member's state, and uses the journal to find the most recent activity and the steps' completion
// times.
type router struct {
	route
	in      *view.Input
	m       *state.MemberView
	journal *journal
	wal     *walState
}

// build builds the route to highlight. The route is that of the selected object, or else of a task that blocks the
// whole member, or else of the member's most recent activity.
func (r *router) build() {
	if !r.m.Up {
		r.stopped()
	} else if !r.selected() && !r.occupied() && !r.arriving() && !r.latest() {
		r.outline()
	}
	r.finish(r.in)
}

func (r *router) selected() bool {
	s := &r.in.Selection
	if s.Kind == view.Entry {
		return r.entry(s.Index)
	}
	op := findOp(r.in.View, s.Op)
	switch {
	case op == nil || s.Kind != view.Request && s.Kind != view.Watcher:
		return false
	case op.Via == r.m.ID:
		return r.request(op)
	}
	e, ok := r.m.Raft.Entry(op.Index)
	return ok && e.Term == op.Term && r.entry(op.Index)
}

func (r *router) occupied() bool {
	m := r.m
	if rec := m.Recovery; rec != nil && (m.Raft.Applied < rec.HardState.Commit ||
		r.in.Now-rec.At < 6*highlightDuration(r.in)) {
		return r.recovery()
	}
	if m.Defrag.Total > 0 {
		e := r.journal.newest(func(e *event.Event) bool { return e.Note.Code == event.DefragStarted })
		return e != nil && r.request(findOp(r.in.View, e.Op))
	}
	return r.snapshotInTransit()
}

// arriving builds the route of the latest request in flight to the member, and reports whether there is one.
func (r *router) arriving() bool {
	for _, c := range slices.Backward(r.in.View.ClientMessages) {
		if c.Member == r.m.ID && !c.IsResponse && r.automatic(findOp(r.in.View, c.Op)) {
			return true
		}
	}
	return false
}

// automatic builds the route of op when nothing is selected, and reports whether it built one. Streaming requests and
// requests sent to other members get no route.
func (r *router) automatic(op *api.Op) bool {
	return op != nil && !op.IsStreaming() && op.Via == r.m.ID && r.request(op)
}

func (r *router) latest() bool {
	return r.journal.newest(r.beganIn) != nil || r.m.Recovery != nil && r.journal.restarted() && r.recovery()
}

// restarted reports whether the journal's first event is the one in which the member started.
func (j *journal) restarted() bool { return len(j.events) > 0 && len(j.events[0].Changes) > 0 }

// beganIn builds the route of the request or task that began in the event e, and reports whether e began one.
func (r *router) beganIn(e *event.Event) bool {
	switch e.Kind {
	case event.ClientRequest:
		return r.automatic(findOp(r.in.View, e.Op))
	case event.SnapshotInstall:
		return r.installSnapshot(e.Snapshot().Index, nil)
	case event.SnapshotSave:
		return r.saveSnapshot(e)
	case event.LeaseCheck:
		if len(r.m.Expiring) > 0 {
			return r.leaseExpiry(0)
		}
	}
	for _, t := range slices.Backward(e.Trace) {
		switch {
		case t.Kind == raft.TraceProposed, t.Kind == raft.TraceAppended && t.N > 0:
			if r.settled(t.Index) {
				return r.outline()
			}
			return r.entry(t.Index)
		case t.Kind == raft.TraceSnapshotSent:
			return r.sendSnapshot(t.Peer, t.Index)
		case t.Kind == raft.TraceCandidate, t.Kind == raft.TraceVoteGranted && !t.PreVote:
			return r.vote(e, &t)
		}
	}
	return false
}

// settled reports whether the entry at index i is a new leader's no-op entry that was applied so long ago that the view
// should no longer highlight it.
func (r *router) settled(i raft.Index) bool {
	e, ok := r.m.Raft.Entry(i)
	if !ok || len(e.Data) > 0 || e.Type != raft.EntryNormal || i > r.m.Raft.Applied {
		return false
	}
	applied := r.journal.newest(ofKind(event.Apply))
	return applied == nil || r.in.Now > applied.At+20*highlightDuration(r.in)
}

// outline builds the route shown while the member is idle: the write path with all steps pending.
func (r *router) outline() bool {
	r.title, r.idle = r.in.T("view.member.route.outline"), true
	r.add("request", pipeRequest, noPart, ahead)
	r.add("check", noPart, boxAPI, ahead)
	r.proposal(r.m.IsLeader(), false, nil)
	r.replication(r.m.IsLeader(), nil)
	r.add("apply", pipeApply, boxApply, ahead)
	r.add("index", pipeMVCC, boxIndex, ahead)
	r.add("buffer", pipeBuffer, boxBuffer, ahead)
	r.add("respond", pipeRespond, noPart, ahead)
	r.add("batch", pipeBatch, boxBolt, ahead)
	for i := range r.steps {
		r.steps[i].status = ahead
	}
	return true
}

// findOp returns the client operation with the given ID, or nil if the cluster's state no longer lists that operation.
func findOp(v *state.View, id api.OpID) *api.Op {
	i, ok := slices.BinarySearchFunc(v.Ops, id, func(o *api.Op, id api.OpID) int { return cmp.Compare(o.ID, id) })
	if !ok {
		return nil
	}
	return v.Ops[i]
}

// opsSearched is the number of recent operations that opOf searches.
const opsSearched = 256

// opOf returns the recent operation that was proposed as entry e, or nil.
func opOf(v *state.View, e *raft.Entry) *api.Op {
	for _, op := range slices.Backward(v.Ops[max(0, len(v.Ops)-opsSearched):]) {
		if op.Index == e.Index && op.Term == e.Term {
			return op
		}
	}
	return nil
}

// clientMessage returns the oldest request or response of op that is in flight to or from the member, or nil.
func clientMessage(v *state.View, member raft.ID, op *api.Op, response bool) *state.ClientMessage {
	if op == nil {
		return nil
	}
	for i := range v.ClientMessages {
		if c := &v.ClientMessages[i]; c.Op == op.ID && c.Member == member && c.IsResponse == response {
			return c
		}
	}
	return nil
}
