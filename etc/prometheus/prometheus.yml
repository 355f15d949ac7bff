# An example of a scrape configuration for Martlet, for Prometheus 2.40 or later.
# Copy it to the directory of martlet-alerts.yml, and enter the addresses of your machines.
#
# Storage servers answer GET /metrics on the ports of their services. One port of each process is
# enough, because each shows all metrics of the process. The name of a job must begin with "martlet".

global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - martlet-alerts.yml

# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ["127.0.0.1:9093"]

scrape_configs:
  # Machines of `martlet cluster init` and `join`. ca.pem is a copy of /var/lib/martlet/tls/ca.pem.
  - job_name: martlet
    scheme: https
    tls_config:
      ca_file: ca.pem
    # The setting health.metrics_token. Without it, the metrics of buckets and their alert are missing.
    authorization:
      credentials: "REPLACE ME"
    static_configs:
      - targets: ["10.0.0.11:6200", "10.0.0.12:6200", "10.0.0.13:6200"]

  # A cluster by hand. Its proxies answer on the port that you set in [metrics] of proxy-server.toml.
  # If container servers run as separate processes, add their ports (6201), too.
  # - job_name: martlet-by-hand
  #   authorization:
  #     credentials: "REPLACE ME"
  #   static_configs:
  #     - targets: ["10.0.0.10:6203", "10.0.1.1:6200", "10.0.1.2:6200", "10.0.1.3:6200"]
