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

// MaxNodes is the largest cluster that is drawn and simulated.
const MaxNodes = 9

// Config is everything that a run depends on besides its commands. It is saved with every recording.
type Config struct {
	Seed    uint64   `json:"seed"`
	Nodes   int      `json:"nodes"`           // 1 to MaxNodes; 0 means 5
	Profile string   `json:"profile"`         // "paper" (default) or "etcd"
	Timing  Timing   `json:"timing,omitzero"` // zero fields take the profile's value
	Off     []string `json:"off,omitempty"`   // names of the rules that are switched off, see Rules
	Flags   Flags    `json:"flags,omitzero"`
}

// Timing is how long things take; ticks are multiples of Tick.
type Timing struct {
	Tick          clock.Time `json:"tick,omitempty"`
	Heartbeat     int        `json:"heartbeat,omitempty"` // ticks between heartbeats
	ElectionMin   int        `json:"electionMin,omitempty"`
	ElectionMax   int        `json:"electionMax,omitempty"` // ticks; the timeout is drawn from [min, max]
	LinkMin       clock.Time `json:"linkMin,omitempty"`
	LinkMax       clock.Time `json:"linkMax,omitempty"` // one way between members
	Client        clock.Time `json:"client,omitempty"`  // one way between client and member
	Fsync         clock.Time `json:"fsync,omitempty"`
	Handle        clock.Time `json:"handle,omitempty"`        // from the inbox to being handled
	Apply         clock.Time `json:"apply,omitempty"`         // one entry
	BatchInterval clock.Time `json:"batchInterval,omitempty"` // etcd --backend-batch-interval
	BatchLimit    int        `json:"batchLimit,omitempty"`    // etcd --backend-batch-limit, operations
	WatchSync     clock.Time `json:"watchSync,omitempty"`     // period of the round for unsynced watchers
	Request       clock.Time `json:"request,omitempty"`       // how long a client waits for an answer
	SnapshotRate  int64      `json:"snapshotRate,omitempty"`  // bytes of a database per second on a link
}

// The names of the profiles.
const (
	profilePaper = "paper"
	ProfileEtcd  = "etcd"
)

// Profiles are the two sets of times: the Raft paper's and etcd's defaults.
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

// OneMachine is a cluster with etcd's timers whose members stand on one computer with a fast disk, as those of a test
// do. Real programs get their answers from it as fast as they can be worked out.
func OneMachine(nodes int, seed uint64) Config {
	return Config{Seed: seed, Nodes: nodes, Profile: ProfileEtcd, Timing: Timing{
		LinkMin: 20 * clock.Microsecond, LinkMax: 40 * clock.Microsecond, Client: 5 * clock.Microsecond,
		Fsync: 30 * clock.Microsecond, Handle: clock.Microsecond, Apply: clock.Microsecond,
	}, Flags: Flags{WALSegmentBytes: ShortSegment}}
}

// ShortSegment is the size of WAL files for clusters that run long. A member keeps five, and its disk is our memory.
const ShortSegment = 4 << 20

// ProfileNames lists the timing profiles.
func ProfileNames() []string { return []string{profiles[0].name, profiles[1].name} }

// On says whether a rule is in force.
func (c *Config) On(rule string) bool { return !slices.Contains(c.Off, rule) }

// Majority is how many of so many voters decide. Without a configuration every rule is in force.
func (c *Config) Majority(of int) int { return quorum.Threshold(of, c != nil && !c.On(RuleMajority)) }

// Complete returns the config with every default filled in, or everything that is wrong with it.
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
		problems = append(problems, errdefs.NoSuch(errdefs.Profile, c.Profile, ProfileNames()))
	}
	c.Timing = c.Timing.over(base)
	c.Off = slices.Compact(slices.Sorted(slices.Values(c.Off)))
	if c.Nodes < 1 || c.Nodes > MaxNodes {
		problems = append(problems, WrongSize(c.Nodes))
	}
	for _, name := range c.Off {
		if err := KnownRule(name); err != nil {
			problems = append(problems, err)
			break // a file may hold a million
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

// over fills the zero fields of t from base.
func (t Timing) over(base Timing) Timing {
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

// Ticks is how long n ticks last.
func (t *Timing) Ticks(n int) clock.Time { return clock.Time(n) * t.Tick }

// validate names fields as a saved session does.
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
				&errdefs.CommandError{Reason: errdefs.BadNumber, Text: strconv.FormatInt(f.is, 10), N: f.least, Of: math.MaxInt64}))
		}
	}
	return errors.Join(problems...)
}

// WrongSize refuses a cluster of n members.
func WrongSize(n int) error {
	return &errdefs.CommandError{Reason: errdefs.BadSize, N: int64(n), Of: MaxNodes}
}
