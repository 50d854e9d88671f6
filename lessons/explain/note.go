package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/event"
	"etcdscope/cluster/logentry"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// read records the situations that an event produced.
func (r *Reader) read(s *Instant, e *event.Event) {
	defer r.dropBackground(s.View, e, len(r.notes))
	for i := range e.Trace {
		r.noteTrace(s, e, &e.Trace[i])
	}
	if len(e.DroppedEntries) > 0 {
		r.dropped(s, e)
	}
	for i := range slices.Backward(e.Changes) { // later notes take precedence, so the first change is recorded last
		r.noteChange(e, &e.Changes[i])
	}
	switch e.EffectiveKind() {
	case event.Apply:
		r.applied(s, e)
	case event.ClientResponse, event.ClientTimeout:
		r.noteResponse(s, e)
	case event.WatchEvent:
		r.noteWatch(s, e)
	case event.Lost:
		if e.Err == apierr.ErrClusterIDMismatch {
			r.note(e, Situation{Kind: ClusterIDMismatch, Member: r.conn.foreign(e.Msg.From, e.Msg.To)})
		}
	case event.SnapshotInstall:
		r.note(e, Situation{Kind: SnapshotInstalled, Member: e.Member})
	case event.MemberStop:
		r.note(e, Situation{Kind: MemberRemoved, Member: e.Member})
	}
	if e.Note.Code == event.ExitedCleanly {
		r.note(e, Situation{Kind: ShutDown, Member: e.Note.Member})
	}
	if e.Lock != nil {
		r.noteLock(s, e)
	}
	if e.DiskFailed {
		r.note(e, Situation{Kind: DiskError, Member: e.Member})
	}
}

// note records a situation produced by e.
func (r *Reader) note(e *event.Event, m Situation) {
	m.Event, m.At = e.ID, e.At
	r.notes = append(r.notes, m)
}

// noteTrace records the situation for a Raft trace event, if there is one.
func (r *Reader) noteTrace(s *Instant, e *event.Event, f *raft.TraceEvent) {
	switch f.Kind {
	case raft.TraceElected:
		r.note(e, Situation{Kind: Elected, Member: e.Member, Term: f.Term, Voters: f.Total})
	case raft.TraceVoteRejected:
		if !f.PreVote && f.Rule.ID == "vote-once" {
			r.note(e, Situation{Kind: AlreadyVoted, Member: e.Member, Peer: f.Peer, Term: f.Term})
		}
	case raft.TraceAppendRejected:
		if f.Rule.ID != "append-entry-missing" { // rejections by a follower that merely lags are routine
			r.note(e, Situation{Kind: LogMismatch, Member: e.Member, Peer: f.Peer})
		}
	case raft.TraceCommit:
		if f.Total > 0 {
			r.committed(s, e, f)
		}
	case raft.TraceStepDown:
		if raft.Role(f.Aux) == raft.Leader {
			r.noteStepDown(e, f)
		}
	}
}

// noteStepDown records why a leader stepped down.
func (r *Reader) noteStepDown(e *event.Event, f *raft.TraceEvent) {
	for i := range e.Trace {
		if e.Trace[i].Kind == raft.TraceQuorumLost {
			r.note(e, Situation{Kind: CheckQuorumFailed, Member: e.Member, Term: f.Term})
			return
		}
	}
	term := f.Term
	for i := range e.Trace {
		if e.Trace[i].Kind == raft.TraceTerm {
			term = e.Trace[i].Term
		}
	}
	m := Situation{Kind: SteppedDown, Member: e.Member, Term: term}
	if lead := r.conn.Leader; lead != nil && lead.ID != e.Member && lead.Raft.Term >= term {
		m.Peer = lead.ID
	}
	r.note(e, m)
}

// committed records the latest client write among the newly committed entries. Conditional writes are skipped, because
// their outcome is not known until they are applied.
func (r *Reader) committed(s *Instant, e *event.Event, f *raft.TraceEvent) {
	m := r.conn.Member(e.Member)
	for i := f.Index; m != nil && i > raft.Index(f.Aux); i-- {
		entry, ok := m.Raft.Entry(i)
		if !ok {
			return
		}
		if o := opOf(s.View, entry.Term, i); o != nil && o.State == api.OpDone && o.ReturnEvent < e.ID {
			return // a restarted leader commits old entries again
		}
		if v := r.WriteOf(s.View, &entry); !v.IsZero() && !v.Conditional {
			r.note(e, Situation{Kind: Committed, Member: e.Member, Value: v, Term: entry.Term, Index: i, Voters: f.Total})
			return
		}
	}
}

