# Prometheus for the cluster of config/cluster-3.conf, for "prometheus --config.file=config/prometheus.yml" (docs/developer/api.md).
# "promtool check config FILE" says what is wrong with it.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files:
  - prometheus-alerts.yml

scrape_configs:
  # Every front; the alerts go by the name of this job.
  - job_name: touchline
    static_configs:
      - targets: ["127.0.0.1:8081", "127.0.0.1:8082", "127.0.0.1:8083"]
  # HAProxy, as config/haproxy.cfg has it: add it when it is there.
  # - job_name: haproxy
  #   static_configs:
  #     - targets: ["127.0.0.1:8404"]
