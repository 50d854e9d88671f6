package member

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// snapshotInTransit builds the route of a snapshot that the member is sending or receiving, if there is one.
func (r *router) snapshotInTransit() bool {
	m := r.m
	for i := range r.in.View.InFlight {
		switch f := &r.in.View.InFlight[i]; {
		case f.Type != raft.MsgSnap || f.Held || f.Lost:
		case f.To == m.ID:
			return r.installSnapshot(f.Snapshot.Meta.Index, f.Message)
		case f.From == m.ID && m.IsLeader():
			return r.sendSnapshot(f.To, f.Snapshot.Meta.Index)
		}
	}
	for _, msg := range slices.Concat(m.Receiving, m.Inbox) {
		if msg.Type == raft.MsgSnap {
			return r.installSnapshot(msg.Snapshot.Meta.Index, nil)
		}
	}
	return m.Raft.Snapshot > m.Raft.Applied && r.installSnapshot(m.Raft.Snapshot, nil)
}

// sendSnapshot builds the route of the snapshot at index that a leader sends to a peer.
func (r *router) sendSnapshot(peer raft.ID, index raft.Index) bool {
	r.title, r.peer, r.index = r.in.T("view.member.route.send"), peer, index
	sent := r.journal.newest(func(e *event.Event) bool {
		t := traceOf(e, raft.TraceSnapshotSent)
		return t != nil && t.Peer == peer
	})
	if sent != nil {
		r.start = sent.At
	}
	report := r.journal.since(sent, func(e *event.Event) bool {
		return e.Kind == event.PeerReport && e.Msg != nil && e.Msg.To == peer && e.Msg.Type == raft.MsgSnap
	})
	flying := slices.ContainsFunc(r.in.View.InFlight, func(f transport.InFlight) bool {
		return f.Type == raft.MsgSnap && f.From == r.m.ID && f.To == peer
	})
	caughtUp := slices.ContainsFunc(r.m.Raft.Progress, func(p raft.Progress) bool {
		return p.ID == peer && p.Match >= index
	})
	r.addInstant("behind", noPart, boxRaft, true, sent)
	r.addInstant("attach", noPart, boxBolt, true, sent)
	transfer := r.add("transfer", pipePeers, noPart, progress(true, !flying)).when(report)
	if report != nil && report.Note.Code == event.SnapshotStreamFailed {
		transfer.name, transfer.status = "broken", failed
		return true
	}
	r.add("resume", pipePeers, boxRaft, progress(!flying, caughtUp))
	return true
}

// installSnapshot builds the steps by which a follower receives and installs the leader's snapshot at the given index.
// flying is the MsgSnap message while it is in flight, and nil after it has arrived.
func (r *router) installSnapshot(index raft.Index, flying *transport.Message) bool {
	m := r.m
	r.title, r.index, r.peer = r.in.T("view.member.route.install"), index, m.Raft.Lead
	var delivered *event.Event
	msg := flying
	if flying == nil {
		if delivered = r.journal.newest(ofKind(event.Deliver)); delivered != nil {
			msg = delivered.Msg
		}
	}
	if msg != nil {
		r.start, r.peer = msg.SentAt, msg.From
	}
	arrived := flying == nil
	filed := arrived && len(m.Receiving) == 0
	installed := filed && m.Raft.Applied >= index
	restored := installed || filed && m.Raft.Snapshot >= index
	recorded := installed || restored && m.SnapshotIndex >= index
	install := r.journal.since(delivered, ofKind(event.SnapshotInstall))
	r.add("receive", pipePeers, noPart, progress(true, arrived)).when(delivered)
	r.add("snap-db", noPart, boxSnap, progress(arrived, filed)).
		when(r.journal.since(delivered, ofKind(event.SnapshotReceived)))
	r.add("restore", noPart, boxRaft, progress(filed, restored)).
		when(r.journal.since(delivered, func(e *event.Event) bool { return traceOf(e, raft.TraceSnapshotInstalled) != nil })).
		instant = true
	r.add("record", pipeFsync, boxWAL, progress(restored, installed || recorded && !m.Disk.Syncing))
	r.addInstant("replace", noPart, boxBolt, installed, install)
	r.addInstant("rebuild", pipeRebuild, boxIndex, installed, install).number = m.DB.Rows
	acking := installed && r.sending(raft.MsgAppResp)
	r.add("ack", pipePeers, noPart, progress(acking, installed && !acking))
	return true
}

