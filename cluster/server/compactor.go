package server

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
)

// compactor applies compaction requests, and then deletes the compacted revisions from the backend in batches.
type compactor struct {
	*env
	state    *stateMachine
	lock     *backendLock
	proposer *proposer

	scheduled bool     // whether a CompactBatch task is pending
	physical  []uint64 // IDs of the requests that wait until all batches are done
}

// compactionSleepInterval is etcd's pause between two batches.
const compactionSleepInterval = 10 * clock.Millisecond

func (c *compactor) inject(v *env, sm *stateMachine, lock *backendLock, p *proposer) {
	c.env, c.state, c.lock, c.proposer = v, sm, lock, p
}

func (c *compactor) unshare() { c.physical = slices.Clone(c.physical) }

// applyCompaction discards the history before a revision. The compaction revision is persisted before anything is
// deleted. For a physical compaction it returns nil, and the response follows the last batch.
func (c *compactor) applyCompaction(r *pb.CompactionRequest, requestID uint64, e *event.Event) *api.Response {
	if err := c.state.kv.Compact(r.Revision); err != nil {
		return c.state.errorResponse(err, e)
	}
	c.schedule(e.ID)
	if r.Physical && c.state.kv.Compacting() {
		c.physical = append(c.physical, requestID)
		return nil
	}
	return c.newResponse(r.Revision)
}

func (c *compactor) newResponse(compacted int64) *api.Response {
	return &api.Response{Rev: c.state.kv.Revision(), Result: api.Result{Compacted: compacted}}
}

// reset is called after the backend has been replaced. It resumes any compaction that is unfinished in the new backend.
func (c *compactor) reset(cause uint64) {
	c.physical = nil
	c.schedule(cause)
}

// schedule schedules the next batch if a compaction is unfinished.
func (c *compactor) schedule(cause uint64) {
	if !c.scheduled && c.state.kv.Compacting() {
		c.scheduled = true
		c.after(c.config.Timing.Fsync+compactionSleepInterval, event.Task{Kind: event.CompactBatch, Cause: cause})
	}
}

// step deletes one batch of revisions in one backend transaction.
func (c *compactor) step(e *event.Event) bool {
	c.scheduled = false
	if c.lock.held() {
		c.schedule(e.Causes[0])
		return false
	}
	if !c.state.kv.Compacting() {
		return false
	}
	done, err := c.state.kv.CompactStep(c.config.Flags.CompactionBatchLimit)
	if err != nil {
		return true // the store keeps the error, and the process ends after this event
	}
	rev := c.state.kv.CompactRevision()
	e.Payload = &event.Revision{Rev: rev}
	c.schedule(e.ID)
	if done {
		e.Note.Code = event.CompactionDone
		for _, id := range c.physical {
			c.proposer.trigger(id, c.newResponse(rev), e)
		}
		c.physical = nil
	}
	return true
}

// isWaiting reports whether op is a physical compaction that has been applied and is waiting for the last batch.
func (c *compactor) isWaiting(op api.OpID) bool { return c.proposer.isWaitingFor(op, c.physical) }
