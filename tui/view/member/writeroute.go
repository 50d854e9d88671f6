package member

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/logentry"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/view"
	"etcdscope/watch"
)

// entry builds the route of the log entry at index i, starting at its arrival at this member.
func (r *router) entry(i raft.Index) bool {
	e, ok := r.m.Raft.Entry(i)
	if !ok {
		return false
	}
	op := opOf(r.in.View, &e)
	if op != nil && op.Via == r.m.ID && r.request(op) {
		return true
	}
	appended, leads := r.appendOf(&e)
	if appended != nil && appended.Kind == event.LeaseExpire {
		return r.leaseExpiry(i)
	}
	r.index, r.title = i, view.EntryLabel(&e, titleWidth)
	if appended != nil {
		r.start = appended.At
	}
	switch {
	case leads && op != nil:
		r.peer = op.Via
		r.addInstant("forwarded", pipePeers, boxRaft, true, appended)
	case leads:
		r.addInstant("own", noPart, boxRaft, true, appended)
	default:
		r.received(true, appended)
	}
	r.replication(leads, appended)
	r.application(logentry.Decode(&e))
	return true
}

// appendOf returns the event in which the member appended the entry e to its log, if the journal still has that event,
// and reports whether the member was the leader at the time.
func (r *router) appendOf(e *raft.Entry) (appended *event.Event, leads bool) {
	appended = r.journal.newest(func(x *event.Event) bool {
		return slices.ContainsFunc(x.Trace, func(t raft.TraceEvent) bool {
			leads = t.Kind == raft.TraceProposed
			return leads && t.Index == e.Index ||
				t.Kind == raft.TraceAppended && e.Index <= t.Index && t.Index < e.Index+raft.Index(t.N)
		})
	})
	if appended == nil {
		leads = r.m.IsLeader() && e.Term == r.m.Raft.Term
	}
	return appended, leads
}

// write adds the steps of a client's write that follow the admission checks in the API layer.
func (r *router) write(arrived bool) {
	op, log := r.op, &r.m.Raft
	info := logentry.Info{Kind: entryKinds[op.Kind()], Key: op.Key()}
	leads := r.m.IsLeader()
	var appended *event.Event
	e, ok := log.Entry(op.Index)
	switch {
	case view.IsDroppedConfChange(r.in.View, op):
		r.add("dropped", pipePropose, boxRaft, failed)
		r.respond()
		return
	case ok && e.Term == op.Term:
		r.index, info = op.Index, logentry.Decode(&e)
		appended, leads = r.appendOf(&e)
	case op.Index != 0 && op.Index < log.First && op.State == api.OpDone:
		r.index = op.Index
	case op.Index != 0 && op.Index <= log.Commit:
		r.add("overwritten", pipePropose, boxRaft, failed).number = int64(op.Index)
		r.respond()
		return
	case op.Index == 0 && op.State != api.OpPending:
		// The request has ended without a known log entry, so none of its steps is in progress.
		r.respond()
		return
	}
	r.proposal(leads, arrived, appended)
	r.replication(leads, appended)
	r.application(info)
}

// entryKinds maps a request to the kind of log entry that it will produce.
var entryKinds = map[opcode.Code]logentry.Kind{
	opcode.ClientPut: logentry.Put, opcode.ClientDelete: logentry.Delete, opcode.ClientTxn: logentry.Txn,
	opcode.ClientCompact: logentry.Compact, opcode.ClientLeaseGrant: logentry.LeaseGrant,
	opcode.ClientLeaseRevoke: logentry.LeaseRevoke,
}

