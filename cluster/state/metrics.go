package state

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// Metrics holds what a member counts for its /metrics endpoint. As in etcd, the counts start from zero when the process
// starts. They are not hashed and do not affect the simulation.
type Metrics struct {
	LeaderChanges    int64 // number of times that the member has learned of a new leader
	ProposalsPending int64 // number of proposals whose clients are waiting now
	ProposalsFailed  int64 // number of proposals that Raft dropped, that timed out, or whose clients gave up
	ReadIndexFailed  int64 // number of ReadIndex rounds that timed out or were ended by a change of leader
	LeasesExpired    int64 // number of expired leases whose revocation the member has proposed

	PeerSendFailures [config.MaxNodes]int64 // number of undeliverable messages, indexed by the peer's ID minus 1

	WALFsync      Histogram
	BackendCommit Histogram
}

// Histogram counts durations in the buckets that etcd uses for disk latencies: 1 ms, 2 ms, 4 ms and so on to 8,192 ms.
type Histogram struct {
	Count   uint64
	Sum     clock.Time
	Buckets [14]uint64 // element i is the number of durations that are at most BucketBound(i)
}

// BucketBound returns the inclusive upper bound of bucket i of a Histogram.
func BucketBound(i int) clock.Time { return clock.Millisecond << i }

// Observe adds the duration d to the histogram.
func (h *Histogram) Observe(d clock.Time) {
	h.Count++
	h.Sum += d
	for i := range h.Buckets {
		if d <= BucketBound(i) {
			h.Buckets[i]++
		}
	}
}
