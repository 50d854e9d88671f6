# The settings that all nodes of the demo share. start.sh adds each node's name, ports and directory.
scope: demo

bootstrap:
  dcs:
    ttl: 30          # seconds for which the leader key outlives its last renewal; Patroni's default
    loop_wait: 2     # seconds between renewals
    retry_timeout: 9 # seconds for which the primary tries to reach etcd before it demotes itself
  initdb: [no-sync, {encoding: UTF8}, {locale: C}, {auth: scram-sha-256}]

postgresql:
  authentication:
    superuser: {username: postgres, password: demo}
    replication: {username: replicator, password: demo}
  parameters:
    unix_socket_directories: ""
    shared_buffers: 16MB
    fsync: "off" # the data is thrown away
  basebackup: [no-sync, {checkpoint: fast}]

watchdog:
  mode: "off"
