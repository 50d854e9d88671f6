package member

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/tui/view"
	"etcdscope/watch"
)

// titleWidth is the maximum width of a route's title in cells.
const titleWidth = 44

// request builds the route of a request that was sent to this member.
func (r *router) request(op *api.Op) bool {
	if op == nil || op.Mode() == api.ClientSide {
		return false
	}
	r.op, r.start, r.title, r.key = op, op.CallTime, view.RequestLabel(&op.Request, titleWidth), string(op.Key())
	arrival := r.journal.newest(func(e *event.Event) bool { return e.Kind == event.ClientRequest && e.Op == op.ID })
	sent := clientMessage(r.in.View, r.m.ID, op, false) != nil
	arrived := !sent && (arrival != nil || op.Index != 0 || op.State == api.OpDone || op.Watch != 0)
	if !arrived {
		arrival = nil
	}
	if arrival != nil && op.Mode() == api.ConfChange {
		if t := traceOf(arrival, raft.TraceProposed); t != nil {
			located := *op // the client does not record the entry of a membership change
			located.Term, located.Index = t.Term, t.Index
			r.op = &located
		}
	}
	r.add("request", pipeRequest, noPart, progress(sent, arrived)).when(arrival)
	_, defrag := op.Body.(*api.Defrag)
	switch mode := op.Mode(); {
	case arrival != nil && arrival.Err != "":
		r.rejection(arrival)
	case defrag:
		r.defragment(arrival)
	case mode == api.Proposal || mode == api.ConfChange:
		r.addInstant("check", noPart, boxAPI, arrived, arrival)
		r.write(arrived)
	case mode == api.Streaming:
		r.watchRequest(arrived, arrival)
	case mode == api.LeaderOnly:
		r.leaderRequest(arrived, arrival)
	default:
		r.read(arrived, arrival)
	}
	return true
}

// respond adds the last step of a request, in which the member sends the response to the client.
func (r *router) respond() {
	op := r.op
	if op.State == api.OpFailed || op.State == api.OpUnknown {
		r.err = cmp.Or(r.err, op.Err)
		r.add("error", pipeRespond, noPart, failed).at = op.ReturnTime
		return
	}
	sent := clientMessage(r.in.View, r.m.ID, op, true) != nil
	s := r.add("respond", pipeRespond, noPart, progress(sent, op.State == api.OpDone))
	if s.status == done {
		s.at = op.ReturnTime
	}
}

// responded reports whether the member has sent its response, or the client has stopped waiting for it.
func (r *router) responded() bool {
	return r.op.State != api.OpPending || clientMessage(r.in.View, r.m.ID, r.op, true) != nil
}

// rejection builds the route of a request that the API layer rejects. A request that exceeds the quota first raises a
// NOSPACE alarm, which is replicated through the log.
func (r *router) rejection(arrival *event.Event) {
	r.addInstant("check", noPart, boxAPI, true, arrival)
	r.fail("denied", arrival.Err)
	if arrival.HasProposal() || traceOf(arrival, raft.TraceForwarded) != nil {
		r.index = r.op.Index
		r.add("alarm", pipePropose, boxRaft, progress(true, r.responded() || r.m.HasAlarm(api.AlarmNoSpace)))
	}
	r.respond()
}

// leaderRequest builds the route of a request that only the leader can serve, such as a lease renewal.
func (r *router) leaderRequest(arrived bool, arrival *event.Event) {
	if r.m.IsLeader() {
		r.addInstant("lessor", noPart, boxLessor, arrived, arrival)
	} else {
		r.peer = r.m.Raft.Lead
		r.add("ask", pipePeers, boxAPI, progress(arrived, r.responded()))
	}
	r.respond()
}

// read builds the route of a request that needs no log entry.
func (r *router) read(arrived bool, arrival *event.Event) {
	var served *event.Event // only the At field is used
	last := &r.m.LastRead
	if last.Op == r.op.ID && arrived {
		served = &event.Event{At: last.At}
	}
	isServed := served != nil || arrived && r.responded() && !r.op.NoResponse() && r.op.Err == ""
	if r.op.Mode() == api.Linearizable {
		r.readIndex(arrived, isServed, arrival, served)
	}
	get, isGet := r.op.Body.(*api.Get)
	switch {
	case served != nil && last.Err != "":
		r.addInstant("check", noPart, boxAPI, true, served)
		r.fail("denied", last.Err)
	case isGet || r.op.KVOp().Txn != nil:
		r.lookup(get, isServed, served)
	default:
		r.addInstant("serve", noPart, boxAPI, isServed, served)
	}
	if s := r.current(); s != nil && s.status == active && r.op.State != api.OpPending {
		s.status = failed
	}
	r.respond()
}

