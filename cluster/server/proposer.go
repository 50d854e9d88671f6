package server

import (
	"errors"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// proposer proposes requests to Raft, and responds to each client once its entry has been applied (etcd: wait.Wait).
type proposer struct {
	*env
	raft    raftInterface
	state   *stateMachine
	handler proposalHandler

	inflight       []proposal // waiting for their entry to be applied
	awaitingLeader []proposal // not yet proposed, because no leader is known
}

// proposalHandler restarts requests on behalf of the proposer.
type proposalHandler interface {
	// submit is called when a leader becomes known, for each request that was queued before it had been encoded.
	submit(p proposal, e *event.Event)
	// reauthenticate is called if users or roles changed after a login's password was checked and before its entry was
	// applied.
	reauthenticate(req *api.Request, e *event.Event)
}

// proposal is a client request that is waiting for a leader or for its entry.
type proposal struct {
	*api.Request
	id           uint64 // request ID in the entry that triggers the response
	err          string // if not empty, returned to the client in place of the entry's result
	authRevision uint64 // for a login, the auth revision at which the password was checked

	// The encoded request, which is kept only until Raft accepts it. At most one field is set.
	data       []byte
	confChange *raft.ConfChange
}

// maxGapBetweenApplyAndCommitIndex is how far the applied index may lag before the member rejects new proposals.
const maxGapBetweenApplyAndCommitIndex = 5000

var errRequestTooLarge = errors.New("etcdserver: request is too large")

func (p *proposer) inject(v *env, r raftInterface, sm *stateMachine, h proposalHandler) {
	p.env, p.raft, p.state, p.handler = v, r, sm, h
}

func (p *proposer) unshare() {
	p.inflight, p.awaitingLeader = slices.Clone(p.inflight), slices.Clone(p.awaitingLeader)
}

// marshal encodes a client's request as entry data. It fails if the member has too many entries to apply, or if the
// result exceeds --max-request-bytes.
func (p *proposer) marshal(r *pb.InternalRaftRequest, id uint64, user auth.Info) ([]byte, error) {
	data, err := wire.Marshal(r, id, user)
	gap := int64(p.raft.status().Commit) - int64(p.state.applied)
	switch {
	case err != nil:
		return nil, err
	case gap > maxGapBetweenApplyAndCommitIndex && p.ruleOn(config.RuleBackpressure):
		return nil, apierr.ErrTooManyRequests
	case len(data) > p.config.Flags.MaxRequest():
		return nil, errRequestTooLarge
	}
	return data, nil
}

// proposeOrWait proposes an encoded request, or queues it until a leader is known.
func (p *proposer) proposeOrWait(prop proposal, e *event.Event) {
	if !p.waitForLeader(prop, e) {
		p.propose(prop, e)
	}
}

// propose passes an encoded request to Raft. If Raft drops it, the client gets an error.
func (p *proposer) propose(prop proposal, e *event.Event) {
	var err error
	if prop.confChange != nil {
		err = p.raft.proposeConfChange(*prop.confChange)
	} else {
		err = p.raft.propose(prop.data)
	}
	if err != nil {
		p.metrics.ProposalsFailed++
		p.reject(prop.Request, apierr.Message(err), e)
		return
	}
	prop.data, prop.confChange = nil, nil
	p.register(prop)
}

// register makes a client wait until trigger is called with prop.id.
func (p *proposer) register(prop proposal) { p.inflight = append(p.inflight, prop) }

// waitForLeader queues prop if no leader is known, and reports whether it did.
func (p *proposer) waitForLeader(prop proposal, e *event.Event) bool {
	if p.raft.hasLeader() {
		return false
	}
	e.Note.Code = event.WaitingForLeader
	p.awaitingLeader = append(p.awaitingLeader, prop)
	return true
}

// retryAwaitingLeader proposes the queued requests if a leader is known now.
func (p *proposer) retryAwaitingLeader(e *event.Event) {
	if len(p.awaitingLeader) == 0 || !p.raft.hasLeader() {
		return
	}
	queued := p.awaitingLeader
	p.awaitingLeader = nil
	for _, prop := range queued {
		onBehalfOf(prop.ID, e, func() {
			if prop.data != nil || prop.confChange != nil {
				p.proposeOrWait(prop, e)
			} else {
				p.handler.submit(prop, e)
			}
			p.raft.processReady(e)
		})
	}
}

// proposeInternal proposes a request that originates in the member itself. It returns the request ID, or 0 if Raft
// dropped the proposal.
func (p *proposer) proposeInternal(r *pb.InternalRaftRequest) uint64 {
	return p.proposeInternalAs(r, auth.Info{})
}

// proposeInternalAs is like proposeInternal, but the request is made as user.
func (p *proposer) proposeInternalAs(r *pb.InternalRaftRequest, user auth.Info) uint64 {
	id := p.nextRequestID()
	data, err := wire.Marshal(r, id, user)
	if err != nil || p.raft.propose(data) != nil {
		return 0
	}
	return id
}

// rejectNoSpace handles a request that exceeds the quota before it is proposed. It proposes the NOSPACE alarm, and the
// client gets its error once the alarm is active. It returns false if Raft dropped the alarm.
func (p *proposer) rejectNoSpace(prop proposal) bool {
	alarmID := p.proposeNoSpaceAlarm()
	if alarmID == 0 {
		return false
	}
	prop.id, prop.err = alarmID, apierr.ErrNoSpace.Error()
	p.register(prop)
	return true
}

// quotaExceeded handles a request that was found to exceed the quota when it was applied. Like rejectNoSpace, it
// proposes the NOSPACE alarm, and the client gets its error once the alarm is active.
func (p *proposer) quotaExceeded(id uint64) {
	alarmID := p.proposeNoSpaceAlarm()
	for i := range p.inflight {
		if prop := &p.inflight[i]; prop.id == id && alarmID != 0 {
			prop.id, prop.err = alarmID, apierr.ErrNoSpace.Error()
		}
	}
}

func (p *proposer) proposeNoSpaceAlarm() uint64 {
	return p.proposeInternal(wire.ActivateAlarmRequest(api.Alarm{Member: p.id, Kind: api.AlarmNoSpace}))
}

// trigger sends resp to the client that is waiting at this member for the request id, if there is one.
func (p *proposer) trigger(id uint64, resp *api.Response, e *event.Event) {
	i := p.indexOf(id)
	if i < 0 {
		return
	}
	prop := p.inflight[i]
	p.inflight = slices.Delete(p.inflight, i, i+1)
	e.Op = prop.ID
	if prop.err != "" {
		resp = &api.Response{Rev: resp.Rev, Err: prop.err}
	}
	if resp.Token != "" && prop.authRevision != p.state.auth.Revision() {
		p.handler.reauthenticate(prop.Request, e)
		return
	}
	p.respond(prop.Request, resp, e)
}

// triggerIf sends an empty response to every waiting client whose request matches.
func (p *proposer) triggerIf(match func(*api.Request) bool, e *event.Event) {
	for _, prop := range slices.Clone(p.inflight) {
		if match(prop.Request) {
			p.trigger(prop.id, &api.Response{}, e)
		}
	}
}

// respondBeforeApply acknowledges puts and deletes as soon as they are committed, before they are applied. This is
// unsafe, so the method does nothing unless the safety rule that forbids it is disabled.
func (p *proposer) respondBeforeApply(committed []raft.Entry, e *event.Event) {
	if len(p.inflight) == 0 || p.ruleOn(config.RuleAckAfterApply) {
		return
	}
	for i := range committed {
		var r pb.InternalRaftRequest
		if err := proto.Unmarshal(committed[i].Data, &r); err == nil && (r.Put != nil || r.DeleteRange != nil) {
			p.trigger(r.Header.GetID(), p.state.newResponse(), e)
		}
	}
}

func (p *proposer) indexOf(id uint64) int {
	return slices.IndexFunc(p.inflight, func(prop proposal) bool { return prop.id == id })
}

// isRegistered reports whether a client is waiting at this member for the request id.
func (p *proposer) isRegistered(id uint64) bool { return p.indexOf(id) >= 0 }

// isWaitingFor reports whether the client request op is waiting for one of the request IDs in ids.
func (p *proposer) isWaitingFor(op api.OpID, ids []uint64) bool {
	return slices.ContainsFunc(p.inflight, func(prop proposal) bool {
		return prop.ID == op && slices.Contains(ids, prop.id)
	})
}

func (p *proposer) isInflight(op api.OpID) bool { return slices.ContainsFunc(p.inflight, hasOp(op)) }

func (p *proposer) isAwaitingLeader(op api.OpID) bool {
	return slices.ContainsFunc(p.awaitingLeader, hasOp(op))
}

func hasOp(op api.OpID) func(proposal) bool {
	return func(prop proposal) bool { return prop.ID == op }
}

func (p *proposer) len() int { return len(p.inflight) + len(p.awaitingLeader) }

func (p *proposer) cancel(op api.OpID) {
	before := p.len()
	p.inflight = slices.DeleteFunc(p.inflight, hasOp(op))
	p.awaitingLeader = slices.DeleteFunc(p.awaitingLeader, hasOp(op))
	p.metrics.ProposalsFailed += int64(before - p.len())
}

func (p *proposer) resetConnections(cause uint64) {
	for _, prop := range slices.Concat(p.inflight, p.awaitingLeader) {
		p.resetConnection(prop.Request, true, cause)
	}
}
