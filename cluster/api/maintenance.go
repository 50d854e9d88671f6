package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// AlarmList is a request for the active alarms.
type AlarmList struct{}

func (*AlarmList) traits() Traits { return Traits{Kind: opcode.ClientAlarmList, Mode: Proposal} }

// AlarmDisarm is a request to deactivate all alarms. The client first lists them and then deactivates them one by one.
type AlarmDisarm struct {
	Listed    bool    // whether the client has received the list of alarms
	Remaining []Alarm // alarms that are still to be deactivated
	Activate  bool    // activate the alarm instead; only external clients do this
}

func (*AlarmDisarm) traits() Traits {
	return Traits{Kind: opcode.ClientAlarmDisarm, Mode: Proposal, Mutates: true}
}

// Defrag is a request that a member rewrite its backend file without free pages.
type Defrag struct{}

func (*Defrag) traits() Traits { return Traits{Kind: opcode.ClientDefrag, Mode: Local, Mutates: true} }

// SnapshotSave is a request for a copy of the member's backend, as in "etcdctl snapshot save".
type SnapshotSave struct {
	File string // path to which the session writes the snapshot
}

func (*SnapshotSave) traits() Traits { return Traits{Kind: opcode.ClientSnapshot, Mode: Local} }

// EndpointStatus is a request for a member's Status.
type EndpointStatus struct{}

func (*EndpointStatus) traits() Traits { return Traits{Kind: opcode.ClientEndpointStatus, Mode: Local} }

// EndpointHashKV is a request for the hash of a member's keys.
type EndpointHashKV struct {
	Rev     int64 // revision to hash up to, or 0 for the latest
	Backend bool  // whether to hash the whole backend instead (etcd's Hash RPC)
}

func (*EndpointHashKV) traits() Traits { return Traits{Kind: opcode.ClientEndpointHashKV, Mode: Local} }

// EndpointHealth is a health check, which succeeds if the member can serve a linearizable read.
type EndpointHealth struct{}

func (*EndpointHealth) traits() Traits {
	return Traits{Kind: opcode.ClientEndpointHealth, Mode: Linearizable}
}

// MoveLeader is a request that the leader transfer leadership to another member.
type MoveLeader struct{ To raft.ID }

func (*MoveLeader) traits() Traits {
	return Traits{Kind: opcode.MoveLeader, Mode: Local, Mutates: true}
}
