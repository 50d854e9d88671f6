# Some of etcd's usual alerts (contrib/mixin in etcd's repository). The thresholds are etcd's. The windows are seconds
# instead of minutes and there is no "for" clause, so that an alert fires while the class is still watching.
groups:
  - name: etcd
    rules:
      - alert: etcdInsufficientMembers
        expr: sum(up{job=~".*etcd.*"} == bool 1) without (instance) < ((count(up{job=~".*etcd.*"}) without (instance) + 1) / 2)
      - alert: etcdNoLeader
        expr: etcd_server_has_leader{job=~".*etcd.*"} == 0
      - alert: etcdHighNumberOfLeaderChanges
        expr: increase(etcd_server_leader_changes_seen_total{job=~".*etcd.*"}[2m]) >= 4
      - alert: etcdHighNumberOfFailedProposals
        expr: rate(etcd_server_proposals_failed_total{job=~".*etcd.*"}[15s]) > 5
      - alert: etcdHighFsyncDurations
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~".*etcd.*"}[15s])) > 0.5
      - alert: etcdHighCommitDurations
        expr: histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{job=~".*etcd.*"}[15s])) > 0.25
      - alert: etcdDatabaseQuotaLowSpace
        expr: etcd_mvcc_db_total_size_in_bytes{job=~".*etcd.*"} / etcd_server_quota_backend_bytes{job=~".*etcd.*"} * 100 > 95
