package event

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// kindNames holds the names by which predicates count events of each kind.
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
	DeferredCommand: "obey", RequestTimeout: "request_timeout", Shutdown: "shutdown",
}

// lockEventNames holds the names by which predicates count transitions into a lock state. States without a name are not
// counted.
var lockEventNames = [...]string{
	api.LockWaiting: "lock_waits", api.LockHeld: "lock_held", api.LockReleased: "lock_released", api.LockLost: "lock_lost",
	api.LockFailed: "lock_refused", api.LockObserving: "",
}

// String returns the name of the kind, such as "fsync_done".
func (k Kind) String() string {
	if int(k) < len(kindNames) {
		return kindNames[k]
	}
	return "?"
}

// NameGroup is a group of related event names, for documentation.
type NameGroup struct {
	Title string
	Names []string
}

// NameGroups returns every name that Event.Names can return. A name appears only in the first group that has it.
func NameGroups() []NameGroup {
	var trace, commands []string
	for k := raft.TraceTimeout; k <= raft.TraceCandidateWaiting; k++ {
		trace = append(trace, k.String())
	}
	for _, k := range opcode.All() {
		commands = append(commands, k.String())
	}
	groups := []NameGroup{
		{"Raft state changes", trace},
		{"messages sent", sentNames[:]},
		{"simulator events", kindNames[:]},
		{"locks and elections", lockEventNames[:]},
		{"commands", commands},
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

// Names appends to dst the names by which predicates count e, such as "timeout", "elected", "append_sent" or "crash". A
// name may occur more than once.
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

// sentNames holds the names by which predicates count sent messages. Types without a name are not counted.
var sentNames = [...]string{
	raft.MsgVote: "request_vote", raft.MsgPreVote: "request_prevote", raft.MsgApp: "append_sent",
	raft.MsgHeartbeat: "heartbeat_sent", raft.MsgSnap: "snapshot_sent",
}

// SentName returns the name by which predicates count the sending of m, or "" if it is not counted. A MsgApp without
// entries is not counted.
func SentName(m *transport.Message) string {
	if int(m.Type) >= len(sentNames) || m.Type == raft.MsgApp && len(m.Entries) == 0 {
		return ""
	}
	return sentNames[m.Type]
}
