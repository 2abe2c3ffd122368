# Prometheus alerting rules. Add this file to rule_files. See docs/operate/monitor.md#alerts for how to respond to each alert.
groups:
  - name: dynamokv
    rules:
      - alert: DynamoKvMemberDown
        expr: max by (peer) (dynamokv_peer_state{state="down"}) == 1 or max by (instance) (dynamokv_node_working) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ if $labels.peer }}Node {{ $labels.peer }} is down{{ else }}Node {{ $labels.instance }} cannot serve requests{{ end }}"
          description: "{{ if $labels.peer }}Start the node. If its machine has failed permanently, use 'dynamokv admin replace' or 'dynamokv admin forget'.{{ else }}The process is running. Run 'dynamokv health' against the node to find the cause.{{ end }}"
      - alert: DynamoKvLinkBroken
        expr: dynamokv_peer_link_broken == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Replica traffic {{ $labels.direction }} {{ $labels.peer }} is failing on {{ $labels.instance }}"
          description: Run 'dynamokv health' against the node. It names the node-to-node port to check in your firewall.
      - alert: DynamoKvLinkSlow
        expr: dynamokv_transport_link_delay_seconds > 1 # The default request timeout.
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The link from {{ $labels.instance }} to {{ $labels.peer }} is {{ $value | humanizeDuration }} behind"
          description: Requests that need this link time out. Write less or add bandwidth, and stop no member other than the slow one.
      - alert: DynamoKvSettingsDiffer
        expr: dynamokv_peer_settings_conflicts > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} and {{ $labels.peer }} disagree on a setting that must match"
          description: Run 'dynamokv admin status' to find the setting, and restart the members with the same value.
      - alert: DynamoKvSilent
        expr: absent(dynamokv_node_working)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No DynamoKv node is reporting metrics, so no other DynamoKv alert can fire
          description: Either all nodes are down or Prometheus is being denied access. Check the Targets page in Prometheus.
      - alert: DynamoKvScrapeFails
        # The second expression covers a job with another name, if the node has reported during the last week.
        expr: up{job=~"dynamokv.*"} == 0 or (up == 0 and on (job, instance) last_over_time(dynamokv_node_working[7d]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}, so the alerts of that node cannot fire"
          description: Check the Targets page in Prometheus. If the node is running, check its metrics token and its HTTPS certificate.
      - alert: DynamoKvSecretsNotReloaded
        expr: max by (instance) (dynamokv_secrets_reload_failing) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot reload its access tokens or certificates"
          description: Run 'dynamokv admin status' to find the file. Until you correct it, a revocation or a renewal may not take effect.
      - alert: DynamoKvFewCopies
        expr: max by (instance) (dynamokv_keys_scarce) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "About {{ $value }} keys on {{ $labels.instance }} have too few reachable replicas for a read quorum"
          description: Reads are failing because too many nodes are unavailable. Start those nodes immediately.
      - alert: DynamoKvHintsExpire
        expr: max by (target) (dynamokv_hints_age_seconds) > 2400
        labels:
          severity: warning
        annotations:
          summary: "Hints for {{ $labels.target }} have been pending for more than 40 minutes"
          description: By default, a hint expires after one hour if enough other replicas have the write, and anti-entropy must then repair the node. Start the node, or remove it with 'dynamokv admin forget' if it has failed permanently.
      - alert: DynamoKvHintsOverdue
        expr: sum by (instance) (dynamokv_hints_overdue) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} holds {{ $value }} overdue hints that may be the only copies of acknowledged writes"
          description: Keep this node's data folder. Run 'dynamokv admin status', and start the members that are down or free their disks. Remove a member that has failed permanently with 'dynamokv admin forget'.
      - alert: DynamoKvClockSkew
        expr: max(abs(dynamokv_peer_clock_offset_seconds)) > 30
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The clocks of two members differ by {{ $value | humanizeDuration }}"
          description: Values with a TTL can expire early or late, and reaping is suspended. Run 'dynamokv admin status' to find the node, and synchronize its clock.
      - alert: DynamoKvDiskFills
        # Fires below 2 GB, or below 5 GB if the disk will be full within six hours at the last hour's rate.
        expr: min by (instance) (dynamokv_storage_free_bytes < 2e9 or (dynamokv_storage_free_bytes < 5e9 and predict_linear(dynamokv_storage_free_bytes[1h], 6 * 3600) < 0))
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space left"
          description: A node with a full disk cannot accept writes. Free up disk space or add nodes to the cluster.
      - alert: DynamoKvDiskRolledBack
        # A node usually detects a rollback before its first scrape, so increase() would miss it.
        expr: dynamokv_rollback_checking == 1 or (dynamokv_rollbacks_total > 0 unless dynamokv_rollbacks_total offset 1h > 0)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} was started from an old copy of its disk, or is rejoining with its old data"
          description: Start any stopped members, so that the node can check its data. Its log names the file with any values that it set aside.
      - alert: DynamoKvRecoveryStalled
        expr: max by (instance) (dynamokv_recovery_stalled_seconds) > 600
        labels:
          severity: warning
        annotations:
          summary: "The rebuild or catch-up of {{ $labels.instance }} has made no progress for {{ $value | humanizeDuration }}"
          description: The node may be missing keys, so do not stop another member. Run 'dynamokv admin status'. Start the members that the node waits for, resume anti-entropy, or free the node's disk.
      - alert: DynamoKvBackupOld
        expr: max by (instance) (dynamokv_backup_age_seconds) > 2 * 86400 or max by (instance) (dynamokv_node_working unless dynamokv_backup_age_seconds) == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has not been backed up in the last two days"
          description: Run 'dynamokv backup --all', and check your scheduled backup job.
      - alert: DynamoKvCertificateExpires
        # Both certificate alerts fire 14 days or a quarter of the lifetime before the expiry, whichever is less.
        expr: min by (instance) (dynamokv_certificate_until_warning_seconds) < 0
        labels:
          severity: warning
        annotations:
          summary: "The node-to-node TLS certificate of {{ $labels.instance }} expires soon"
          description: Renew the certificate. A node with an expired certificate cannot connect to other nodes or restart.
      - alert: DynamoKvHttpsCertificateExpires
        expr: min by (instance) (dynamokv_https_certificate_until_warning_seconds) < 0
        labels:
          severity: warning
        annotations:
          summary: "The HTTPS certificate of {{ $labels.instance }} expires soon"
          description: Renew the certificate. After it expires, clients will refuse to connect to this node.
