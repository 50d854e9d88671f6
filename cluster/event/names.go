package event

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// kindNames are the names under which predicates count events of a kind; empty means that it is not counted so.
var kindNames = [...]string{
	Tick: "tick", Deliver: "deliver", Handle: "handle", Lost: "lost", WALWrite: "wal_write",
	FsyncStart: "fsync_start", FsyncDone: "fsync_done", Apply: "apply", BatchStart: "batch_start",
	BatchDone: "batch_commit", WatchSync: "watch_sync", ClientRequest: "client_request",
	ClientResponse: "client_response", ClientTimeout: "client_timeout", WatchEvent: "watch_event",
	UserCommand: "command", LeaseCheck: "lease_check", LeaseExpire: "lease_expire", CompactBatch: "compact_batch",
	DefragStep: "defrag_step", PeerRequest: "peer_request", PeerResponse: "peer_response",
	KeepAliveDue: "keepalive_due", AutoCompact: "auto_compact", CorruptCheck: "corrupt_check",
	SnapshotReceived: "snapshot_received", SnapshotInstall: "snapshot_install",
	PeerReport: "peer_report", MemberStop: "member_stop", SnapshotSave: "snapshot_file", SnapshotDone: "snapshot_done",
	FilePurge: "file_purge", ProgressRequest: "progress_request",
	RestoreStep: "restore_step", InitialCheck: "initial_check",
	DeferredCommand: "obey", RequestTimeout: "request_timeout",
}

// lockEventNames are the names of events that bring a lock or an election into a state; empty means that it is not counted.
var lockEventNames = [...]string{
	api.LockWaiting: "lock_waits", api.LockHeld: "lock_held", api.LockReleased: "lock_released", api.LockLost: "lock_lost",
	api.LockFailed: "lock_refused", api.LockObserving: "",
}

// String is the name of the kind, such as "fsync_done".
func (k Kind) String() string {
	if int(k) < len(kindNames) {
		return kindNames[k]
	}
	return "?"
}

// NameGroup are the names of events that tell of the same thing.
type NameGroup struct {
	Title string
	Names []string
}

// NameGroups lists every name that an event can have.
func NameGroups() []NameGroup {
	var trace, commands []string
	for k := raft.TraceTimeout; k <= raft.TraceCandidateWaiting; k++ {
		trace = append(trace, k.String())
	}
	for _, k := range opcode.All() {
		commands = append(commands, k.String())
	}
	groups := []NameGroup{
		{"what a member did", trace},
		{"what a member sent", sentNames[:]},
		{"what happened in the world", kindNames[:]},
		{"what became of a lock or an election", lockEventNames[:]},
		{"what somebody ordered", commands},
	}
	seen := []string{""}
	for i, g := range groups {
		from := len(seen)
		for _, name := range g.Names {
			if !slices.Contains(seen, name) {
				seen = append(seen, name)
			}
		}
		groups[i].Names = seen[from:]
	}
	return groups
}

// Names lists the names under which predicates count e ("timeout", "elected", "append_sent", "crash", …), appended to
// dst; a name may occur more than once.
func (e *Event) Names(dst []string) []string {
	dst = append(dst, e.Kind.String())
	if c := e.Command(); c != nil {
		dst = append(dst, c.Kind.String())
	}
	if e.Lock != nil && lockEventNames[e.Lock.State] != "" {
		dst = append(dst, lockEventNames[e.Lock.State])
	}
	for i := range e.Trace {
		dst = append(dst, e.Trace[i].Kind.String())
	}
	for _, m := range e.Sent {
		if name := SentName(m); name != "" {
			dst = append(dst, name)
		}
	}
	return dst
}

// sentNames are the names under which the sending of messages is counted; empty means that it is not counted so.
var sentNames = [...]string{
	raft.MsgVote: "request_vote", raft.MsgPreVote: "request_prevote", raft.MsgApp: "append_sent",
	raft.MsgHeartbeat: "heartbeat_sent", raft.MsgSnap: "snapshot_sent",
}

// SentName is the name under which the sending of m is counted; an append without entries has none.
func SentName(m *transport.Message) string {
	if int(m.Type) >= len(sentNames) || m.Type == raft.MsgApp && len(m.Entries) == 0 {
		return ""
	}
	return sentNames[m.Type]
}
