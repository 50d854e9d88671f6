package server

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
)

// defragRun is a defragmentation between two steps.
type defragRun struct {
	*api.Request                // the client's request for it
	done, total  int            // rows copied, and how many there are
	limit        int            // rows in a step
	stalled      []*api.Request // that came meanwhile
}

// defragSteps is in how many steps a small file is copied at least, so that something can happen in between.
const defragSteps = 3

// copyTime is how long a step takes. Each step of a large copy is a commit, which a slow disk delays; a small copy has
// one commit, and startDefrag has waited for that before the first step.
func (m *Server) copyTime() clock.Time {
	if m.defrag.limit < mvcc.DefragBatch {
		return m.config.Timing.Fsync
	}
	return m.fsyncTime(mvcc.DeviceFile)
}

// startDefrag stops the work on the store and begins to copy it.
func (m *Server) startDefrag(o *api.Request, e *event.Event) {
	rows, err := m.store.RowCount()
	if err != nil {
		m.host.Respond(o.ID, &api.Response{Err: apierr.Message(err)}, e.ID)
		return
	}
	rows += m.store.Pending()
	limit := min(mvcc.DefragBatch, rows/defragSteps+1)
	m.defrag = &defragRun{Request: o, total: rows, limit: limit}
	e.Note.Code = event.DefragStarted
	m.after(m.fsyncTime(mvcc.DeviceFile), event.Task{Kind: event.DefragStep, Op: o.ID, Cause: e.ID})
}

// defragStep copies rows; with the last ones the copy takes the place of the file, and the work goes on.
func (m *Server) defragStep(e *event.Event) bool {
	if m.defrag == nil {
		return false
	}
	if m.batch { // a commit that was running has the lock
		m.after(m.copyTime(), event.Task{Kind: event.DefragStep, Op: e.Op, Cause: e.Causes[0]})
		return false
	}
	done, err := m.store.DefragStep(m.defrag.limit)
	if m.store.Err() != nil {
		return true
	}
	answer := &api.Response{Rev: m.store.Revision()}
	if err != nil {
		e.Note.Code, e.Err, answer.Err = event.DefragNoSpace, err.Error(), err.Error()
		m.endDefrag(answer, e)
		return true
	}
	m.defrag.done = min(m.defrag.done+m.defrag.limit, m.defrag.total)
	e.Payload = event.Count(m.defrag.done)
	if !done {
		m.after(m.copyTime(), event.Task{Kind: event.DefragStep, Op: e.Op, Cause: e.ID})
		return true
	}
	e.Note.Code = event.DefragDone
	m.endDefrag(answer, e)
	return true
}

// endDefrag answers the client, and goes on with what has waited.
func (m *Server) endDefrag(answer *api.Response, e *event.Event) {
	run := m.defrag
	m.defrag = nil
	m.host.Respond(run.ID, answer, e.ID)
	for _, r := range run.stalled {
		m.serve(r, e)
	}
	m.serveReads(e)
	m.wantInstall(e.ID)
	m.wantApply()
	m.wantBatch(e)
}
