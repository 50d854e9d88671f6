package config

import (
	"cmp"
	"math"
	"strconv"
	"strings"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// Flags holds the etcd server flags, which are the same for all members. A zero field selects the default.
type Flags struct {
	QuotaBackendBytes  int64  `json:"quotaBackendBytes,omitempty"` // 0: 2 GiB; negative: no limit
	MaxRequestBytes    int    `json:"maxRequestBytes,omitempty"`
	MaxTxnOps          int    `json:"maxTxnOps,omitempty"`
	AutoCompactionMode string `json:"autoCompactionMode,omitempty"` // periodic (or empty), revision
	// AutoCompactionRetention is in microseconds or revisions, depending on the mode. 0 disables auto-compaction.
	AutoCompactionRetention int64 `json:"autoCompactionRetention,omitempty"`
	CompactionBatchLimit    int   `json:"compactionBatchLimit,omitempty"`
	// CorruptCheckTime is the interval between corruption checks. 0 disables them.
	CorruptCheckTime       clock.Time `json:"corruptCheckTime,omitempty"`
	CompactHashCheckTime   clock.Time `json:"compactHashCheckTime,omitempty"`   // an interval; 0: never
	InitialCorruptCheck    bool       `json:"initialCorruptCheck,omitempty"`    // check for corruption at startup
	LeaseCheckpoint        bool       `json:"leaseCheckpoint,omitempty"`        // checkpoint lease TTLs
	SnapshotCount          int        `json:"snapshotCount,omitempty"`          // applied entries; 0: 10,000
	SnapshotCatchUpEntries int        `json:"snapshotCatchUpEntries,omitempty"` // 0: 5,000
	WALSegmentBytes        int64      `json:"walSegmentBytes,omitempty"`        // 0: 64,000,000
	ReadOnlyOption         string     `json:"readOnlyOption,omitempty"`         // safe (or empty), lease-based
	BcryptCost             int        `json:"bcryptCost,omitempty"`             // 0: 4
	WatchProgressInterval  clock.Time `json:"watchProgressInterval,omitempty"`  // 0: ten minutes
	// ElectionTimeout and HeartbeatInterval override the profile's timing. Read the effective values from Config.Timing.
	ElectionTimeout   clock.Time `json:"electionTimeout,omitempty"`
	HeartbeatInterval clock.Time `json:"heartbeatInterval,omitempty"`

	ClientTLS TLS `json:"clientTLS,omitzero"`
}

// Default and permitted flag values.
const (
	defaultMaxRequest = 3 << 19 // 1.5 MiB
	ModePeriodic      = "periodic"
	ModeRevision      = "revision"

	defaultSnapshotCount = 10_000
	defaultCatchUp       = 5_000
	readOnlySafe         = "safe"
	ReadOnlyLeaseBased   = "lease-based"

	defaultProgress = 600 * clock.Second
	minProgress     = 100 * clock.Millisecond
)

// MaxRequest returns the size in bytes of the largest request that a server accepts.
func (f *Flags) MaxRequest() int { return cmp.Or(f.MaxRequestBytes, defaultMaxRequest) }

// MaxMessage returns the size in bytes of the largest gRPC message that a server accepts: MaxRequest plus etcd's
// grpcOverheadBytes.
func (f *Flags) MaxMessage() int { return min(f.MaxRequest(), math.MaxInt32-512<<10) + 512<<10 }

// Quota returns the backend quota in bytes. A negative value means no limit.
func (f *Flags) Quota() int64 { return cmp.Or(f.QuotaBackendBytes, mvcc.DefaultQuota) }

// EntriesPerSnapshot returns the number of applied entries that triggers a snapshot (--snapshot-count).
func (f *Flags) EntriesPerSnapshot() int { return cmp.Or(f.SnapshotCount, defaultSnapshotCount) }

// CatchUpEntries returns the number of entries kept in memory after compacting the Raft log, so that slow followers can
// catch up without a snapshot.
func (f *Flags) CatchUpEntries() int { return cmp.Or(f.SnapshotCatchUpEntries, defaultCatchUp) }

// ReadOnly returns how a leader confirms its leadership for linearizable reads.
func (f *Flags) ReadOnly() raft.ReadOnly {
	if f.ReadOnlyOption == ReadOnlyLeaseBased {
		return raft.ReadOnlyLeaseBased
	}
	return raft.ReadOnlySafe
}

// HashCost returns the bcrypt cost for passwords. The default is bcrypt's minimum, whereas etcd's is 10.
func (f *Flags) HashCost() int { return cmp.Or(f.BcryptCost, auth.MinCost) }

// ProgressInterval returns the interval between watch progress notifications. As in etcd, it is at least 100 ms.
func (f *Flags) ProgressInterval() clock.Time {
	return max(cmp.Or(f.WatchProgressInterval, defaultProgress), minProgress)
}

// CompactionMode returns the auto-compaction mode: ModePeriodic or ModeRevision.
func (f *Flags) CompactionMode() string { return cmp.Or(f.AutoCompactionMode, ModePeriodic) }

// flagTable lists each flag with a function that sets it and reports whether the value is valid.
var flagTable = [...]struct {
	name string
	set  func(f *Flags, value string) bool
}{
	{"auto-compaction-mode", func(f *Flags, v string) bool {
		f.AutoCompactionMode, f.AutoCompactionRetention = v, 0
		return v == ModePeriodic || v == ModeRevision
	}},
	{"auto-compaction-retention", setRetention},
	{"bcrypt-cost", func(f *Flags, v string) bool {
		n, err := strconv.Atoi(v)
		f.BcryptCost = n
		return err == nil && n >= auth.MinCost && n <= auth.MaxCost
	}},
	{"cert-file", func(f *Flags, v string) bool { f.ClientTLS.Cert = v; return true }},
	{"compaction-batch-limit", func(f *Flags, v string) bool {
		n, err := strconv.Atoi(v)
		f.CompactionBatchLimit = n
		return err == nil && n >= 0
	}},
	{"compact-hash-check-time", func(f *Flags, v string) bool {
		return setTime(&f.CompactHashCheckTime, v)
	}},
	{"corrupt-check-time", func(f *Flags, v string) bool {
		return setTime(&f.CorruptCheckTime, v)
	}},
	{FlagElectionTimeout, func(f *Flags, v string) bool { return setMilliseconds(&f.ElectionTimeout, v) }},
	{"feature-gates", setGates},
	{FlagHeartbeatInterval, func(f *Flags, v string) bool { return setMilliseconds(&f.HeartbeatInterval, v) }},
	{"key-file", func(f *Flags, v string) bool { f.ClientTLS.Key = v; return true }},
	{"max-request-bytes", func(f *Flags, v string) bool {
		n, err := strconv.Atoi(v)
		f.MaxRequestBytes = n
		return err == nil && n >= 0
	}},
	{"max-txn-ops", func(f *Flags, v string) bool {
		n, err := strconv.Atoi(v)
		f.MaxTxnOps = n
		return err == nil && n >= 0
	}},
	{"quota-backend-bytes", func(f *Flags, v string) bool {
		n, err := strconv.ParseInt(v, 10, 64)
		f.QuotaBackendBytes = n
		return err == nil && n >= -1
	}},
	{"read-only-option", func(f *Flags, v string) bool {
		f.ReadOnlyOption = v
		return v == readOnlySafe || v == ReadOnlyLeaseBased
	}},
	{"snapshot-catchup-entries", func(f *Flags, v string) bool {
		n, err := strconv.Atoi(v)
		f.SnapshotCatchUpEntries = n
		return err == nil && n >= 1
	}},
	{"snapshot-count", func(f *Flags, v string) bool {
		n, err := strconv.Atoi(v)
		f.SnapshotCount = n
		return err == nil && n >= 1
	}},
	{"trusted-ca-file", func(f *Flags, v string) bool { f.ClientTLS.CA = v; return true }},
	{"wal-segment-bytes", func(f *Flags, v string) bool {
		n, err := strconv.ParseInt(v, 10, 64)
		f.WALSegmentBytes = n
		return err == nil && n >= 0
	}},
	{"watch-progress-notify-interval", func(f *Flags, v string) bool {
		return setTime(&f.WatchProgressInterval, v)
	}},
}

// The supported etcd feature gates. Both are disabled by default.
const (
	gateInitialCheck    = "InitialCorruptCheck"
	gateLeaseCheckpoint = "LeaseCheckpoint"
)

// setGates parses a list such as LeaseCheckpoint=true. Gates that are not listed keep their value.
func setGates(f *Flags, v string) bool {
	for gate := range strings.SplitSeq(v, ",") {
		name, value, _ := strings.Cut(gate, "=")
		open := value == "true"
		switch {
		case !open && value != "false":
			return false
		case name == gateInitialCheck:
			f.InitialCorruptCheck = open
		case name == gateLeaseCheckpoint:
			f.LeaseCheckpoint = open
		default:
			return false
		}
	}
	return true
}

// setTime parses a non-negative duration in the syntax of time.ParseDuration.
func setTime(at *clock.Time, v string) bool {
	d, err := time.ParseDuration(v)
	*at = clock.Time(d.Microseconds())
	return err == nil && d >= 0
}

func setRetention(f *Flags, v string) bool {
	n, err := strconv.ParseInt(v, 10, 64)
	if f.CompactionMode() == ModeRevision || v == "0" {
		f.AutoCompactionRetention = n
		return err == nil && n >= 0
	}
	var at clock.Time
	ok := setTime(&at, v)
	f.AutoCompactionRetention = int64(at)
	return ok
}

// FlagNames returns the names of the flags that Flags.With accepts.
func FlagNames() []string {
	names := make([]string, len(flagTable))
	for i := range flagTable {
		names[i] = flagTable[i].name
	}
	return names
}

// With returns a copy of f with the named flag set. It fails if the name is unknown or the value is invalid.
func (f Flags) With(name, value string) (Flags, error) {
	for i := range flagTable {
		if t := &flagTable[i]; t.name == name {
			if !t.set(&f, value) {
				return f, badFlag(name)
			}
			return f, nil
		}
	}
	return f, errdefs.UnknownName(errdefs.Flag, name, FlagNames())
}

// validate rejects invalid values, which can only come from a saved session.
func (f *Flags) validate() error {
	mode, cost := f.CompactionMode(), f.HashCost()
	switch {
	case f.MaxRequestBytes < 0:
		return badFlag("max-request-bytes")
	case f.MaxTxnOps < 0:
		return badFlag("max-txn-ops")
	case f.AutoCompactionRetention < 0:
		return badFlag("auto-compaction-retention")
	case cost < auth.MinCost || cost > auth.MaxCost:
		return badFlag("bcrypt-cost")
	case mode != ModePeriodic && mode != ModeRevision:
		return badFlag("auto-compaction-mode")
	}
	return nil
}

func badFlag(name string) error { return &errdefs.CommandError{Reason: errdefs.BadFlag, Text: name} }

// Constants of etcd's auto-compactor (package v3compactor).
const (
	MaxCompactInterval = 3600 * clock.Second // longest interval between periodic compactions
	compactParts       = 10                  // checks per compaction interval
	revisionInterval   = 300 * clock.Second  // interval between checks in revision mode
)

// CompactorInterval returns the interval between the auto-compactor's checks, or 0 if auto-compaction is disabled.
func (f *Flags) CompactorInterval() clock.Time {
	switch {
	case f.AutoCompactionRetention == 0:
		return 0
	case f.CompactionMode() == ModeRevision:
		return revisionInterval
	}
	return max(1, min(clock.Time(f.AutoCompactionRetention), MaxCompactInterval)/compactParts)
}
