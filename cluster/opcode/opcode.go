// Package opcode enumerates the commands that the simulator accepts, and gives their names in the command language.
package opcode

import "strings"

// Code identifies the kind of a command.
type Code uint8

// The commands. Those whose names start with Client make a client send a request. The values are part of event hashes:
// append new ones and never renumber.
const (
	Crash Code = iota + 1
	Poweroff
	Restart
	Pause
	Resume
	Campaign
	Cut
	Heal
	Partition
	Isolate
	Delay
	Drop
	Loss
	Duplicate
	Hold
	Release
	SetTimer
	Align
	Spread
	ClientPut
	ClientGet
	ClientDelete
	ClientWatch
	Unwatch
	SetRule
	MoveLeader
	ClientTxn
	ClientCompact
	ClientLeaseGrant
	ClientLeaseRevoke
	ClientLeaseKeepAlive
	ClientLeaseTimeToLive
	ClientLeaseList
	ClientAlarmList
	ClientAlarmDisarm
	ClientDefrag
	ClientEndpointStatus
	ClientEndpointHashKV
	SetClock
	SetFlag
	ClientMemberAdd
	ClientMemberRemove
	ClientMemberPromote
	ClientMemberUpdate
	ClientMemberSet
	ClientMemberList
	Disk
	SlowDisk
	Wipe
	ClientSnapshot
	SlowWatch
	FastWatch
	WatchProgress
	ClientLock
	Unlock
	ClientElect
	Proclaim
	Resign
	ClientObserve
	PauseClient
	ResumeClient
	ClientAuth
	SnapshotRestore
	SetInitialState
	SetRules
	ClientEndpointHealth
	ExternalCall
	Stop
	Repair
	Workload
	Chaos
	RenameClient
)

// commandNames holds the name of each command. Predicates count commands by these names, so they must not change.
var commandNames = [...]string{
	Crash: "crash", Poweroff: "poweroff", Restart: "restart", Pause: "pause",
	Resume: "resume", Campaign: "campaign", Cut: "cut", Heal: "heal",
	Partition: "partition", Isolate: "isolate", Delay: "delay", Drop: "drop",
	Loss: "drop", Duplicate: "dup", Hold: "hold", Release: "release",
	SetTimer: "timer", Align: "align", Spread: "spread", ClientPut: "put",
	ClientGet: "get", ClientDelete: "del", ClientWatch: "watch",
	Unwatch: "unwatch", SetRule: "rule", SetRules: "rules",
	MoveLeader: "move-leader", ClientMemberAdd: "member add",
	ClientMemberRemove: "member remove", ClientMemberPromote: "member promote",
	ClientMemberUpdate: "member update", ClientMemberSet: "member set",
	ClientMemberList: "member list", Disk: "disk", SlowDisk: "slow-disk", Wipe: "wipe",
	ClientTxn: "txn", ClientSnapshot: "snapshot save", ClientCompact: "compact",
	ClientLeaseGrant: "lease grant", ClientLeaseRevoke: "lease revoke", ClientLeaseKeepAlive: "lease keep-alive",
	ClientLeaseTimeToLive: "lease timetolive", ClientLeaseList: "lease list", ClientAlarmList: "alarm list",
	ClientAlarmDisarm: "alarm disarm", ClientDefrag: "defrag", ClientEndpointStatus: "endpoint status",
	ClientEndpointHashKV: "endpoint hashkv", SetClock: "clock", SetFlag: "flag", ClientEndpointHealth: "endpoint health",
	ExternalCall: "outside",
	SlowWatch:    "slow", FastWatch: "fast", WatchProgress: "progress",
	ClientLock: "lock", Unlock: "unlock", ClientElect: "elect",
	Proclaim: "proclaim", Resign: "resign", ClientObserve: "elect",
	PauseClient: "client pause", ResumeClient: "client resume", RenameClient: "client rename",
	SetInitialState: "scene logs", Stop: "stop", Repair: "repair", Workload: "workload", Chaos: "chaos",
	SnapshotRestore: "snapshot restore", ClientAuth: "auth", // see api.AuthMethod for the individual commands
}

// Name returns the command's name in the command language, such as "member add".
func (k Code) Name() string {
	if int(k) < len(commandNames) {
		return commandNames[k]
	}
	return "?"
}

// String returns the name by which predicates count the command, such as "member_add".
func (k Code) String() string {
	switch k {
	case ClientObserve:
		return "observe" // "elect --listen" does not campaign
	case WatchProgress:
		return "watch_progress" // "progress" is taken by a Raft trace event
	}
	return strings.NewReplacer(" ", "_", "-", "_").Replace(k.Name())
}

// All returns every code, in numeric order.
func All() []Code {
	all := make([]Code, len(commandNames)-1)
	for i := range all {
		all[i] = Code(i + 1)
	}
	return all
}
