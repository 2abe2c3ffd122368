# Example configuration for prometheus.yml. Prometheus needs an access token with the metrics scope.
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: dynamokv
    authorization: { credentials_file: dynamokv.token }
    # ca.pem is the nodes' self-signed certificate, or that of their CA. For plain HTTP, remove these two lines.
    scheme: https
    tls_config: { ca_file: ca.pem }
    static_configs:
      - targets: ["10.0.0.1:8081", "10.0.0.2:8081", "10.0.0.3:8081"]
  # In Kubernetes, this job discovers the DynamoKv pods by label.
  # The network policy admits Prometheus pods that have the label app.kubernetes.io/name: prometheus.
  - job_name: dynamokv-pods
    authorization: { credentials_file: dynamokv.token }
    kubernetes_sd_configs: [{ role: pod }]
    relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
        regex: dynamokv;http
        action: keep
