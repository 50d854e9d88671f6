package server

import (
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
)

// backendLock models the lock on etcd's batch transaction. While it is held, nothing else may write to the backend.
type backendLock struct {
	committing    bool // held by the batchTx; reads continue
	defragmenting bool // held by the defragmenter; reads wait too
}

func (l *backendLock) held() bool { return l.committing || l.defragmenting }

// batchTx commits the store's buffered writes to the backend in batches.
type batchTx struct {
	*env
	state *stateMachine
	dir   *DataDir
	lock  *backendLock

	scheduled bool // whether a BatchStart task is pending
	forced    bool // whether the next commit must start immediately
}

func (b *batchTx) inject(v *env, sm *stateMachine, dir *DataDir, lock *backendLock) {
	b.env, b.state, b.dir, b.lock = v, sm, dir, lock
}

// forceCommit makes the next call to schedule start a commit without waiting for the batch interval.
func (b *batchTx) forceCommit() { b.forced = true }

// reset forgets the scheduled commit after the backend has been replaced.
func (b *batchTx) reset() { b.scheduled = false }

// schedule schedules a commit for the next multiple of the batch interval. The commit starts immediately if it was
// forced, if the batch is full, or if the batch contains deletes, which the read buffer cannot represent.
func (b *batchTx) schedule(e *event.Event) {
	pending, t := b.state.kv.Pending(), &b.config.Timing
	if b.lock.held() || pending == 0 {
		return
	}
	at := b.now()
	if urgent := pending >= t.BatchLimit || b.state.kv.CommitDue() || b.forced; !urgent {
		if b.scheduled {
			return
		}
		at = (at/t.BatchInterval + 1) * t.BatchInterval
	}
	b.scheduled = true
	b.host.Schedule(at, event.Task{Kind: event.BatchStart, Cause: e.ID})
}

// startCommit takes the lock. No entries are applied until the commit has finished.
func (b *batchTx) startCommit(e *event.Event) bool {
	b.scheduled = false
	if b.lock.held() || b.state.kv.Pending() == 0 {
		return false
	}
	b.lock.committing, b.forced = true, false
	b.metrics.commitStart = b.now()
	e.Payload = event.Count(b.state.kv.Pending())
	b.after(b.dir.fsyncTime(mvcc.DeviceFile), event.Task{Kind: event.BatchDone, Cause: e.ID})
	return true
}

// finishCommit performs the bbolt commit and reports whether it released the backendLock. If the member crashes before
// this call, it restarts from the previous commit.
//
// A batch is normally one bbolt transaction. With certain safety rules disabled it is split into several, and
// finishCommit keeps the lock and schedules itself again until the last one is done.
func (b *batchTx) finishCommit(e *event.Event) (unlocked bool) {
	kv := b.state.kv
	pending := kv.Pending()
	e.Payload = event.Count(pending)
	indexWasSaved := kv.SavedIndex() == kv.ConsistentIndex()
	done, err := kv.CommitStep()
	if err != nil {
		return false // the store keeps the error, and the process ends after this event
	}
	e.Payload = event.Count(pending - kv.Pending())
	switch {
	case done && indexWasSaved:
		e.Note.Code = event.IndexAlreadyCommitted
	case !done && kv.SavedIndex() == kv.ConsistentIndex():
		e.Note.Code = event.IndexAheadOfData
	case !done:
		e.Note.Code = event.PartialCommit
	}
	if !done {
		b.after(b.config.Timing.Fsync, event.Task{Kind: event.BatchDone, Cause: e.ID})
		return false
	}
	b.lock.committing = false
	b.metrics.BackendCommit.Observe(b.now() - b.metrics.commitStart)
	return true
}
