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

// View is all that may be drawn, checked or asked about at one moment. It is immutable and stays valid when
// the cluster moves on; unchanged parts are shared between views.
type View struct {
	Event          uint64 // ID of the last event
	At             clock.Time
	Config         *config.Config
	ClusterID      uint64        // the ID of the cluster that this is about; a member may belong to another one
	RestoreEvent   uint64        // the event that asked for the restore which the members come from; 0: the cluster began empty
	Members        []*MemberView // Members[i] has ID i+1
	Links          *transport.Links
	InFlight       []transport.InFlight // in flight and held, in order of message ID
	ClientMessages []ClientMessage      // what clients and members tell each other, in order of operation
	Clients        []*ClientView
	// Ops are the newest operations, oldest first; all that are pending and all that have a tag are here.
	Ops                            []*api.Op
	Dropped, Duplicated, Delivered uint64 // messages so far

	Terms CommittedTerms // of committed entries

	// Injected lists the faults that were active after the last command. Call Faults for the current ones.
	Injected fault.List
}

// ClientView is one client.
type ClientView struct {
	ID       int
	Endpoint raft.ID // the member it talks to
	Pending  int     // operations without an answer
	Paused   bool
}

// Member returns the member with an ID, or nil when the cluster has no such member.
func (v *View) Member(id uint64) *MemberView {
	if id == 0 || id > uint64(len(v.Members)) {
		return nil
	}
	return v.Members[id-1]
}

// Store returns the store of the leader, or without one that of the first running member; nil if none runs.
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

// IsRemoved says whether a member was removed from the cluster, as far as any member has applied the removal.
func (v *View) IsRemoved(id raft.ID) bool {
	return slices.ContainsFunc(v.Members, func(m *MemberView) bool {
		down := m.DownReason == DownRemoved || m.DownReason == apierr.ErrMemberRemoved.Error()
		return m.ID == id && down || slices.Contains(m.Removed, uint64(id))
	})
}

// ClusterIDMismatch says whether two members belong to different clusters and so take nothing from each other.
func (v *View) ClusterIDMismatch(a, b *MemberView) bool {
	return a.ClusterID != b.ClusterID && (v.Config == nil || v.Config.On(config.RuleClusterID))
}

// IsForeign says whether a member belongs to another cluster, so that the others take nothing from it.
func (v *View) IsForeign(m *MemberView) bool {
	return v.ClusterIDMismatch(m, &MemberView{ClusterID: v.ClusterID})
}

// OpByTag returns the newest operation with a tag, or nil.
func (v *View) OpByTag(tag string) *api.Op {
	for _, o := range slices.Backward(v.Ops) {
		if o.Caller.Tag == tag {
			return o
		}
	}
	return nil
}

// ClientMessage is a client's request on its way to a member, or what a member answers or tells a watching client.
type ClientMessage struct {
	Op               api.OpID
	Client           int
	Member           raft.ID
	IsResponse       bool
	SentAt, ArriveAt clock.Time
}

// Auth are the users and roles that the first member knows that has any.
func (v *View) Auth() *auth.View {
	for _, m := range v.Members {
		if m.Auth != nil {
			return m.Auth
		}
	}
	return &auth.View{}
}
