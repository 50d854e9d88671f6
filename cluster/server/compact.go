package server

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// compactSleep is how long etcd rests between two batches of a compaction.
const compactSleep = 10 * clock.Millisecond

// compact gives up the history before a revision. The mark is in the file before anything is deleted; the rows go
// in batches behind it, and a client that has asked for a physical compaction waits for the last.
func (m *Server) compact(r *pb.CompactionRequest, id uint64, e *event.Event) *api.Response {
	if err := m.store.Compact(r.Revision); err != nil {
		return m.refusal(err, e)
	}
	m.wantCompact(e.ID)
	if r.Physical && m.store.Compacting() {
		m.physical = append(m.physical, id)
		return nil
	}
	return m.compacted(r.Revision)
}

func (m *Server) compacted(rev int64) *api.Response {
	return &api.Response{Rev: m.store.Revision(), Result: api.Result{Compacted: rev}}
}

// wantCompact schedules the next batch of a compaction, if one is left to do.
func (m *Server) wantCompact(by uint64) {
	if !m.compacting && m.store.Compacting() {
		m.compacting = true
		at := m.config.Timing.Fsync + compactSleep
		m.after(at, event.Task{Kind: event.CompactBatch, Cause: by})
	}
}

// compactBatch deletes one batch in one transaction of the file; dying before leaves the file of the batch before.
func (m *Server) compactBatch(e *event.Event) bool {
	m.compacting = false
	if m.batch || m.defrag != nil {
		m.wantCompact(e.Causes[0])
		return false
	}
	if !m.store.Compacting() {
		return false
	}
	done, err := m.store.CompactStep(m.config.Flags.CompactionBatchLimit)
	if err != nil {
		return true
	}
	rev := m.store.CompactRevision()
	e.Payload = &event.Revision{Rev: rev}
	m.wantCompact(e.ID)
	if !done {
		return true
	}
	e.Note.Code = event.CompactionDone
	for _, id := range m.physical {
		m.answer(id, m.compacted(rev), e)
	}
	m.physical = nil
	return true
}

// compactor is what a member remembers for its auto-compaction.
type compactor struct {
	at      clock.Time // of the next look; 0: none is planned
	revs    []int64    // periodic: the revisions at the last looks, oldest first
	last    int64      // the revision that was compacted last
	success clock.Time // when that was, by the member's clock
	warm    bool       // the retention has passed once
}

// planCompactor schedules the next look; fresh forgets the earlier ones, as at a start of the member.
func (m *Server) planCompactor(fresh bool, by uint64) {
	if fresh {
		m.auto = compactor{success: m.clock.At(m.host.Now())}
		if m.config.Flags.AutoCompactionRetention > 0 && m.config.Flags.Mode() == config.ModePeriodic {
			m.auto.revs = []int64{m.store.Revision()}
		}
	}
	m.auto.at = m.plan(event.AutoCompact, m.config.Flags.CompactorEvery(), 0, by)
}

// autoCompact is one look of the compactor: every member takes it, and the leader may ask for a compaction.
func (m *Server) autoCompact(e *event.Event) bool {
	if !due(&m.auto.at, m.host.Now()) {
		return false
	}
	rev := m.autoRevision()
	m.planCompactor(false, 0)
	if rev <= 0 || rev == m.auto.last || !m.leads() {
		return false
	}
	m.auto.warm, m.auto.last, m.auto.success = true, rev, m.clock.At(m.host.Now())
	e.Payload = &event.Revision{Rev: rev}
	m.propose(&pb.InternalRaftRequest{Compaction: &pb.CompactionRequest{Revision: rev}})
	m.drain(e)
	return true
}

// autoRevision returns the revision up to which the flags want a compaction; 0 is none. A periodic compactor waits its
// whole retention for the first time, and then compacts at least every hour.
func (m *Server) autoRevision() int64 {
	f := &m.config.Flags
	if f.Mode() == config.ModeRevision {
		return m.store.Revision() - f.AutoCompactionRetention
	}
	rev := m.auto.revs[0]
	keep := int(clock.Time(f.AutoCompactionRetention)/f.CompactorEvery()) + 1
	m.auto.revs = append(slices.Clip(m.auto.revs), m.store.Revision())
	if len(m.auto.revs) > keep {
		m.auto.revs = m.auto.revs[1:]
	}
	wait := clock.Time(f.AutoCompactionRetention)
	if m.auto.warm {
		wait = min(wait, config.CompactAtMost)
	}
	if m.clock.At(m.host.Now())-m.auto.success < wait {
		return 0
	}
	return rev
}
