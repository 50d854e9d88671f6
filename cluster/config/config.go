package config

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/raft/quorum"
)

// MaxNodes is the maximum number of members in a cluster.
const MaxNodes = 9

// Config holds every input of a run other than its commands. It is saved with each recording.
type Config struct {
	Seed    uint64   `json:"seed"`
	Nodes   int      `json:"nodes"`           // 1 to MaxNodes; 0 means 5
	Profile string   `json:"profile"`         // "paper" (default) or "etcd"
	Timing  Timing   `json:"timing,omitzero"` // zero fields take the profile's value
	Off     []string `json:"off,omitempty"`   // names of the disabled rules; see Rules
	Flags   Flags    `json:"flags,omitzero"`
}

// Timing holds the simulated timeouts and latencies. Values in ticks are multiples of Tick.
type Timing struct {
	Tick          clock.Time `json:"tick,omitempty"`
	Heartbeat     int        `json:"heartbeat,omitempty"` // ticks between heartbeats
	ElectionMin   int        `json:"electionMin,omitempty"`
	ElectionMax   int        `json:"electionMax,omitempty"` // timeouts range from ElectionMin to this, in ticks
	LinkMin       clock.Time `json:"linkMin,omitempty"`
	LinkMax       clock.Time `json:"linkMax,omitempty"` // one-way peer latency ranges from LinkMin to this
	Client        clock.Time `json:"client,omitempty"`  // one-way latency between client and member
	Fsync         clock.Time `json:"fsync,omitempty"`
	Handle        clock.Time `json:"handle,omitempty"`        // time to process a message from the inbox
	Apply         clock.Time `json:"apply,omitempty"`         // time to apply one entry
	BatchInterval clock.Time `json:"batchInterval,omitempty"` // etcd --backend-batch-interval
	BatchLimit    int        `json:"batchLimit,omitempty"`    // etcd --backend-batch-limit, operations
	WatchSync     clock.Time `json:"watchSync,omitempty"`     // interval of the sync loop for unsynced watchers
	Request       clock.Time `json:"request,omitempty"`       // client request timeout
	SnapshotRate  int64      `json:"snapshotRate,omitempty"`  // snapshot transfer rate in bytes per second
}

// Names of the timing profiles.
const (
	profilePaper = "paper"
	ProfileEtcd  = "etcd"
)

// profiles holds the timing of the Raft paper and etcd's default timing.
var profiles = []struct {
	name   string
	timing Timing
}{
	{profilePaper, Timing{
		Tick: 10 * clock.Millisecond, Heartbeat: 5, ElectionMin: 15, ElectionMax: 30,
		LinkMin: 10 * clock.Millisecond, LinkMax: 20 * clock.Millisecond, Client: 2 * clock.Millisecond,
		Fsync: 10 * clock.Millisecond, Handle: 200 * clock.Microsecond, Apply: 500 * clock.Microsecond,
		BatchInterval: 100 * clock.Millisecond, BatchLimit: 10_000, WatchSync: 100 * clock.Millisecond,
		Request: 2 * clock.Second, SnapshotRate: 256 << 10,
	}},
	{ProfileEtcd, Timing{
		Tick: 100 * clock.Millisecond, Heartbeat: 1, ElectionMin: 10, ElectionMax: 20,
		LinkMin: clock.Millisecond, LinkMax: 2 * clock.Millisecond, Client: 500 * clock.Microsecond,
		Fsync: 2 * clock.Millisecond, Handle: 50 * clock.Microsecond, Apply: 100 * clock.Microsecond,
		BatchInterval: 100 * clock.Millisecond, BatchLimit: 10_000, WatchSync: 100 * clock.Millisecond,
		Request: 7 * clock.Second, SnapshotRate: 100 << 20,
	}},
}

// Localhost returns a configuration with etcd's timeouts and the negligible network and disk latencies of a test
// cluster on one machine, so that external clients get responses as fast as they can be computed.
func Localhost(nodes int, seed uint64) Config {
	return Config{Seed: seed, Nodes: nodes, Profile: ProfileEtcd, Timing: Timing{
		LinkMin: 20 * clock.Microsecond, LinkMax: 40 * clock.Microsecond, Client: 5 * clock.Microsecond,
		Fsync: 30 * clock.Microsecond, Handle: clock.Microsecond, Apply: clock.Microsecond,
	}, Flags: Flags{WALSegmentBytes: SmallWALSegment}}
}

// SmallWALSegment is the number of bytes after which a member cuts a WAL segment at the latest. Only whole segments can
// be purged, and simulated disks are held in memory.
const SmallWALSegment = 4 << 20

