package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// defragmenter rewrites the backend into a new file. It holds the backendLock throughout, which blocks reads and
// applies.
type defragmenter struct {
	*env
	state   *stateMachine
	dir     *DataDir
	lock    *backendLock
	handler defragHandler

	run *defragRun // nil if no defragmentation is in progress
}

// defragHandler resumes the work that a defragmentation has blocked.
type defragHandler interface {
	defragFinished(blocked []*api.Request, e *event.Event)
}

// defragRun is the progress of one defragmentation.
type defragRun struct {
	request       *api.Request
	copied, total int            // numbers of rows
	rowsPerStep   int            // at most mvcc.DefragBatch
	blocked       []*api.Request // requests that arrived meanwhile; copy-on-write
}

// minDefragSteps is the number of steps in which a small backend is copied, so that faults can occur in between.
const minDefragSteps = 3

func (d *defragmenter) inject(v *env, sm *stateMachine, dir *DataDir, lock *backendLock, h defragHandler) {
	d.env, d.state, d.dir, d.lock, d.handler = v, sm, dir, lock, h
}

func (d *defragmenter) unshare() {
	if d.run != nil {
		run := *d.run
		d.run = &run
	}
}

// start takes the lock and schedules the first step.
func (d *defragmenter) start(req *api.Request, e *event.Event) {
	rows, err := d.state.kv.RowCount()
	if err != nil {
		d.respond(req, &api.Response{Err: apierr.Message(err)}, e)
		return
	}
	rows += d.state.kv.Pending()
	d.run = &defragRun{request: req, total: rows, rowsPerStep: min(mvcc.DefragBatch, rows/minDefragSteps+1)}
	d.lock.defragmenting = true
	e.Note.Code = event.DefragStarted
	d.after(d.dir.fsyncTime(mvcc.DeviceFile), event.Task{Kind: event.DefragStep, Op: req.ID, Cause: e.ID})
}

// block queues req if it needs the backend during a defragmentation, and reports whether it did. Proposals are not
// blocked here; they wait in the applyLoop.
func (d *defragmenter) block(req *api.Request) bool {
	if d.run == nil || req.Kind() == opcode.ClientEndpointStatus || req.IsProposal() {
		return false
	}
	d.run.blocked = append(slices.Clip(d.run.blocked), req)
	return true
}

// step copies the next batch of rows to the new file. Once all rows are copied, the new file replaces the backend.
func (d *defragmenter) step(e *event.Event) bool {
	run := d.run
	if run == nil {
		return false
	}
	if d.lock.committing { // a commit that had already started finishes first
		d.scheduleStep(e.Op, e.Causes[0])
		return false
	}
	done, err := d.state.kv.DefragStep(run.rowsPerStep)
	if d.state.kv.Err() != nil {
		return true // the process ends after this event
	}
	resp := d.state.newResponse()
	if err != nil {
		e.Note.Code, e.Err, resp.Err = event.DefragNoSpace, err.Error(), err.Error()
		d.finish(resp, e)
		return true
	}
	run.copied = min(run.copied+run.rowsPerStep, run.total)
	e.Payload = event.Count(run.copied)
	if !done {
		d.scheduleStep(e.Op, e.ID)
		return true
	}
	e.Note.Code = event.DefragDone
	d.finish(resp, e)
	return true
}

// scheduleStep schedules the next step of a defragmentation. For a large backend every step ends in a commit, so a slow
// disk delays every step. A small backend needs only one commit, whose delay is added by the start method.
func (d *defragmenter) scheduleStep(op api.OpID, cause uint64) {
	delay := d.config.Timing.Fsync
	if d.run.rowsPerStep >= mvcc.DefragBatch {
		delay = d.dir.fsyncTime(mvcc.DeviceFile)
	}
	d.after(delay, event.Task{Kind: event.DefragStep, Op: op, Cause: cause})
}

// finish releases the lock and responds to the client.
func (d *defragmenter) finish(resp *api.Response, e *event.Event) {
	run := d.run
	d.run, d.lock.defragmenting = nil, false
	d.respond(run.request, resp, e)
	d.handler.defragFinished(run.blocked, e)
}

// cancel drops a request that is waiting for the defragmentation to finish. The defragmentation itself cannot be
// canceled.
func (d *defragmenter) cancel(op api.OpID) {
	if d.run != nil {
		d.run.blocked = withoutRequest(d.run.blocked, op)
	}
}

func (d *defragmenter) resetConnections(cause uint64) {
	if d.run != nil {
		for _, req := range append(slices.Clip(d.run.blocked), d.run.request) {
			d.resetConnection(req, false, cause)
		}
	}
}
