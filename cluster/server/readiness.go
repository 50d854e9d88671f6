package server

import (
	"cmp"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/membershippb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// readiness decides when a starting member may serve clients, and holds the requests that arrive too early.
//
// An etcd member is ready once it has published its attributes through the log, which proves that there is a leader
// with a quorum and that all earlier entries have been applied. A ReadIndex request proves the same without adding an
// entry, so a simulated member uses one, and publishes only if the cluster does not know its name yet.
type readiness struct {
	*env
	raft    raftInterface
	state   *stateMachine
	handler requestHandler

	serving     bool
	restarted   bool // whether the member has run on this data directory before
	barrier     readBarrier
	sentAt      clock.Time // when the barrier was last requested
	sentTerm    raft.Term  // the term in which it was requested
	nextPublish clock.Time // earliest time at which to propose the attributes again

	held []*api.Request // waiting for the member to be ready, or for their auth token; copy-on-write
}

// requestHandler serves client requests.
type requestHandler interface {
	serve(req *api.Request, e *event.Event)
}

func (r *readiness) inject(v *env, node raftInterface, sm *stateMachine, h requestHandler) {
	r.env, r.raft, r.state, r.handler = v, node, sm, h
}

// advance checks whether the starting member can serve clients yet, and sends a ReadIndex request if one is needed to
// find out.
func (r *readiness) advance(e *event.Event) {
	if r.serving {
		return
	}
	status, self := r.raft.status(), r.state.cluster.Member(uint64(r.id))
	published := self != nil && self.Name != ""
	switch {
	case status.Lead == raft.None:
	case published && !r.restarted: // a new member has no earlier state to catch up with
		r.startServing(e)
	case !r.ruleOn(config.RuleNoop): // without no-op entries, the leader might never confirm a ReadIndex
		r.startServing(e)
	case !published: // wait for publish
	case status.Role == raft.Leader:
		if r.state.lessor.IsPrimary() { // the leader has applied an entry of its own term
			r.startServing(e)
		}
	case r.barrier.passed(r.state.applied):
		r.startServing(e)
	case !r.barrier.confirmed && (r.sentTerm != status.Term || r.now()-r.sentAt >= readIndexRetryTime):
		if r.sentTerm != status.Term { // annotate only the first attempt in each term
			e.Note.Code = cmp.Or(e.Note.Code, event.ReadinessPending)
		}
		r.barrier.id, r.sentAt, r.sentTerm = r.nextRequestID(), r.now(), status.Term
		r.raft.readIndex(r.barrier.id)
		r.raft.processReady(e)
	}
}

// confirm records the index that the member must apply before it is ready.
func (r *readiness) confirm(rs raft.ReadState) { r.barrier.confirm(rs) }

func (r *readiness) startServing(e *event.Event) {
	r.serving, r.barrier = true, readBarrier{}
	r.release(e)
}

// publish proposes the name and client URLs of a member that was added without them (etcd: publishV3). Proposals can be
// lost, so it repeats until the entry has been applied.
func (r *readiness) publish(e *event.Event) {
	self := r.state.cluster.Member(uint64(r.id))
	if self == nil || self.Name != "" || r.now() < r.nextPublish || !r.raft.hasLeader() {
		return
	}
	r.nextPublish = r.now() + r.config.Timing.Request
	attributes := &membershippb.Attributes{Name: api.MemberName(r.id), ClientUrls: []string{api.ClientURL(uint64(r.id))}}
	set := &membershippb.ClusterMemberAttrSetRequest{Member_ID: uint64(r.id), MemberAttributes: attributes}
	data, err := wire.Marshal(&pb.InternalRaftRequest{ClusterMemberAttrSet: set}, r.nextRequestID(), auth.Info{})
	if err == nil {
		_ = r.raft.propose(data) // retried at nextPublish
		e.Note.Code = event.AttributesPublished
	}
}

// holdUntilServing queues req if the member is not ready to serve clients yet, and reports whether req was queued.
// Meanwhile the client stays connected but gets no response.
func (r *readiness) holdUntilServing(req *api.Request, e *event.Event) bool {
	if r.serving {
		return false
	}
	r.held = append(slices.Clip(r.held), req)
	e.Note.Code = event.WaitingForReady
	if !r.raft.hasLeader() {
		e.Note.Code = event.WaitingForLeader
	}
	return true
}

// holdUntilTokenApplied holds req if its auth token was issued by an entry that this member has not applied yet, and
// reports whether it did.
func (r *readiness) holdUntilTokenApplied(req *api.Request) bool {
	if req.Token == "" || !r.state.auth.Enabled() {
		return false
	}
	index, ok := auth.TokenIndex(req.Token)
	if !ok || index <= uint64(r.state.applied) {
		return false
	}
	r.held = append(slices.Clip(r.held), req)
	return true
}

// release serves the held requests again if the member is ready. A request whose token is still unknown is held again.
func (r *readiness) release(e *event.Event) {
	if !r.serving {
		return
	}
	held := r.held
	r.held = nil
	for _, req := range held {
		onBehalfOf(req.ID, e, func() { r.handler.serve(req, e) })
	}
}

func (r *readiness) cancel(op api.OpID) { r.held = withoutRequest(r.held, op) }

func (r *readiness) resetConnections(cause uint64) {
	for _, req := range r.held {
		r.resetConnection(req, true, cause)
	}
}
