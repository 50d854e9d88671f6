package httpserver

import (
	"net/http"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/watch"
)

// metricsHandler serves /metrics: the metrics in registry, and those that it reads from the member for each request.
func metricsHandler(m Member, registry *prometheus.Registry) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		s, err := m.Status(r.Context())
		if err == nil {
			err = accountOf(r.Context()).chargeResponse(r.Context(), metricsBytes)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		member := prometheus.NewRegistry()
		member.MustRegister(prometheus.CollectorFunc(func(c chan<- prometheus.Metric) {
			collector(c).server(s)
			collector(c).storage(s)
			collector(c).watchers(s)
		}))
		options := promhttp.HandlerOpts{DisableCompression: true} // a compressor is larger than the response
		promhttp.HandlerFor(prometheus.Gatherers{member, registry}, options).ServeHTTP(w, r)
	}
}

// metricsBytes is the approximate size of the response to /metrics.
const metricsBytes = 16 << 10

// collector emits the metrics of a member under the names that etcd uses. Some gauges have names that end in _total;
// that is so in etcd, too.
type collector chan<- prometheus.Metric

func (c collector) server(s *Status) {
	m := &s.Metrics
	c.flag("etcd_server_has_leader", "1 if the member knows a leader, otherwise 0.", s.Raft.Lead != raft.None)
	c.flag("etcd_server_is_leader", "1 if the member is the leader, otherwise 0.", s.IsLeader())
	c.flag("etcd_server_is_learner", "1 if the member is a learner, otherwise 0.", s.isLearner())
	c.counter("etcd_server_leader_changes_seen_total", "Number of new leaders seen.", m.LeaderChanges)
	c.gauge("etcd_server_proposals_committed_total", "The commit index.", int64(s.Raft.Commit))
	c.gauge("etcd_server_proposals_applied_total", "The applied index.", int64(s.Raft.Applied))
	c.gauge("etcd_server_proposals_pending", "Number of proposals that clients are waiting for.", m.ProposalsPending)
	c.counter("etcd_server_proposals_failed_total", "Number of proposals that were dropped or timed out.",
		m.ProposalsFailed)
	c.counter("etcd_server_read_indexes_failed_total", "Number of ReadIndex requests that failed.", m.ReadIndexFailed)
	c.counter("etcd_debugging_server_lease_expired_total", "Number of leases that expired.", m.LeasesExpired)
	c.info("etcd_server_id", "The member's ID in hexadecimal.", "server_id", hexID(s.ID))
	c.info("etcd_server_version", "The version of etcd that is simulated.", "server_version", etcdctl.ServerVersion)
	c.info("etcd_cluster_version", "The cluster version.", "cluster_version", clusterVersion[:len("3.7")])

	failures := prometheus.NewDesc("etcd_network_peer_sent_failures_total",
		"Number of messages that could not be sent to a peer.", []string{"To"}, nil)
	for i, n := range m.PeerSendFailures {
		if n > 0 {
			c <- prometheus.MustNewConstMetric(failures, prometheus.CounterValue, float64(n), hexID(raft.ID(i+1)))
		}
	}
}

func (c collector) storage(s *Status) {
	c.histogram("etcd_disk_wal_fsync_duration_seconds", "Duration of fsyncs of the WAL, in simulated time.",
		&s.Metrics.WALFsync)
	c.histogram("etcd_disk_backend_commit_duration_seconds", "Duration of backend commits, in simulated time.",
		&s.Metrics.BackendCommit)
	c.flag("etcd_disk_defrag_inflight", "1 during a defragmentation, otherwise 0.", s.Store.Defragmenting)
	c.gauge("etcd_server_quota_backend_bytes", "The backend quota.", s.Quota)
	c.gauge("etcd_mvcc_db_total_size_in_bytes", "Size of the backend database.", s.Store.Size)
	c.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Size of the backend database without its free pages.",
		s.Store.SizeInUse)
	c.gauge("etcd_debugging_mvcc_keys_total", "Number of keys in the key index.", int64(s.Store.Len()))
	c.gauge("etcd_debugging_mvcc_current_revision", "The current revision.", s.Store.Revision)
	c.gauge("etcd_debugging_mvcc_compact_revision", "The revision of the last compaction.", s.Store.CompactRevision)
}

func (c collector) watchers(s *Status) {
	var slow int64
	for i := range s.Watchers {
		if state := s.Watchers[i].State; state == watch.Unsynced || state == watch.Victim {
			slow++
		}
	}
	c.gauge("etcd_debugging_mvcc_watcher_total", "Number of watchers.", int64(len(s.Watchers)))
	c.gauge("etcd_debugging_mvcc_slow_watcher_total", "Number of unsynced and victim watchers.", slow)
}

func (c collector) gauge(name, help string, value int64) {
	c <- prometheus.MustNewConstMetric(prometheus.NewDesc(name, help, nil, nil), prometheus.GaugeValue, float64(value))
}

func (c collector) counter(name, help string, value int64) {
	c <- prometheus.MustNewConstMetric(prometheus.NewDesc(name, help, nil, nil), prometheus.CounterValue, float64(value))
}

func (c collector) flag(name, help string, set bool) {
	var value int64
	if set {
		value = 1
	}
	c.gauge(name, help, value)
}

// info emits a gauge that is always 1 and carries its information in a label.
func (c collector) info(name, help, label, value string) {
	desc := prometheus.NewDesc(name, help, nil, prometheus.Labels{label: value})
	c <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, 1)
}

func (c collector) histogram(name, help string, h *state.Histogram) {
	buckets := map[float64]uint64{}
	for i, n := range h.Buckets {
		buckets[seconds(state.BucketBound(i))] = n
	}
	c <- prometheus.MustNewConstHistogram(prometheus.NewDesc(name, help, nil, nil), h.Count, seconds(h.Sum), buckets)
}

func seconds(d clock.Time) float64 { return float64(d) / float64(clock.Second) }

func hexID(id raft.ID) string { return strconv.FormatUint(uint64(id), 16) }

func counterVec(name, help string, labels ...string) *prometheus.CounterVec {
	return prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
}
