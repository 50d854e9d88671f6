# Scrapes the three members of "etcdscope serve". See ../programs.md.
global:
  scrape_interval: 1s
  evaluation_interval: 1s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: etcd
    static_configs:
      - targets: ["127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379"]
