# Rules for Prometheus (rule_files). docs/operating.md says what to do for each.
groups:
  - name: dynamokv
    rules:
      - alert: DynamoKvMemberDown
        expr: max by (peer) (dynamokv_peer_state{state="down"}) == 1 or max by (instance) (dynamokv_node_working) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ if $labels.peer }}{{ $labels.peer }} counts as down{{ else }}{{ $labels.instance }} does not work{{ end }}"
          description: "{{ if $labels.peer }}Start it. If its machine is gone, replace it or forget it.{{ else }}It runs: dynamokv health says what it lacks.{{ end }}"
      - alert: DynamoKvSilent
        expr: absent(dynamokv_node_working)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No node gives its metrics, so no other rule can fire
          description: All nodes are down, or Prometheus is not let in. Its page of targets says which.
      - alert: DynamoKvFewCopies
        expr: max by (instance) (dynamokv_keys_scarce) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "About {{ $value }} keys at {{ $labels.instance }} have fewer copies within reach than a read asks for"
          description: More members are away than the cluster can do without. Start them before anything else.
      - alert: DynamoKvHintsExpire
        expr: max by (target) (dynamokv_hints_age_seconds) > 2400
        labels:
          severity: warning
        annotations:
          summary: "Copies for {{ $labels.target }} have been waiting for more than 40 minutes"
          description: Hints are dropped after an hour, and anti-entropy mends the rest. Start the member, or forget it.
      - alert: DynamoKvDiskFills
        expr: min by (instance) (dynamokv_storage_free_bytes) < 5e9
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of disk left"
          description: A node whose disk is full takes no writes. Make room, or let more members join.
      - alert: DynamoKvBackupOld
        expr: max by (instance) (dynamokv_backup_age_seconds) > 2 * 86400 or max by (instance) (dynamokv_node_working unless dynamokv_backup_age_seconds) == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} was not backed up for two days, or never"
          description: Run dynamokv backup --all, and look at what was to run it.
      - alert: DynamoKvCertificateExpires
        expr: min by (instance) (dynamokv_certificate_remaining_seconds) < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The node certificate of {{ $labels.instance }} has less than two weeks left"
          description: Renew it. Once it has expired the node can't connect to the others, and does not start.
      - alert: DynamoKvHttpsCertificateExpires
        expr: min by (instance) (dynamokv_https_certificate_remaining_seconds) < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The https certificate of {{ $labels.instance }} has less than two weeks left"
          description: Renew it. Once it has expired, clients refuse this node.
