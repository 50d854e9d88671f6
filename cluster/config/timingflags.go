package config

import (
	"cmp"
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
)

// The flags that set Raft's timing. As in etcd, their values are milliseconds.
const (
	FlagElectionTimeout   = "election-timeout"
	FlagHeartbeatInterval = "heartbeat-interval"
)

// The limits that etcd checks in embed.Config.Validate.
const (
	maxElectionTimeout       = 50 * clock.Second
	minHeartbeatsPerElection = 5
)

// WithFlag returns a copy of c with one of etcd's flags set and the timing adjusted to it. It fails if the name is
// unknown, the value is invalid, or etcd would reject the resulting combination of flags.
func (c Config) WithFlag(name, value string) (Config, error) {
	var err error
	if c.Flags, err = c.Flags.With(name, value); err != nil {
		return c, err
	}
	return c, c.applyTimingFlags()
}

// setMilliseconds parses the value of a timing flag.
func setMilliseconds(at *clock.Time, v string) bool {
	n, err := strconv.ParseInt(v, 10, 32)
	*at = clock.Time(n) * clock.Millisecond
	return err == nil && isTimingFlagValue(*at)
}

func isTimingFlagValue(t clock.Time) bool { return t >= clock.Millisecond && t <= maxElectionTimeout }

// applyTimingFlags derives c.Timing from the timing flags, if one is set. The other flag then takes its value from
// c.Timing. Applying the same flags again changes nothing.
func (c *Config) applyTimingFlags() error {
	f, t := &c.Flags, &c.Timing
	if f.ElectionTimeout == 0 && f.HeartbeatInterval == 0 {
		return nil
	}
	election := cmp.Or(f.ElectionTimeout, t.Ticks(t.ElectionMin))
	heartbeat := cmp.Or(f.HeartbeatInterval, t.Ticks(t.Heartbeat))
	switch {
	case !isTimingFlagValue(election):
		return badFlag(FlagElectionTimeout)
	case !isTimingFlagValue(heartbeat):
		return badFlag(FlagHeartbeatInterval)
	case election < minHeartbeatsPerElection*heartbeat:
		return &errdefs.CommandError{
			Reason: errdefs.ElectionTimeoutTooShort,
			N:      int64(election / clock.Millisecond), Limit: int64(heartbeat / clock.Millisecond),
		}
	}
	f.ElectionTimeout, f.HeartbeatInterval = election, heartbeat
	election -= election % heartbeat // etcd counts it in whole heartbeat intervals

	// A request may have to wait for an election (etcd: ServerConfig.ReqTimeout).
	t.Request = max(t.Request-2*t.Ticks(t.ElectionMin), 0) + 2*election
	if t.Tick <= 0 || heartbeat%t.Tick != 0 {
		t.Tick = heartbeat
	}
	t.Heartbeat, t.ElectionMin = int(heartbeat/t.Tick), int(election/t.Tick)
	t.ElectionMax = 2 * t.ElectionMin
	return nil
}
