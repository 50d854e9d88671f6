package server

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// The comparisons that a leader makes from time to time, and that a member makes before it starts again.
const (
	atNow        = iota // of all data, at the newest revision
	atCompaction        // of the newest compaction that was hashed
	comparisons
)

// hashCheck is a comparison of the members' data that is under way.
type hashCheck struct {
	own     mvcc.RevisionHash
	by      uint64    // the event that began it
	silent  []raft.ID // members that have not answered yet
	answers []peerHash
	read    uint64     // the ReadIndex that shows how far the leader must have applied before it judges; 0: not asked yet
	sure    bool       // the ReadIndex is answered
	index   raft.Index // with this index
}

// peerHash is what one member answered.
type peerHash struct {
	member   raft.ID
	hash     mvcc.RevisionHash
	revision int64 // of the member's store, when it answered
}

// planChecks schedules the next comparisons that the flags want.
func (m *Server) planChecks(by uint64) {
	m.checkAt = m.plan(event.CorruptCheck, m.config.Flags.CorruptCheckTime, atNow, by)
	m.judgeAt = m.plan(event.CorruptCheck, m.config.Flags.CompactHashCheckTime, atCompaction, by)
}

// plan schedules work by the member's own clock and returns when it is due; 0 is never.
func (m *Server) plan(kind event.Kind, every clock.Time, which api.OpID, by uint64) clock.Time {
	if every == 0 {
		return 0
	}
	at, ok := m.clock.When(m.clock.At(m.host.Now()) + every)
	if !ok {
		return 0
	}
	m.host.Schedule(at, event.Task{Kind: kind, Cause: by, Op: which})
	return at
}

// due says whether the time has come, and clears it: work that was planned twice is done once.
func due(at *clock.Time, now clock.Time) bool {
	if *at == 0 || *at > now {
		return false
	}
	*at = 0
	return true
}

// corruptCheck begins a comparison, if this member leads, or ends the wait for members that do not answer.
func (m *Server) corruptCheck(w *event.Task, e *event.Event) bool {
	which := int(w.Op) % comparisons
	e.Op = 0
	if int(w.Op) >= comparisons {
		return m.checkLate(which, w.Cause, e)
	}
	at, every := &m.checkAt, m.config.Flags.CorruptCheckTime
	if which == atCompaction {
		at, every = &m.judgeAt, m.config.Flags.CompactHashCheckTime
	}
	if !due(at, m.host.Now()) {
		return false
	}
	*at = m.plan(event.CorruptCheck, every, w.Op, 0)
	if !m.leads() || m.defrag != nil || m.checks[which] != nil {
		return false
	}
	own, ok := m.ownHash(which)
	if !ok {
		return false
	}
	e.Payload = &event.Revision{Rev: own.Revision, Hash: uint64(own.Hash)}
	m.checks[which] = m.askHashes(own, e.ID)
	m.after(m.config.Timing.Request, event.Task{Kind: event.CorruptCheck, Op: w.Op + comparisons, Cause: e.ID})
	m.checkOn(which, e)
	return true
}

func (m *Server) ownHash(which int) (mvcc.RevisionHash, bool) {
	if which == atCompaction {
		hashes := m.store.Hashes()
		if len(hashes) == 0 {
			return mvcc.RevisionHash{}, false
		}
		return hashes[len(hashes)-1], true
	}
	own, err := m.store.HashByRev(0)
	return own, err == nil
}

// askHashes asks all other members for their hash at the revision of own.
func (m *Server) askHashes(own mvcc.RevisionHash, by uint64) *hashCheck {
	c := &hashCheck{own: own, by: by}
	for i := range m.membership.Members {
		to := raft.ID(m.membership.Members[i].ID)
		w := event.Task{Kind: event.PeerRequest, Cause: by, Response: &api.Response{Rev: own.Revision}}
		if to != m.id && m.host.SendToPeer(to, w) {
			c.silent = append(c.silent, to)
		}
	}
	return c
}

// hashRequest answers another member with the hash at a revision.
func (m *Server) hashRequest(w *event.Task, e *event.Event) {
	out := &api.Response{Rev: m.store.Revision(), Count: w.Response.Rev}
	var err error
	if out.Hash, err = m.store.HashByRev(w.Response.Rev); err != nil {
		out.Err = apierr.Message(err)
	}
	e.Payload, e.Err = &event.Revision{Rev: w.Response.Rev}, out.Err
	m.host.SendToPeer(w.From, event.Task{Kind: event.PeerResponse, Cause: e.ID, Response: out})
}

