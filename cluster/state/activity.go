package state

import (
	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Activity is a time series of how the cluster has served its clients. It is recorded from the moment when a workload
// or chaos is first started. The zero value holds no samples.
type Activity struct {
	Interval clock.Time // duration of one sample
	Samples  []Sample   // the most recent complete samples, oldest first
	End      clock.Time // end of the last sample
}

// Sample summarizes one interval. Watches and keep-alive streams do not count as requests.
type Sample struct {
	Succeeded int        // requests that ended with a response
	Failed    int        // requests that ended with an error or a timeout
	Slowest   clock.Time // highest latency of a request that succeeded
	Elections int        // leaders elected
	Leader    raft.ID    // leader of the highest term at the end of the interval, or raft.None
	Faults    int        // faults active at the end of the interval
	Injected  string     // label of the latest fault that was injected in the interval, or ""
}