// proposal adds the steps that append a request to the log, directly or by forwarding it to the leader.
func (r *router) proposal(leads, arrived bool, appended *event.Event) {
	proposed := r.op != nil && r.op.Index != 0
	switch {
	case leads:
		r.addInstant("propose", pipePropose, boxRaft, r.index != 0, appended)
		return
	case arrived && !proposed && r.m.Raft.Lead == raft.None:
		r.add("no-leader", pipePropose, boxAPI, active)
	default:
		r.add("forward", pipePeers, boxRaft, progress(arrived, proposed))
	}
	r.received(r.index != 0, appended)
	if proposed && r.index == 0 {
		r.steps[len(r.steps)-1].status = active
	}
}

// received adds the step in which a follower receives the log entry from the leader.
func (r *router) received(happened bool, appended *event.Event) {
	if r.peer = r.m.Raft.Lead; appended != nil && appended.Msg != nil {
		r.peer = appended.Msg.From
	}
	r.addInstant("append", pipePeers, boxRaft, happened, appended)
}

// singleVoter reports whether the member is the only voter.
func (r *router) singleVoter() bool {
	conf := &r.m.Raft.Conf
	return len(conf.Voters) == 1 && len(conf.VotersOutgoing) == 0
}

// replication adds the steps that persist, replicate and commit an entry after it was appended to the in-memory log.
func (r *router) replication(leads bool, appended *event.Event) {
	log, i := &r.m.Raft, r.index
	inLog := i != 0
	durable, committed := inLog && i <= log.DurableIndex, inLog && i <= log.Commit
	_, cached := r.wal.cached.entry(i)
	write := r.journal.since(appended, func(e *event.Event) bool {
		return e.Kind == event.WALWrite && e.WALSave().Last >= i
	})
	r.add("write", pipeWrite, boxCache, progress(inLog, cached || durable)).when(write).instant = true
	sync := r.add("fsync", pipeFsync, boxWAL, progress(cached, durable))
	if durable && cached {
		sync.name, sync.status = "no-fsync", failed
	} else {
		sync.when(r.journal.since(write, ofKind(event.FsyncDone)))
	}
	commit := r.journal.since(appended, func(e *event.Event) bool {
		t := traceOf(e, raft.TraceCommit)
		return t != nil && t.Index >= i
	})
	if leads {
		if !r.singleVoter() {
			r.add("replicate", pipePeers, noPart, progress(inLog, committed)).when(commit)
		}
		r.addInstant("commit", pipeCommit, noPart, committed, commit)
		return
	}
	acking := durable && !committed && r.sending(raft.MsgAppResp)
	r.add("ack", pipePeers, noPart, progress(acking, durable && !acking))
	r.add("learn", pipeCommit, noPart, progress(durable && !acking, committed)).when(commit).instant = true
}

// sending reports whether a message of type t from this member is in flight.
func (r *router) sending(t raft.MessageType) bool {
	return slices.ContainsFunc(r.in.View.InFlight, func(f transport.InFlight) bool {
		return f.From == r.m.ID && f.Type == t
	})
}

// application adds the steps that apply a committed entry to the state machine.
func (r *router) application(info logentry.Info) {
	log, i := &r.m.Raft, r.index
	applied := i != 0 && i <= log.Applied
	var e *event.Event
	if applied {
		e = r.journal.newest(func(e *event.Event) bool { return e.Kind == event.Apply && e.Applied().Index == i })
	}
	r.add("apply", pipeApply, boxApply, progress(i != 0 && i <= log.Commit, applied)).when(e).instant = true
	stores := false
	if e != nil && e.Err != "" {
		r.fail("reject", e.Err)
	} else {
		stores = r.effects(&info, applied, e)
	}
	if r.op != nil {
		r.respond()
	}
	switch {
	case info.Kind == logentry.Compact && r.err == "":
		finished := r.journal.since(e, func(e *event.Event) bool { return e.Note.Code == event.CompactionDone })
		deleted := applied && r.m.Store.FinishedRevision >= info.Number
		r.add("delete", pipeBatch, boxBolt, progress(applied, deleted)).when(finished)
	case stores:
		saved := applied && uint64(i) <= r.m.DB.ConsistentIndex
		r.add("batch", pipeBatch, boxBolt, progress(applied && r.m.BackendBusy, saved)).
			when(r.journal.since(e, ofKind(event.BatchDone)))
	}
}

