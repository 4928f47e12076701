# Prometheus for the cluster in config/cluster-3.conf (see docs/operator/monitoring.md). Start it with
# "prometheus --config.file=config/prometheus.yml". Check the file with "promtool check config FILE".
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files:
  - prometheus-alerts.yml

# Alertmanager emails the alerts; see config/alertmanager.yml.
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  # List every HTTP gateway here. The alerts rely on the name of this job.
  - job_name: touchline
    # Without a token, the series that name a private league are left out. The alerts do not need them.
    # authorization:
    #   credentials_file: /etc/prometheus/touchline.token
    static_configs:
      - targets: ["127.0.0.1:8081", "127.0.0.1:8082", "127.0.0.1:8083"]
  # Uncomment this job if you run HAProxy with config/haproxy.cfg.
  # - job_name: haproxy
  #   static_configs:
  #     - targets: ["127.0.0.1:8404"]
