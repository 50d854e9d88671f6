package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// applyRecorder stands in for both Raft and the handler of an applyLoop.
type applyRecorder struct {
	unsynced bool
	entries  []raft.Index
	reported raft.Index
}

func (r *applyRecorder) hasUnsyncedEntries(uint64) bool { return r.unsynced }
func (r *applyRecorder) appliedTo(index raft.Index)     { r.reported = index }
func (r *applyRecorder) entryApplied(*event.Event)      {}

func (r *applyRecorder) applyEntry(entry raft.Entry, _ *event.Event) (uint64, *api.Response) {
	r.entries = append(r.entries, entry.Index)
	return uint64(entry.Index), &api.Response{}
}

func newApplyLoop(f *fixture, entries ...raft.Entry) (*applyLoop, *applyRecorder) {
	a, r := &applyLoop{}, &applyRecorder{}
	a.inject(f.env, r, f.state, f.lock, f.proposer, r)
	a.enqueue(entries, 1, newEvent())
	return a, r
}

func applyAll(f *fixture, a *applyLoop) {
	for a.schedule(); f.hasTask(event.Apply); {
		f.takeTask(event.Apply)
		a.applyNext(newEvent())
	}
}

func TestApplyLoopAppliesInOrder(t *testing.T) {
	f := newFixture(t, config.Config{})
	a, r := newApplyLoop(f, raft.Entry{Index: 1}, raft.Entry{Index: 2}, raft.Entry{Index: 3})
	f.proposer.register(proposal{Request: request(9, nil), id: 3})
	a.discardThrough(1)
	applyAll(f, a)
	equal(t, "applied entries", r.entries, []raft.Index{2, 3})
	indexes := []raft.Index{f.state.applied, raft.Index(f.state.kv.ConsistentIndex()), r.reported}
	equal(t, "applied, consistent and reported index", indexes, []raft.Index{3, 3, 3})
	f.response(9)
}

func TestApplyLoopWaitsForTheBackendLock(t *testing.T) {
	f := newFixture(t, config.Config{})
	a, r := newApplyLoop(f, raft.Entry{Index: 1})
	a.schedule()
	f.lock.committing = true
	applyAll(f, a)
	equal(t, "applied while locked", r.entries, nil)
	f.lock.committing = false
	applyAll(f, a)
	equal(t, "applied", r.entries, []raft.Index{1})
}

func TestApplyLoopDelaysAConfChangeUntilTheLogIsDurable(t *testing.T) {
	f := newFixture(t, config.Config{})
	a, r := newApplyLoop(f, raft.Entry{Index: 1}, raft.Entry{Index: 2, Type: raft.EntryConfChange})
	r.unsynced = true
	applyAll(f, a)
	equal(t, "applied before the fsync", r.entries, []raft.Index{1})
	r.unsynced = false
	applyAll(f, a)
	equal(t, "applied", r.entries, []raft.Index{1, 2})
}
