package whatif

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/trace"
)

// request is the symptom of one request that fails, is slow, or reads a stale value. A replay lacks it if the request
// succeeds in normal time, or in less than half of the time that it took in the original run.
type request struct {
	call   *control.Command // command that sent the request
	offset api.OpID         // position of the request among those that call sent
	stale  bool             // whether the symptom is a stale result

	sentAt clock.Time
	normal clock.Time // highest latency in a healthy cluster
	limit  clock.Time // latency beyond which a replay need not wait
}

// newRequest returns the symptom of op, or nil if the command that sent it is no longer known.
func newRequest(s *session.Session, op *api.Op, stale bool) symptom {
	e := s.Event(op.CallEvent)
	if e == nil || e.Command() == nil || e.Command().ClientAction == nil || op.Parent != 0 {
		return nil
	}
	t := &s.View().Config.Timing
	// A write through a follower takes four hops, and may wait for an fsync in progress on each of three members.
	normal := 2*t.Client + 5*t.LinkMax + 6*t.Fsync + t.Tick
	return &request{
		call: e.Command(), offset: op.ID - e.Op, stale: stale, sentAt: e.At, normal: normal, limit: t.Request + normal,
	}
}

func (r *request) span() (from, until clock.Time) { return r.sentAt, r.sentAt + r.limit }

func (r *request) requires() requirement {
	if r.stale {
		return noFault
	}
	return anyFault
}

func (r *request) observe(s *session.Session, e *event.Event, seen *observation) {
	if e != nil && seen.opID == 0 && e.At >= r.sentAt && r.sentBy(e.Command()) {
		seen.opID = e.Op + r.offset
	}
	if seen.opID == 0 || e != nil && (e.Op != seen.opID || e.Kind != event.ClientResponse) {
		return
	}
	v := s.View()
	if ops, ended := v.OpsInRange(api.OpRange{First: seen.opID, Last: seen.opID}); ended && len(ops) > 0 {
		seen.op, seen.decided = ops[0], true
		seen.stale = r.stale && trace.Classify(v, seen.op) >= trace.StaleSerializable
	}
}

// sentBy reports whether the command c of a replay is the one that sent the request. c may be nil.
func (r *request) sentBy(c *control.Command) bool {
	if c == nil || c.ClientAction == nil {
		return false
	}
	// A workload generates its requests anew in each replay. Its next request of the same kind stands in for this one.
	return c.ClientAction == r.call.ClientAction ||
		c.Generated && r.call.Generated && c.Kind == r.call.Kind && c.ClientAction.Client == r.call.ClientAction.Client
}

func (r *request) calibrate(seen *observation) {
	if r.stale {
		return
	}
	took := r.limit
	if seen.op != nil && seen.op.State != api.OpFailed {
		took = seen.op.ReturnTime - seen.op.CallTime
	}
	r.limit = max(r.normal, took/2)
	if seen.op != nil && seen.op.State == api.OpUnknown { // the client may have given up early
		r.limit = max(r.limit, 2*r.normal)
	}
}

func (r *request) present(seen *observation, _ clock.Time) bool {
	if r.stale {
		return seen.stale
	}
	return seen.op == nil || seen.op.State != api.OpDone || seen.op.ReturnTime-seen.op.CallTime > r.limit
}

func (r *request) outcome(seen *observation, _ clock.Time) Outcome {
	if r.stale {
		return Outcome{Kind: DoesNotHappen}
	}
	return Outcome{Kind: RequestSucceeds, Time: seen.op.ReturnTime - seen.op.CallTime}
}