// readIndex adds the steps that make a read linearizable.
func (r *router) readIndex(arrived, isServed bool, arrival, served *event.Event) {
	m := r.m
	confirmed := isServed
	if round := &m.Reads; served != nil {
		r.index = m.LastRead.Index
	} else if arrived && round.Confirmed && (round.Queued == 0 || round.Op == r.op.ID) {
		confirmed, r.index = true, round.Index
	}
	confirmation := r.journal.since(arrival, func(e *event.Event) bool {
		t := traceOf(e, raft.TraceReadIndex)
		return t != nil && t.Index == r.index && t.Rule != nil && t.Rule.ID != "read-round" && t.Rule.ID != "read-waits"
	})
	r.addInstant("read-index", pipePropose, boxRaft, arrived, arrival)
	name, pipe := "confirm", pipePeers
	switch {
	case !m.IsLeader():
		name, r.peer = "ask-index", m.Raft.Lead
	case r.singleVoter():
		name, pipe = "alone", noPart
	case r.op.LeaseRead || r.in.View.Config.Flags.ReadOnly() == raft.ReadOnlyLeaseBased:
		name, pipe = "lease-read", noPart
	}
	r.add(name, pipe, boxRaft, progress(arrived, confirmed)).when(confirmation)
	r.add("wait", pipeResult, boxApply, progress(confirmed, isServed)).when(served).instant = true
}

// lookup adds the steps in which a read looks up its key. Until the read has been served, these steps are based on
// where the value is currently stored.
func (r *router) lookup(get *api.Get, isServed bool, served *event.Event) {
	r.addInstant("range", pipeRange, boxIndex, isServed, served)
	if get == nil || get.Options.CountOnly || get.Options.KeysOnly {
		return
	}
	kvs, inFile := r.m.LastRead.KVs, r.m.LastRead.FileRevision
	if served == nil && isServed {
		return // a later read has replaced LastRead
	}
	if !isServed {
		kv, ok := r.m.Store.Get(string(get.Key), get.Options.Rev)
		if kvs, inFile = nil, r.m.DB.Revision; ok || get.End != nil {
			kvs = []mvcc.KeyValue{kv}
		}
	}
	if len(kvs) == 0 {
		r.steps[len(r.steps)-1].name = "range-empty"
		return
	}
	if r.revision = kvs[0].ModRevision; len(kvs[0].Key) > 0 {
		r.key = string(kvs[0].Key)
	}
	if !slices.ContainsFunc(kvs, func(kv mvcc.KeyValue) bool { return kv.ModRevision <= inFile }) {
		r.addInstant("hit", pipeBuffer, boxBuffer, isServed, served)
		return
	}
	r.addInstant("miss", pipeBuffer, boxBuffer, isServed, served)
	r.addInstant("fetch", pipeBatch, boxBolt, isServed, served)
}

// watchRequest builds the route of a watch: registration, catch-up if it starts at a past revision, and event delivery.
func (r *router) watchRequest(arrived bool, arrival *event.Event) {
	r.watch = r.op
	r.addInstant("register", noPart, boxWatch, arrived, arrival)
	watchers := slices.Concat(r.m.Watchers, r.m.Cancelled)
	i := slices.IndexFunc(watchers, func(w watch.Watcher) bool { return w.Request == uint64(r.op.ID) })
	var w watch.Watcher
	if i >= 0 {
		w = watchers[i]
	}
	if rev := r.op.Body.(*api.Watch).Rev; rev > 0 && rev <= r.m.Store.Revision || w.State == watch.Unsynced {
		s := r.add("catch-up", pipeNotify, boxBolt, progress(arrived, i >= 0 && w.State != watch.Unsynced))
		s.when(r.journal.since(arrival, ofKind(event.WatchSync)))
	}
	switch {
	case w.CompactRevision != 0:
		r.add("compacted", pipeDeliver, boxWatch, failed).number = w.CompactRevision
	case w.State == watch.Victim:
		r.add("victim", pipeDeliver, boxWatch, active)
	default:
		sending := clientMessage(r.in.View, r.m.ID, r.op, true) != nil || w.Queued > 0
		r.add("deliver", pipeDeliver, noPart, progress(sending, !sending && len(r.op.Received) > 0))
	}
}

// defragment builds the route of a defragmentation.
func (r *router) defragment(arrival *event.Event) {
	end := r.journal.since(arrival, func(e *event.Event) bool {
		return e.Note.Code == event.DefragDone || e.Note.Code == event.DefragNoSpace
	})
	finished := end != nil || r.op.State == api.OpDone
	r.addInstant("lock", noPart, boxBuffer, arrival != nil || finished, arrival)
	r.add("copy", noPart, boxBolt, progress(arrival != nil, finished)).when(end)
	if end != nil && end.Err != "" {
		r.fail("no-room", end.Err)
	} else {
		r.addInstant("swap", noPart, boxBolt, finished, end)
	}
	r.respond()
}
