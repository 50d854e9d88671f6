package server

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// maintenanceServer serves the Status, Hash, HashKV, Snapshot and MoveLeader calls of etcd's Maintenance service.
type maintenanceServer struct {
	*env
	raft     maintenanceRaft
	state    *stateMachine
	dir      *DataDir
	proposer *proposer

	backups []*api.Request // Snapshot calls whose stream breaks if the member dies; copy-on-write
}

// maintenanceRaft is the part of raftNode that the maintenanceServer uses.
type maintenanceRaft interface {
	raftInterface
	transferLeadership(to raft.ID) error
}

func (m *maintenanceServer) inject(v *env, r maintenanceRaft, sm *stateMachine, dir *DataDir, p *proposer) {
	m.env, m.raft, m.state, m.dir, m.proposer = v, r, sm, dir, p
}

// status returns the response to a Status call.
func (m *maintenanceServer) status() *api.Response {
	rs, backend := m.raft.status(), m.dir.backend
	status := &api.Status{
		ID: m.id, Size: backend.Size(), SizeInUse: backend.SizeInUse(), Quota: m.config.Flags.Quota(),
		Leader: m.raft.leader(), Learner: m.state.cluster.IsLearner(m.id),
		Term: rs.Term, Commit: rs.Commit, Applied: m.state.applied,
	}
	if status.Leader == raft.None {
		status.Errors = append(status.Errors, "etcdserver: no leader")
	}
	for _, a := range m.state.alarms {
		status.Errors = append(status.Errors, fmt.Sprintf("memberID:%d alarm:%v", uint64(a.Member), a.Kind))
	}
	return &api.Response{Rev: m.state.kv.Revision(), Result: api.Result{Status: status}}
}

// hashKV returns the hash of the keys up to a revision or, for a Hash call, of the whole backend.
func (m *maintenanceServer) hashKV(r *api.EndpointHashKV) *api.Response {
	resp := m.state.newResponse()
	var hash mvcc.RevisionHash
	var err error
	if !r.Backend {
		hash, err = m.state.kv.HashByRev(r.Rev)
	} else if err = m.state.kv.Commit(); err == nil {
		hash.Hash, err = m.dir.backend.Hash()
	}
	if err != nil {
		resp.Err = apierr.Message(err)
		return resp
	}
	resp.HashKV = &hash
	return resp
}

// backup commits the backend and returns a copy of the database.
func (m *maintenanceServer) backup() (*api.Backup, error) {
	db, err := m.state.kv.Snapshot()
	if err != nil {
		return nil, err
	}
	return &api.Backup{Revision: m.state.kv.Revision(), Size: db.Size(), File: db}, nil
}

// sendBackup serves a Snapshot call.
func (m *maintenanceServer) sendBackup(req *api.Request, e *event.Event) {
	b, err := m.backup()
	if err != nil {
		m.reject(req, apierr.Message(err), e)
		return
	}
	m.backups = append(slices.Clip(m.backups), req)
	m.respond(req, &api.Response{Rev: b.Revision, Result: api.Result{Backup: b}}, e)
}

// moveLeader serves a MoveLeader call. The response is sent once the transferee is the leader.
func (m *maintenanceServer) moveLeader(req *api.Request, to raft.ID, e *event.Event) {
	if !m.raft.isLeader() {
		e.Err = apierr.ErrNotLeader
	} else if to != m.id {
		m.transferLeadership(to, e)
	}
	if e.Err != "" || to == m.id {
		m.respond(req, &api.Response{Err: e.Err}, e)
		return
	}
	m.proposer.register(proposal{Request: req, id: m.nextRequestID()})
}

// transferLeadership starts a transfer to a voter. An error is recorded in e.
func (m *maintenanceServer) transferLeadership(to raft.ID, e *event.Event) {
	if member := m.state.cluster.Member(uint64(to)); member == nil || member.IsLearner {
		e.Err = apierr.ErrBadLeaderTransferee
		return
	}
	if err := m.raft.transferLeadership(to); err != nil {
		e.Err = err.Error()
	}
	m.raft.processReady(e)
}

// leaderChanged responds to the pending MoveLeader calls whose transferee is the new leader.
func (m *maintenanceServer) leaderChanged(e *event.Event) {
	m.proposer.triggerIf(func(req *api.Request) bool {
		move, ok := req.Body.(*api.MoveLeader)
		return ok && move.To == m.raft.leader()
	}, e)
}

// cancel forgets a Snapshot call that has ended.
func (m *maintenanceServer) cancel(op api.OpID) { m.backups = withoutRequest(m.backups, op) }

func (m *maintenanceServer) resetConnections(cause uint64) {
	for _, req := range m.backups {
		m.resetConnection(req, false, cause)
	}
}