// saveSnapshot builds the steps by which the member saves a snapshot. e is the event in which saving began.
func (r *router) saveSnapshot(e *event.Event) bool {
	index := e.Snapshot().Index
	if index == 0 {
		return false
	}
	r.title, r.index, r.start = r.in.T("view.member.route.save"), index, e.At
	saved := r.m.SnapshotIndex >= index
	end := r.journal.since(e, ofKind(event.SnapshotDone))
	r.addInstant("count", noPart, boxApply, true, e).number = int64(r.in.View.Config.Flags.EntriesPerSnapshot())
	r.addInstant("flush", pipeBatch, boxBolt, true, e)
	r.add("snap-file", noPart, boxSnap, progress(true, saved)).when(end)
	r.addInstant("record", pipeFsync, boxWAL, saved, end)
	return true
}

// recovery builds the steps by which a restarted member recovers its state from disk.
func (r *router) recovery() bool {
	m, rec := r.m, r.m.Recovery
	r.title, r.start = r.in.T("view.member.route.restart"), rec.At
	started := &event.Event{At: rec.At}
	r.addInstant("load", pipeLoad, boxRaft, true, started).number = int64(rec.Records)
	if rec.Repaired != nil {
		r.addInstant("repair", noPart, boxWAL, true, started).number = rec.Repaired.Offset
	}
	r.addInstant("rebuild", pipeRebuild, boxIndex, true, started).number = rec.DB.Rows
	replayed := m.Raft.Applied >= rec.HardState.Commit
	if rec.HardState.Commit > rec.Applied {
		r.index = rec.HardState.Commit
		s := r.add("replay", pipeApply, boxApply, progress(true, replayed))
		s.when(r.journal.newest(func(e *event.Event) bool { return e.Applied().Index == r.index }))
		s.number = int64(rec.Applied + 1)
	}
	r.add("rejoin", pipePeers, noPart, progress(replayed, replayed && m.Raft.Lead != raft.None))
	return true
}

// vote builds the steps by which the member casts a vote. The vote must be persisted before the response is sent.
func (r *router) vote(e *event.Event, t *raft.TraceEvent) bool {
	r.title, r.start = r.in.T("view.member.route.vote", "n", i18n.Number(t.Term)), e.At
	first, last, message := "grant-vote", "send-vote", raft.MsgVoteResp
	pipe := pipePeers
	if r.peer = t.Peer; t.Kind == raft.TraceCandidate {
		first, last, message, pipe = "campaign", "request-votes", raft.MsgVote, noPart
	}
	write := r.journal.since(e, ofKind(event.WALWrite))
	sync := r.journal.since(write, ofKind(event.FsyncDone))
	stored := sync != nil || write != nil && !r.m.Disk.Saving
	r.addInstant(first, pipe, boxRaft, true, e).number = int64(t.Term)
	r.add("write-vote", pipeWrite, boxCache, progress(true, write != nil)).when(write).instant = true
	if sync != nil || !stored {
		r.add("fsync-vote", pipeFsync, boxWAL, progress(write != nil, stored)).when(sync)
	}
	sending := r.sending(message)
	r.add(last, pipePeers, noPart, progress(sending, stored && !sending))
	return true
}

// stopped lists the state that a stopped member lost and the state that remains on its disk.
func (r *router) stopped() {
	r.title, r.lossReport = i18n.DownReason(r.in.Lang, r.m.DownReason), true
	switch r.m.DownReason {
	case state.DownPowerOff:
		r.title = r.in.T("view.member.route.power")
	case state.DownStopped:
		r.title = r.in.T("view.member.route.stop")
	case state.DownCrashed:
		r.title = r.in.T("view.member.route.crash")
	}
	if r.m.Stopped != nil {
		for _, name := range []string{"lost-log", "lost-index", "lost-buffer", "lost-watchers"} {
			if name != "lost-buffer" || r.m.DownReason != state.DownStopped {
				r.add(name, noPart, noPart, failed)
			}
		}
		if r.m.DownReason == state.DownPowerOff {
			r.add("lost-cache", noPart, noPart, failed)
		} else {
			r.add("kept-cache", noPart, noPart, done)
		}
	}
	if n := len(r.wal.stored.entries); n > 0 {
		r.add("kept-wal", noPart, noPart, done).number = int64(r.wal.stored.entries[n-1].Index)
	}
	if r.wal.stored.hardState != nil {
		r.add("kept-vote", noPart, noPart, done)
	}
	if r.m.DB.Revision > 0 {
		r.add("kept-db", noPart, noPart, done).number = r.m.DB.Revision
	}
}
