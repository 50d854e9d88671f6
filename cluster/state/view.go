package state

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// View is the observable state of the simulation after one event. It is immutable and remains valid as the simulation
// advances. Consecutive views share the parts that did not change.
type View struct {
	Event          uint64 // ID of the last event
	At             clock.Time
	Config         *config.Config
	ClusterID      uint64        // ID of the simulated cluster; a foreign member has a different one
	RestoreEvent   uint64        // ID of the event that restored or reinitialized the cluster, or 0
	Members        []*MemberView // Members[i] has ID i+1
	Links          *transport.Links
	InFlight       []transport.InFlight // Raft messages in flight or held, sorted by ID
	ClientMessages []ClientMessage      // client requests and responses in flight, sorted by operation
	Clients        []*ClientView
	// Ops holds the recent client operations, oldest first. It includes all that are pending or tagged.
	Ops                            []*api.Op
	Dropped, Duplicated, Delivered uint64 // numbers of Raft messages so far

	Terms CommittedTerms // terms of all committed entries

	// Injected lists the faults that were active after the last command. Call Faults for the current ones.
	Injected fault.List

	Workload, Chaos string // command lines of the running workload and chaos, or ""
	Activity        Activity
}

// ClientView is a read-only copy of one client's state.
type ClientView struct {
	ID       int
	Endpoint raft.ID // member to which the client is connected
	Pending  int     // number of operations awaiting a response
	Paused   bool
	Alias    string   // name that the user gave it, or empty
	Program  *Program // nil unless the client is an external program
}

// Member returns the member with the given ID, or nil if there is none.
func (v *View) Member(id uint64) *MemberView {
	if id == 0 || id > uint64(len(v.Members)) {
		return nil
	}
	return v.Members[id-1]
}

// Store returns the leader's store or, if there is no leader, that of the first running member. It returns nil if all
// members are down.
func (v *View) Store() *mvcc.View {
	if l := v.Leader(); l != nil {
		return l.Store
	}
	for _, m := range v.Members {
		if m.Store != nil {
			return m.Store
		}
	}
	return nil
}

// IsRemoved reports whether any member has applied the removal of member id, or id has stopped because it was removed.
func (v *View) IsRemoved(id raft.ID) bool {
	return slices.ContainsFunc(v.Members, func(m *MemberView) bool {
		down := m.DownReason == DownRemoved || m.DownReason == apierr.ErrMemberRemoved.Error()
		return m.ID == id && down || slices.Contains(m.Removed, uint64(id))
	})
}

// ClusterIDMismatch reports whether a and b reject each other's messages because they belong to different clusters.
func (v *View) ClusterIDMismatch(a, b *MemberView) bool {
	return a.ClusterID != b.ClusterID && (v.Config == nil || v.Config.On(config.RuleClusterID))
}

// IsForeign reports whether the cluster rejects m's messages because m belongs to a different cluster.
func (v *View) IsForeign(m *MemberView) bool {
	return v.ClusterIDMismatch(m, &MemberView{ClusterID: v.ClusterID})
}

// OpByTag returns the latest operation with the given tag, or nil.
func (v *View) OpByTag(tag string) *api.Op {
	for _, o := range slices.Backward(v.Ops) {
		if o.Caller.Tag == tag {
			return o
		}
	}
	return nil
}

// ClientMessage is a request, response or watch response in flight between a client and a member.
type ClientMessage struct {
	Op               api.OpID
	Client           int
	Member           raft.ID
	IsResponse       bool
	SentAt, ArriveAt clock.Time
}

// Auth returns the users and roles of the first running member, or an empty view if all members are down.
func (v *View) Auth() *auth.View {
	for _, m := range v.Members {
		if m.Auth != nil {
			return m.Auth
		}
	}
	return &auth.View{}
}