// hashResponse takes in another member's hash, or that it has none, because it is behind or has compacted.
func (m *Server) hashResponse(w *event.Task, e *event.Event) bool {
	r := w.Response
	e.Payload, e.Err = &event.Revision{Rev: r.Count}, r.Err
	for which, c := range m.checks {
		if c == nil || c.own.Revision != r.Count || !slices.Contains(c.silent, w.From) {
			continue
		}
		next := *c
		next.silent = slices.DeleteFunc(slices.Clone(c.silent), func(id raft.ID) bool { return id == w.From })
		if r.Err == "" {
			next.answers = append(slices.Clip(c.answers), peerHash{w.From, r.Hash, r.Rev})
			slices.SortFunc(next.answers, func(a, b peerHash) int { return cmp.Compare(a.member, b.member) })
		}
		m.checks[which] = &next
		if m.checking {
			m.initialAnswer(e)
		} else {
			m.checkOn(which, e)
		}
		return true
	}
	return false
}

// checkLate goes on without the members that have not answered in time, or gives up when the ReadIndex has no answer
// either.
func (m *Server) checkLate(which int, by uint64, e *event.Event) bool {
	c := m.checks[which]
	if c == nil || c.by != by {
		return false
	}
	if len(c.silent) == 0 {
		m.checks[which] = nil
		return false
	}
	next := *c
	next.silent = nil
	m.checks[which] = &next
	m.after(m.config.Timing.Request, event.Task{Kind: event.CorruptCheck, Op: api.OpID(which + comparisons), Cause: by})
	m.checkOn(which, e)
	return true
}

// checkOn takes the next step of a comparison. If it is of all data, the leader judges only when it has applied what
// was committed when all had answered: other members may have been ahead of it.
func (m *Server) checkOn(which int, e *event.Event) {
	c := m.checks[which]
	switch {
	case c == nil || len(c.silent) > 0:
	case which == atCompaction:
		m.checks[which] = nil
		for _, id := range c.minority(m.id, len(m.membership.Members)) {
			m.corrupted(id, e)
		}
	case c.read == 0:
		next := *c
		next.read = m.requestID()
		m.checks[which] = &next
		_ = m.node.ReadIndex(next.read) // without an answer the comparison is given up
		m.drain(e)
	case c.sure && c.index <= m.applied:
		m.checks[which] = nil
		if id, wrong := c.differs(m.store.Revision(), m.store.CompactRevision()); wrong {
			m.corrupted(id, e)
		}
	}
}

// judges notes how far the leader must have applied before it judges.
func (m *Server) judges(rs raft.ReadState) {
	if c := m.checks[atNow]; c != nil && c.read != 0 && c.read == rs.Context {
		next := *c
		next.sure, next.index = true, rs.Index
		m.checks[atNow] = &next
	}
}

// differs returns the first member whose revision or compacted revision is above that of the leader, or whose data
// differs although it has compacted alike (etcd PeriodicCheck).
func (h *hashCheck) differs(revision, compacted int64) (raft.ID, bool) {
	for i := range h.answers {
		a := &h.answers[i]
		alike := a.hash.CompactRevision == h.own.CompactRevision
		if a.revision > revision || a.hash.CompactRevision > compacted || alike && a.hash.Hash != h.own.Hash {
			return a.member, true
		}
	}
	return raft.None, false
}

// minority lists the members whose hash of a compaction is not that of a majority. Without a majority no member can be
// blamed, and the alarm names none.
func (h *hashCheck) minority(self raft.ID, members int) (wrong []raft.ID) {
	all := []peerHash{{member: self, hash: h.own}}
	for i := range h.answers {
		if h.answers[i].hash.CompactRevision == h.own.CompactRevision {
			all = append(all, h.answers[i])
		}
	}
	votes := func(hash uint32) (n int) {
		for i := range all {
			if all[i].hash.Hash == hash {
				n++
			}
		}
		return n
	}
	if votes(h.own.Hash) == len(all) {
		return nil
	}
	decided := false
	for i := range all {
		if 2*votes(all[i].hash.Hash) > members {
			decided = true
		} else {
			wrong = append(wrong, all[i].member)
		}
	}
	if !decided {
		return []raft.ID{raft.None}
	}
	slices.Sort(wrong)
	return wrong
}

// corrupted raises the alarm about a member.
func (m *Server) corrupted(id raft.ID, e *event.Event) {
	e.Note = event.Note{Code: event.HashMismatch, Member: id}
	if !slices.Contains(m.alarms, api.Alarm{Member: id, Kind: api.AlarmCorrupt}) {
		m.propose(wire.ActivateAlarmRequest(api.Alarm{Member: id, Kind: api.AlarmCorrupt}))
		m.drain(e)
	}
}
