package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// wantApply schedules the next entry unless one is under way or a backend commit holds the batch transaction.
func (m *Server) wantApply() {
	if m.applying || m.batch || m.defrag != nil || len(m.committed) == 0 || m.confWaits() {
		return
	}
	m.applying = true
	next := &m.committed[0]
	w := event.Task{Kind: event.Apply, Op: m.host.RequestOf(next.Term, next.Index), Cause: m.knownBy}
	m.after(m.config.Timing.Apply, w)
}

// changesConf says whether an entry holds a change of the configuration.
func changesConf(e raft.Entry) bool { return e.Type != raft.EntryNormal }

// confWaits says whether the next entry is a configuration change that must wait until the entries being saved are
// durable. If it took effect first, a power cut could leave the new voters in the database, but cut entries from the
// log that those voters have. They would refuse this member their votes, and not campaign themselves, because they have
// not heard that they vote: no leader could ever be elected. etcd restarts with the configuration of its log instead.
func (m *Server) confWaits() bool {
	p := &m.ready
	return changesConf(m.committed[0]) && p.seq != 0 && p.seq <= m.confAfter && !p.durable && len(p.entries) > 0
}

// apply changes the store by one committed entry, exactly once and in order; the consistent index moves with it.
func (m *Server) apply(e *event.Event) bool {
	m.applying = false
	if len(m.committed) == 0 || m.batch || m.defrag != nil {
		return false
	}
	if !m.config.On(config.RuleApplyInOrder) {
		m.overtake()
	}
	entry := m.committed[0]
	m.committed = m.committed[1:]
	applied := &event.Applied{Term: entry.Term, Index: entry.Index}
	e.Payload = applied
	m.store.SetConsistentIndex(uint64(entry.Index), uint64(entry.Term))
	id, r := m.carry(&entry, e)
	if m.store.Err() != nil {
		return true
	}
	if r != nil {
		m.answer(id, r, e)
	}
	applied.Rev, applied.Hash, applied.Auth = m.store.Revision(), m.store.Digest(), m.auth.Digest()
	m.applied = entry.Index
	m.node.Applied(entry.Index)
	m.offer()
	m.drain(e)
	m.wantSnapshot(e)
	m.serveReads(e)
	m.serveEarly(e)
	m.answerBehind(e)
	m.checkOn(atNow, e)
	m.pushWatches(e)
	m.wantBatch(e)
	m.wantApply()
	return true
}

// overtake lets the second of the waiting entries take effect before the first.
func (m *Server) overtake() {
	if len(m.committed) < 2 {
		return
	}
	a, b := &m.committed[0], &m.committed[1]
	if a.Type == raft.EntryNormal && b.Type == raft.EntryNormal {
		a.Data, b.Data = b.Data, a.Data
	}
}

// carry applies an entry: a change of the configuration, or a request to the store.
func (m *Server) carry(entry *raft.Entry, e *event.Event) (uint64, *api.Response) {
	if entry.Type != raft.EntryNormal {
		return m.configure(entry, e)
	}
	return m.effect(entry, e)
}

// wantBatch schedules the backend commit: on the next beat of the batch interval, or at once when the batch is full,
// deletes rows, which its buffer cannot hide from readers, or changes users or roles.
func (m *Server) wantBatch(e *event.Event) {
	pending := m.store.Pending()
	if m.batch || m.defrag != nil || pending == 0 {
		return
	}
	now := pending >= m.config.Timing.BatchLimit || m.store.CommitDue() || m.commitNow
	if m.batchDue && !now {
		return
	}
	at := (m.host.Now()/m.config.Timing.BatchInterval + 1) * m.config.Timing.BatchInterval
	if now {
		at = m.host.Now()
	}
	m.batchDue = true
	m.host.Schedule(at, event.Task{Kind: event.BatchStart, Cause: e.ID})
}

// batchStart locks the batch transaction: nothing is applied until the commit is done.
func (m *Server) batchStart(e *event.Event) bool {
	m.batchDue = false
	if m.batch || m.defrag != nil || m.store.Pending() == 0 {
		return false
	}
	m.batch, m.commitNow = true, false
	e.Payload = event.Count(m.store.Pending())
	m.after(m.fsyncTime(mvcc.DeviceFile), event.Task{Kind: event.BatchDone, Cause: e.ID})
	return true
}

// batchDone is the moment of the bbolt commit: a member that dies before keeps the file of the last commit. With every
// rule in force one transaction holds the whole batch.
func (m *Server) batchDone(e *event.Event) bool {
	pending := m.store.Pending()
	e.Payload = event.Count(pending)
	saved := m.store.SavedIndex() == m.store.ConsistentIndex()
	done, err := m.store.CommitStep()
	if err != nil {
		return true
	}
	e.Payload = event.Count(pending - m.store.Pending())
	switch {
	case done && saved:
		e.Note.Code = event.IndexAlreadyCommitted
	case !done && m.store.SavedIndex() == m.store.ConsistentIndex():
		e.Note.Code = event.IndexAheadOfData
	case !done:
		e.Note.Code = event.PartialCommit
	}
	if !done {
		m.after(m.config.Timing.Fsync, event.Task{Kind: event.BatchDone, Cause: e.ID})
		return true
	}
	m.batch = false
	m.wantInstall(e.ID)
	m.wantApply()
	return true
}

// waiter is a client request that a member holds until its entry is applied or a leader is known.
type waiter struct {
	*api.Request
	id  uint64 // the header of the entry
	err string // what the client is told when the entry is applied; empty: the result

	checked uint64 // of a login: the auth revision at which the password was right

	data   []byte           // while no leader is known: what Raft will get, an entry
	change *raft.ConfChange // or a change of the members
}
