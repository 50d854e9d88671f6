package server

import (
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// The refusals of the write path, with etcd's texts.
var (
	errTooLarge = errors.New("etcdserver: request is too large")
	errCorrupt  = errors.New("etcdserver: corrupt cluster")
)

// maxGap is how many entries may be committed and not applied before a member takes no more requests (etcd).
const maxGap = 5000

// invalid returns the error of a request that every member refuses, whatever its state.
func invalid(o *api.Request, f *config.Flags) error {
	switch b := o.Body.(type) {
	case *api.Put:
		if size, most := b.Size(), f.MaxMessage(); size > most {
			return fmt.Errorf("%sgrpc: received message larger than max (%d vs. %d)", apierr.ResourceExhaustedPrefix, size, most)
		}
	case *api.LeaseGrant:
		if b.TTL > lease.TTLMax {
			return lease.ErrTTLTooLarge
		}
	}
	return o.KVOp().Validate(f.MaxTxnOps)
}

// room says whether the member's own file has room for a request. Members may differ.
func (m *Server) room(cost int64) bool {
	return cost == 0 || mvcc.QuotaAllows(m.config.Flags.Quota(), m.backend.Size(), cost)
}

// admit refuses a proposal if the member has too many entries to apply, or if it is too large.
func (m *Server) admit(data []byte) error {
	gap := int64(m.node.View().Commit) - int64(m.applied)
	switch {
	case gap > maxGap && m.config.On(config.RuleBackpressure):
		return apierr.ErrTooManyRequests
	case len(data) > m.config.Flags.MaxRequest():
		return errTooLarge
	}
	return nil
}

// propose hands a request of the member itself to Raft and returns its ID; 0 when Raft did not take it.
func (m *Server) propose(req *pb.InternalRaftRequest) uint64 { return m.proposeAs(req, auth.Info{}) }

// proposeAs is propose in the name of a user.
func (m *Server) proposeAs(req *pb.InternalRaftRequest, who auth.Info) uint64 {
	id := m.requestID()
	data, err := wire.Marshal(req, id, who)
	if err != nil || m.node.Propose(data) != nil {
		return 0
	}
	return id
}

// full refuses a request for which the member's file has no room, and raises the alarm; the client is told when the
// alarm stands.
func (m *Server) full(o *api.Request, w waiter) bool {
	id := m.propose(wire.ActivateAlarmRequest(api.Alarm{Member: m.id, Kind: api.AlarmNoSpace}))
	if id == 0 {
		return false
	}
	w.id, w.err = id, apierr.ErrNoSpace.Error()
	m.waiting = append(m.waiting, w)
	return true
}