// effects adds the steps for an entry's effects on leases, keys and watchers, and reports whether the entry writes to
// the backend.
func (r *router) effects(info *logentry.Info, applied bool, e *event.Event) bool {
	switch info.Kind {
	case logentry.Compact:
		r.addInstant("compact", pipeMVCC, boxIndex, applied, e).number = info.Number
		return true
	case logentry.LeaseGrant:
		r.addInstant("grant", pipeLease, boxLessor, applied, e)
		return true
	case logentry.LeaseRevoke:
		r.addInstant("revoke", pipeLease, boxLessor, applied, e)
	case logentry.Txn:
		r.addInstant("compare", noPart, boxIndex, applied, e)
	case logentry.Put, logentry.Delete:
	default:
		return false
	}
	keys := [][]byte{info.Key}
	if e != nil {
		if e.Applied().N == 0 {
			return info.Kind == logentry.LeaseRevoke
		}
		r.revision = e.Applied().Rev
		for _, row := range r.m.Store.RowsUpTo(r.revision, r.revision, 16) {
			keys = append(keys, row.KV.Key)
		}
	}
	r.key = string(keys[len(keys)-1])
	r.addInstant("index", pipeMVCC, boxIndex, applied, e)
	r.addInstant("buffer", pipeBuffer, boxBuffer, applied, e)
	if !applied || e != nil {
		r.notification(keys, applied, e)
	}
	return true
}

// notification adds the steps that deliver a watch event to a client, if a synced watcher watches one of the changed
// keys.
func (r *router) notification(keys [][]byte, applied bool, e *event.Event) {
	for i := range r.m.Watchers {
		w := &r.m.Watchers[i]
		if w.State != watch.Synced || applied && w.StartRev > r.revision ||
			!slices.ContainsFunc(keys, func(key []byte) bool { return covers(w, key) }) {
			continue
		}
		r.watch = findOp(r.in.View, api.OpID(w.Request))
		if r.watch == nil {
			continue
		}
		if body, ok := r.watch.Body.(*api.Watch); !ok || body.NoPut || body.NoDelete {
			r.watch = nil
			continue
		}
		r.addInstant("notify", pipeNotify, boxWatch, applied, e)
		r.add("deliver", pipeDeliver, noPart, progress(applied, applied && r.watch.Rev >= r.revision)).
			when(r.journal.since(e, func(e *event.Event) bool { return e.Kind == event.WatchEvent && e.Op == r.watch.ID }))
		return
	}
}

// covers reports whether key is in the watcher's range.
func covers(w *watch.Watcher, key []byte) bool {
	if w.End == nil || len(key) == 0 {
		return bytes.Equal(key, w.Key)
	}
	return bytes.Compare(key, w.Key) >= 0 && (len(w.End) == 0 || bytes.Compare(key, w.End) < 0)
}

// leaseExpiry builds the route of an expired lease. i is the index of the revoke entry, or 0 if it is not proposed yet.
func (r *router) leaseExpiry(i raft.Index) bool {
	r.title, r.index = r.in.T("view.member.route.expiry"), i
	var proposed *event.Event
	if e, ok := r.m.Raft.Entry(i); ok {
		proposed, _ = r.appendOf(&e)
	}
	check := r.journal.newest(func(e *event.Event) bool {
		return e.Kind == event.LeaseCheck && (proposed == nil || e.ID < proposed.ID)
	})
	if check != nil {
		r.start = check.At
	}
	r.addInstant("expire", noPart, boxLessor, true, check)
	r.add("propose-revoke", noPart, boxRaft, progress(true, i != 0)).when(proposed).instant = true
	r.replication(true, proposed)
	r.application(logentry.Info{Kind: logentry.LeaseRevoke})
	return true
}
