package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

// AlarmList asks which alarms stand.
type AlarmList struct{}

func (*AlarmList) traits() Traits { return Traits{Kind: opcode.ClientAlarmList, Mode: Proposal} }

// AlarmDisarm takes all alarms back. Its client asks which they are, and then takes back one after the other.
type AlarmDisarm struct {
	Listed    bool    // the client knows which alarms stand
	Remaining []Alarm // those that are left to take back
	Activate  bool    // the other way round: a real program may raise one
}

func (*AlarmDisarm) traits() Traits {
	return Traits{Kind: opcode.ClientAlarmDisarm, Mode: Proposal, Mutates: true}
}

// Defrag lets a member rewrite its file without free pages.
type Defrag struct{}

func (*Defrag) traits() Traits { return Traits{Kind: opcode.ClientDefrag, Mode: Local, Mutates: true} }

// SnapshotSave asks for the whole database, as snapshot save does.
type SnapshotSave struct {
	File string // where the session writes it
}

func (*SnapshotSave) traits() Traits { return Traits{Kind: opcode.ClientSnapshot, Mode: Local} }

// EndpointStatus asks a member how it is.
type EndpointStatus struct{}

func (*EndpointStatus) traits() Traits { return Traits{Kind: opcode.ClientEndpointStatus, Mode: Local} }

// EndpointHashKV asks a member for the hash of its keys.
type EndpointHashKV struct {
	Rev     int64 // at which revision; 0: the newest
	Backend bool  // of all that is in its file instead
}

func (*EndpointHashKV) traits() Traits { return Traits{Kind: opcode.ClientEndpointHashKV, Mode: Local} }

// EndpointHealth asks a member whether it reaches a majority.
type EndpointHealth struct{}

func (*EndpointHealth) traits() Traits {
	return Traits{Kind: opcode.ClientEndpointHealth, Mode: Linearizable}
}

// MoveLeader asks the leader to let another member lead, as move-leader does.
type MoveLeader struct{ To raft.ID }

func (*MoveLeader) traits() Traits {
	return Traits{Kind: opcode.MoveLeader, Mode: Local, Mutates: true}
}
