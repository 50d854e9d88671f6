package config_test

import (
	"reflect"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// A twin is configured through Config.With, which must agree with etcd and survive another Complete.
func TestTimingFlags(t *testing.T) {
	const ms = clock.Millisecond
	for _, tc := range []struct {
		name, value                  string
		heartbeat, election, request clock.Time
	}{
		{config.FlagElectionTimeout, "5000", 100 * ms, 5000 * ms, 15000 * ms},
		{config.FlagHeartbeatInterval, "200", 200 * ms, 1000 * ms, 7000 * ms},
		{config.FlagHeartbeatInterval, "150", 150 * ms, 900 * ms, 6800 * ms},
	} {
		base, _ := config.Config{Profile: config.ProfileEtcd}.Complete()
		c, err := base.With(config.Change{Kind: config.ChangeFlag, Name: tc.name, Value: tc.value})
		if err != nil {
			t.Fatal(err)
		}
		x := &c.Timing
		got := []clock.Time{x.Ticks(x.Heartbeat), x.Ticks(x.ElectionMin), x.Ticks(x.ElectionMax), x.Request}
		if want := []clock.Time{tc.heartbeat, tc.election, 2 * tc.election, tc.request}; !reflect.DeepEqual(got, want) {
			t.Errorf("%s %s: timing is %v, want %v", tc.name, tc.value, got, want)
		}
		if again, err := c.Complete(); err != nil || !reflect.DeepEqual(again, c) {
			t.Errorf("%s %s: Complete changes %+v to %+v (%v)", tc.name, tc.value, c, again, err)
		}
	}
}