// dropped records a log truncation: the latest client write that was removed, and the number of removed writes.
func (r *Reader) dropped(s *Instant, e *event.Event) {
	writes := 0
	for i := range e.DroppedEntries {
		if !r.WriteOf(s.View, &e.DroppedEntries[i]).IsZero() {
			writes++
		}
	}
	for i := len(e.DroppedEntries) - 1; i >= 0; i-- {
		gone := &e.DroppedEntries[i]
		v := r.WriteOf(s.View, gone)
		if v.IsZero() {
			continue
		}
		m := Situation{Kind: LogTruncated, Member: e.Member, Value: v, Term: gone.Term, Index: gone.Index, N: writes}
		if kept, ok := r.replacement(s, e, gone.Index); ok {
			m.Kind, m.N, m.Replacement = EntryReplaced, 0, r.WriteOf(s.View, &kept)
			m.Term, m.Index = kept.Term, kept.Index
		}
		r.note(e, m)
		return
	}
}

// replacement returns the latest committed write at or after index from in the message that caused a truncation.
func (r *Reader) replacement(s *Instant, e *event.Event, from raft.Index) (raft.Entry, bool) {
	if e.Msg == nil {
		return raft.Entry{}, false
	}
	for i := len(e.Msg.Entries) - 1; i >= 0; i-- {
		entry := &e.Msg.Entries[i]
		if entry.Index >= from && entry.Index <= e.Msg.Commit && !r.WriteOf(s.View, entry).IsZero() {
			return *entry, true
		}
	}
	return raft.Entry{}, false
}

// applied records a write, compaction or lease expiry applied by the leader, or a membership change applied by any
// member.
func (r *Reader) applied(s *Instant, e *event.Event) {
	m, applied := r.conn.Member(e.Member), e.Applied()
	if m == nil {
		return
	}
	entry, ok := m.Raft.Entry(applied.Index)
	switch {
	case !ok || entry.Term != applied.Term:
	case entry.Type != raft.EntryNormal:
		r.noteConfChange(s, e, &entry)
	case m.IsLeader():
		if v := r.WriteOf(s.View, &entry); !v.IsZero() {
			if v.Conditional {
				return
			}
			r.note(e, Situation{Kind: Applied, Member: e.Member, Value: v, Index: entry.Index, Term: entry.Term})
			return
		}
		r.noteCleanup(s, e, &entry)
	}
}

// noteCleanup records a compaction or a lease expiry. Leases revoked by a client are ignored.
func (r *Reader) noteCleanup(s *Instant, e *event.Event, entry *raft.Entry) {
	info := logentry.Decode(entry)
	switch {
	case e.Err != "":
	case info.Kind == logentry.Compact:
		r.note(e, Situation{Kind: Compacted, Member: e.Member, N: int(info.Number)})
	case e.Applied().LeasesExpired && opOf(s.View, entry.Term, entry.Index) == nil:
		m, ok := r.conn.overdue(info.Number)
		if !ok {
			m = Situation{Kind: LeaseExpired, Member: e.Member, Client: r.conn.owner(info.Number)}
		}
		r.note(e, m)
	}
}

// noteConfChange records an applied configuration change. Members may apply it much later, or again after a restart, so
// it is recorded only until the client has received its response.
func (r *Reader) noteConfChange(s *Instant, e *event.Event, entry *raft.Entry) {
	c, err := raft.DecodeConfChange(entry.Type, entry.Data)
	o := find(s.View, e.Op)
	if err != nil || e.Err != "" || o == nil || o.State == api.OpDone && o.ReturnEvent < e.ID {
		return
	}
	for _, one := range c.Changes {
		if int(one.Type) < len(changes) && changes[one.Type] != Nothing {
			m := Situation{Kind: changes[one.Type], Member: one.Node, Index: entry.Index, Term: entry.Term}
			m.NewMember = m.Kind == VoterAdded && o.Kind() == opcode.ClientMemberAdd
			r.note(e, m)
		}
	}
}

// changes maps each type of configuration change to its Kind.
var changes = [...]Kind{
	raft.ConfChangeAddNode: VoterAdded, raft.ConfChangeRemoveNode: MemberRemoved, raft.ConfChangeUpdateNode: Nothing,
	raft.ConfChangeAddLearnerNode: LearnerAdded,
}