// ServedQuota is the backend quota in bytes of a cluster that external clients use, unless --quota-backend-bytes is
// set. etcd's default of 2 GiB would not fit in memory.
const ServedQuota = 64 << 20

// ProfileNames returns the names of the timing profiles.
func ProfileNames() []string { return []string{profiles[0].name, profiles[1].name} }

// On reports whether the rule is enabled.
func (c *Config) On(rule string) bool { return !slices.Contains(c.Off, rule) }

// Majority returns the quorum size for the given number of voters, which is smaller if RuleMajority is disabled. c may
// be nil, in which case the rule is enabled.
func (c *Config) Majority(of int) int { return quorum.Threshold(of, c != nil && !c.On(RuleMajority)) }

// Complete returns a copy of c with all defaults filled in. The error joins all validation errors.
func (c Config) Complete() (Config, error) {
	if c.Nodes == 0 {
		c.Nodes = 5
	}
	if c.Profile == "" {
		c.Profile = profiles[0].name
	}
	var problems []error
	base, ok := profileTiming(c.Profile)
	if !ok {
		problems = append(problems, errdefs.UnknownName(errdefs.Profile, c.Profile, ProfileNames()))
	}
	c.Timing = c.Timing.withDefaults(base)
	problems = append(problems, c.applyTimingFlags())
	c.Off = slices.Compact(slices.Sorted(slices.Values(c.Off)))
	if c.Nodes < 1 || c.Nodes > MaxNodes {
		problems = append(problems, SizeError(c.Nodes))
	}
	for _, name := range c.Off {
		if err := ValidateRule(name); err != nil {
			problems = append(problems, err)
			break // an untrusted file may list very many names
		}
	}
	return c, errors.Join(append(problems, c.Timing.validate(), c.Flags.validate())...)
}

func profileTiming(name string) (Timing, bool) {
	for _, p := range profiles {
		if p.name == name {
			return p.timing, true
		}
	}
	return profiles[0].timing, false
}

// withDefaults returns t with its zero fields taken from base.
func (t Timing) withDefaults(base Timing) Timing {
	fill(&t.Tick, base.Tick)
	fill(&t.Heartbeat, base.Heartbeat)
	fill(&t.ElectionMin, base.ElectionMin)
	fill(&t.ElectionMax, base.ElectionMax)
	fill(&t.LinkMin, base.LinkMin)
	fill(&t.LinkMax, base.LinkMax)
	fill(&t.Client, base.Client)
	fill(&t.Fsync, base.Fsync)
	fill(&t.Handle, base.Handle)
	fill(&t.Apply, base.Apply)
	fill(&t.BatchInterval, base.BatchInterval)
	fill(&t.BatchLimit, base.BatchLimit)
	fill(&t.WatchSync, base.WatchSync)
	fill(&t.Request, base.Request)
	fill(&t.SnapshotRate, base.SnapshotRate)
	return t
}

func fill[T comparable](field *T, base T) {
	var zero T
	if *field == zero {
		*field = base
	}
}

// Ticks returns the duration of n ticks.
func (t *Timing) Ticks(n int) clock.Time { return clock.Time(n) * t.Tick }

// validate checks the lower bound of each field. Errors use the fields' JSON names.
func (t Timing) validate() error {
	var problems []error
	for _, f := range []struct {
		name      string
		is, least int64
	}{
		{"tick", int64(t.Tick), 1},
		{"heartbeat", int64(t.Heartbeat), 1},
		{"electionMin", int64(t.ElectionMin), int64(t.Heartbeat) + 1},
		{"electionMax", int64(t.ElectionMax), int64(t.ElectionMin)},
		{"linkMin", int64(t.LinkMin), 1},
		{"linkMax", int64(t.LinkMax), int64(t.LinkMin)},
		{"client", int64(t.Client), 1},
		{"fsync", int64(t.Fsync), 1},
		{"handle", int64(t.Handle), 1},
		{"apply", int64(t.Apply), 1},
		{"batchInterval", int64(t.BatchInterval), 1},
		{"batchLimit", int64(t.BatchLimit), 1},
		{"watchSync", int64(t.WatchSync), 1},
		{"request", int64(t.Request), 1},
		{"snapshotRate", t.SnapshotRate, 1},
	} {
		if f.is < f.least {
			problems = append(problems, fmt.Errorf("%s: %w", f.name,
				&errdefs.CommandError{
					Reason: errdefs.BadNumber, Text: strconv.FormatInt(f.is, 10), N: f.least, Limit: math.MaxInt64,
				}))
		}
	}
	return errors.Join(problems...)
}

// SizeError returns the error for an unsupported cluster size n.
func SizeError(n int) error {
	return &errdefs.CommandError{Reason: errdefs.BadSize, N: int64(n), Limit: MaxNodes}
}
