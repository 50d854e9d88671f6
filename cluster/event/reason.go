package event

import (
	"cmp"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// diskErrorRule is the rule that makes a member stop on a disk error.
var diskErrorRule = raft.Rule{ID: config.StopOnFsyncError, Source: config.DiskRules[0].Source}

// kindRules holds the default rule for each kind of event.
var kindRules = [...]raft.Rule{
	Tick:             {ID: "tick", Source: "etcd --heartbeat-interval"},
	Deliver:          {ID: "network", Source: "Raft §5.1"},
	Handle:           {ID: "handle", Source: "etcd raft Step"},
	Lost:             {ID: "lossy-network", Source: "Raft §2"},
	WALWrite:         {ID: "write-ahead", Source: "Raft §5, figure 2; etcd WAL.Save"},
	FsyncStart:       {ID: "fsync", Source: "etcd WAL.sync"},
	FsyncDone:        {ID: "persist-before-promise", Source: "Raft §5, figure 2; etcd raft AfterAppend"},
	Apply:            {ID: "apply-in-order", Source: "Raft §5.3; etcd consistent_index"},
	BatchStart:       {ID: "batch-interval", Source: "etcd --backend-batch-interval"},
	BatchDone:        {ID: "consistent-index", Source: "etcd backend hook"},
	WatchSync:        {ID: "watch-sync", Source: "etcd syncWatchers"},
	ClientRequest:    {ID: "any-member", Source: "Raft §8"},
	ClientResponse:   {ID: "answer-after-apply", Source: "etcd applyWait"},
	ClientTimeout:    {ID: "unknown-outcome", Source: "etcd API guarantees"},
	WatchEvent:       {ID: "watch-in-order", Source: "etcd watch guarantees"},
	SnapshotReceived: {ID: "snapshot-file-first", Source: "etcd Snapshotter.SaveDBFrom"},
	SnapshotInstall:  {ID: "snapshot-replaces", Source: "etcd applySnapshot"},
	PeerReport:       {ID: "peer-report", Source: "etcd raft ReportUnreachable, ReportSnapshot"},
	MemberStop:       {ID: "removed-stays-out", Source: "etcd server.stopWithDelay"},
	SnapshotSave:     {ID: "snapshot-count", Source: "etcd --snapshot-count"},
	FilePurge:        {ID: "purge", Source: "etcd --max-wals, --max-snapshots"},
	RestoreStep:      {ID: "snapshot-restore", Source: "etcdutl snapshot restore"},
	SnapshotDone:     {ID: "snapshot-before-record", Source: "etcd storage.SaveSnap"},
	ProgressRequest:  {ID: "watch-progress-synced", Source: "etcd RequestProgressAll; issue 15220"},
	DeferredCommand:  {ID: "command", Source: "the prompt"},
	UserCommand:      {ID: "command", Source: "the prompt"},
	LeaseCheck:       {ID: "lease-only-leader-expires", Source: "etcd lessor.runLoop"},
	LeaseExpire:      {ID: "lease-expires-through-log", Source: "etcd revokeExpiredLeases"},
	CompactBatch:     {ID: "compact-in-batches", Source: "etcd scheduleCompaction"},
	DefragStep:       {ID: "defrag-copy-and-rename", Source: "etcd backend.defrag"},
	PeerRequest:      {ID: "peer-http", Source: "etcd leasehttp, /members/hashkv"},
	PeerResponse:     {ID: "peer-http", Source: "etcd leasehttp, /members/hashkv"},
	KeepAliveDue:     {ID: "keepalive-third", Source: "etcd clientv3 lessor.recvKeepAlive"},
	AutoCompact:      {ID: "auto-compaction", Source: "etcd v3compactor"},
	InitialCheck:     {ID: "initial-corrupt-check", Source: "etcd corruptionChecker.InitialCheck"},
	CorruptCheck:     {ID: "corruption-check", Source: "etcd corrupt.go"},
	RequestTimeout:   {ID: "request-timeout", Source: "etcd ServerConfig.ReqTimeout"},
	Shutdown:         {ID: "graceful-shutdown", Source: "etcd EtcdServer.Stop"},
}

// The rules for responses to reads, which do not go through the log.
var (
	readRule         = raft.Rule{ID: "read-after-apply", Source: "etcd linearizableReadNotify"}
	serializableRule = raft.Rule{ID: "read-serializable", Source: "etcd API guarantees"}
)

// Reason returns the ID and source of the rule that best explains e. In order of preference, that is the rule behind
// its error or note, its lock transition, its most important trace event, or its kind.
func (e *Event) Reason() (rule, source string) {
	if r := e.errorRule(); r != nil {
		return r.Name, r.Source
	}
	if r := e.lockRule(); r != nil {
		return r.Name, r.Source
	}
	best := &kindRules[e.Kind]
	switch result := e.ClientResult(); {
	case e.DiskFailed:
		best = &diskErrorRule
	case result.Serializable:
		best = &serializableRule
	case result.ReadOnly:
		best = &readRule
	}
	if primary := e.PrimaryTrace(); len(primary) > 0 && primary[0].Rule != nil {
		best = primary[0].Rule
	}
	return best.ID, best.Source
}

// PrimaryTrace returns those of e's trace events that have the highest level. It never returns ones at LevelBytes.
func (e *Event) PrimaryTrace() (trace []*raft.TraceEvent) {
	level := LevelProtocol
	for i := range e.Trace {
		l := traceLevel(&e.Trace[i])
		if l > level {
			level, trace = l, trace[:0]
		}
		if l == level {
			trace = append(trace, &e.Trace[i])
		}
	}
	return trace
}

// ErrorRules maps error messages to the rules that cause them.
var ErrorRules = map[string]string{
	apierr.ErrNotEnoughStartedMembers.Error(): config.RuleStrictReconfig,
	apierr.ErrUnhealthy.Error():               config.RuleStrictReconfig,
	apierr.ErrLearnerNotReady.Error():         config.RuleLearnerReady,
	apierr.ErrMemberRemoved.Error():           config.RuleRejectRemovedMember,
	apierr.ErrTooManyRequests.Error():         config.RuleBackpressure,
	apierr.Message(apierr.ErrNoSpace):         config.RuleQuotaAlarm,
	apierr.ErrClusterIDMismatch:               config.RuleClusterID,
	apierr.ErrConnReset:                       config.RuleNoBlindRetry,
	apierr.ErrNotOwner:                        config.RuleLockFencing,
	apierr.ErrNoLeader:                        config.RuleWatchRequiresLeader,

	auth.ErrAuthOldRevision.Error(): config.RuleAuthAtApply,
}

// noteRules maps note codes to the rules that cause them.
var noteRules = map[NoteCode]string{
	RevokeSkipped:         config.RuleLeaderOnlyLeaseRevoke,
	ConfirmingLeadership:  config.RuleLeaderOnlyLeaseRevoke,
	WatcherUnsynced:       "watch-progress-synced",
	IndexAlreadyCommitted: config.RuleIndexInTransaction,
	IndexAheadOfData:      config.RuleIndexInTransaction,
	PartialCommit:         "one-transaction-in-file",
}

// permissionErrors holds the errors for an entry that fails authorization when it is applied.
var permissionErrors = map[string]bool{
	auth.ErrPermissionDenied.Error(): true, auth.ErrUserEmpty.Error(): true,
}

// errorRule returns the rule that caused e's error or note, or nil.
func (e *Event) errorRule() *config.Rule {
	name := cmp.Or(ErrorRules[e.Err], noteRules[e.Note.Code])
	switch {
	case e.Kind == Apply && permissionErrors[e.Err]:
		name = config.RuleAuthAtApply
	case apierr.IsAlreadyBootstrapped(e.Err):
		name = config.RuleRejectWipedMember
	case name == "":
		return nil
	}
	return config.RuleNamed(name)
}

// lockRule returns the rule that caused e's lock transition, or nil.
func (e *Event) lockRule() *config.Rule {
	if e.Lock == nil || e.Lock.Rule == "" {
		return nil
	}
	return config.RuleNamed(e.Lock.Rule)
}
