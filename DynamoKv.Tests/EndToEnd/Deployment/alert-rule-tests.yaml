# Tests for deploy/alerts.yaml. Run them with: promtool test rules alert-rule-tests.yaml
rule_files: [../../../deploy/alerts.yaml]
evaluation_interval: 1m
tests:
  - name: A member that is down raises only DynamoKvMemberDown
    interval: 1m
    input_series:
      - { series: 'dynamokv_peer_link_broken{instance="a", peer="node-3", direction="to"}', values: 0+0x10 }
      - { series: 'dynamokv_peer_state{instance="a", peer="node-3", state="down"}', values: 1+0x10 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvLinkBroken", alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvLinkBroken", alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvMemberDown", alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvMemberDown", alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - { labels: '{}', value: 1 }
  - name: A closed port raises DynamoKvLinkBroken on both sides
    interval: 1m
    input_series:
      - { series: 'dynamokv_peer_link_broken{instance="sender", peer="node-3", direction="to"}', values: 1+0x10 }
      - { series: 'dynamokv_peer_state{instance="sender", peer="node-3", state="down"}', values: 0+0x10 }
      - { series: 'dynamokv_peer_link_broken{instance="receiver", peer="node-3", direction="from"}', values: 1+0x10 }
      - { series: 'dynamokv_peer_state{instance="receiver", peer="node-3", state="down"}', values: 1+0x10 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvLinkBroken", alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvLinkBroken", alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - { labels: '{instance="sender"}', value: 1 }
          - { labels: '{instance="receiver"}', value: 1 }
  - name: Only a link that stays behind raises DynamoKvLinkSlow
    interval: 1m
    input_series:
      - { series: 'dynamokv_transport_link_delay_seconds{instance="a", peer="slow"}', values: 12+0x5 }
      - { series: 'dynamokv_transport_link_delay_seconds{instance="a", peer="burst"}', values: 0 12 0 12 12 0 }
      - { series: 'dynamokv_transport_link_delay_seconds{instance="a", peer="busy"}', values: 0.3+0x5 }
    promql_expr_test:
      - expr: count by (peer) (ALERTS{alertname="DynamoKvLinkSlow", alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { labels: '{peer="slow"}', value: 1 }
  - name: The disk alert ignores a 10 GiB volume that is half full, unless it fills quickly
    interval: 1m
    input_series:
      - { series: 'dynamokv_storage_free_bytes{instance="half"}', values: 4900000000-100000x70 }
      - { series: 'dynamokv_storage_free_bytes{instance="low"}', values: 1900000000+0x70 }
      - { series: 'dynamokv_storage_free_bytes{instance="filling"}', values: 5500000000-30000000x70 }
      - { series: 'dynamokv_storage_free_bytes{instance="large"}', values: 90000000000-500000000x70 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvDiskFills", alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvDiskFills", alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - { labels: '{instance="low"}', value: 1 }
          - { labels: '{instance="filling"}', value: 1 }
  - name: A rollback raises an alert during the check, and for an hour after it is detected
    interval: 1m
    input_series:
      - { series: 'dynamokv_rollbacks_total{instance="healthy"}', values: 0+0x90 }
      - { series: 'dynamokv_rollbacks_total{instance="before-first-scrape"}', values: 1+0x90 }
      - { series: 'dynamokv_rollbacks_total{instance="later"}', values: 0+0x19 1+0x70 }
      - { series: 'dynamokv_rollbacks_total{instance="checking"}', values: 1+0x90 }
      - { series: 'dynamokv_rollback_checking{instance="checking"}', values: 1+0x90 }
      - { series: 'dynamokv_rollback_checking{instance="healthy"}', values: 0+0x90 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvDiskRolledBack", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="before-first-scrape"}', value: 1 }
          - { labels: '{instance="checking"}', value: 1 }
      - expr: count by (instance) (ALERTS{alertname="DynamoKvDiskRolledBack", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{instance="before-first-scrape"}', value: 1 }
          - { labels: '{instance="checking"}', value: 1 }
          - { labels: '{instance="later"}', value: 1 }
      - expr: count by (instance) (ALERTS{alertname="DynamoKvDiskRolledBack", alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - { labels: '{instance="checking"}', value: 1 }
          - { labels: '{instance="later"}', value: 1 }
      - expr: count by (instance) (ALERTS{alertname="DynamoKvDiskRolledBack", alertstate="firing"})
        eval_time: 85m
        exp_samples:
          - { labels: '{instance="checking"}', value: 1 }
  - name: Overdue hints raise an alert, and other hints do not
    interval: 1m
    input_series:
      - series: 'dynamokv_hints_overdue{instance="a",target="node-3"}'
        values: '0x5 20x5'
      - series: 'dynamokv_hints_overdue{instance="b",target="node-3"}'
        values: '0x11'
    alert_rule_test:
      - eval_time: 5m
        alertname: DynamoKvHintsOverdue
      - eval_time: 10m
        alertname: DynamoKvHintsOverdue
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: a holds 20 overdue hints that may be the only copies of acknowledged writes
              description: Keep this node's data folder. Run 'dynamokv admin status', and start the members that are down or free their disks. Remove a member that has failed permanently with 'dynamokv admin forget'.
  - name: A node certificate raises an alert when its warning is due
    interval: 1m
    input_series:
      - { series: 'dynamokv_certificate_remaining_seconds{instance="week-new"}', values: '601200x2' }
      - { series: 'dynamokv_certificate_until_warning_seconds{instance="week-new"}', values: '450000x2' }
      - { series: 'dynamokv_certificate_remaining_seconds{instance="week-due"}', values: '86400x2' }
      - { series: 'dynamokv_certificate_until_warning_seconds{instance="week-due"}', values: '-64800x2' }
      - { series: 'dynamokv_certificate_remaining_seconds{instance="year-new"}', values: '1296000x2' }
      - { series: 'dynamokv_certificate_until_warning_seconds{instance="year-new"}', values: '86400x2' }
      - { series: 'dynamokv_certificate_remaining_seconds{instance="year-due"}', values: '1123200x2' }
      - { series: 'dynamokv_certificate_until_warning_seconds{instance="year-due"}', values: '-86400x2' }
      - { series: 'dynamokv_certificate_remaining_seconds{instance="expired"}', values: '-60x2' }
      - { series: 'dynamokv_certificate_until_warning_seconds{instance="expired"}', values: '-1209660x2' }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvCertificateExpires", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="expired"}', value: 1 }
          - { labels: '{instance="week-due"}', value: 1 }
          - { labels: '{instance="year-due"}', value: 1 }
  - name: An HTTPS certificate raises an alert when its warning is due
    interval: 1m
    input_series:
      - { series: 'dynamokv_https_certificate_remaining_seconds{instance="week-new"}', values: '601200x2' }
      - { series: 'dynamokv_https_certificate_until_warning_seconds{instance="week-new"}', values: '450000x2' }
      - { series: 'dynamokv_https_certificate_remaining_seconds{instance="week-due"}', values: '86400x2' }
      - { series: 'dynamokv_https_certificate_until_warning_seconds{instance="week-due"}', values: '-64800x2' }
      - { series: 'dynamokv_https_certificate_remaining_seconds{instance="year-new"}', values: '1296000x2' }
      - { series: 'dynamokv_https_certificate_until_warning_seconds{instance="year-new"}', values: '86400x2' }
      - { series: 'dynamokv_https_certificate_remaining_seconds{instance="year-due"}', values: '1123200x2' }
      - { series: 'dynamokv_https_certificate_until_warning_seconds{instance="year-due"}', values: '-86400x2' }
      - { series: 'dynamokv_https_certificate_remaining_seconds{instance="expired"}', values: '-60x2' }
      - { series: 'dynamokv_https_certificate_until_warning_seconds{instance="expired"}', values: '-1209660x2' }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvHttpsCertificateExpires", alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="expired"}', value: 1 }
          - { labels: '{instance="week-due"}', value: 1 }
          - { labels: '{instance="year-due"}', value: 1 }
  - name: A member that cannot be scraped raises DynamoKvScrapeFails, whatever its job is called
    interval: 1m
    input_series:
      - { series: 'up{job="dynamokv", instance="healthy"}', values: 1+0x20 }
      - { series: 'dynamokv_node_working{job="dynamokv", instance="healthy"}', values: 1+0x20 }
      - { series: 'up{job="dynamokv", instance="never-scraped"}', values: 0+0x20 }
      - { series: 'up{job="pods", instance="renamed"}', values: 1+0x4 0+0x15 }
      - { series: 'dynamokv_node_working{job="pods", instance="renamed"}', values: 1+0x4 stale }
      - { series: 'up{job="pods", instance="other-program"}', values: 0+0x20 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvScrapeFails", alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvScrapeFails", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{instance="never-scraped"}', value: 1 }
          - { labels: '{instance="renamed"}', value: 1 }
  - name: Only a recovery without progress for ten minutes raises DynamoKvRecoveryStalled
    interval: 1m
    input_series:
      - { series: 'dynamokv_recovery_stalled_seconds{instance="stuck"}', values: 0+60x15 }
      - { series: 'dynamokv_recovery_stalled_seconds{instance="slow"}', values: 20+0x15 }
      - { series: 'dynamokv_recovery_stalled_seconds{instance="resumed"}', values: 0+60x12 1 1 1 }
      - { series: 'dynamokv_recovery_stalled_seconds{instance="finished"}', values: 0+60x12 stale }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvRecoveryStalled", alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (instance) (ALERTS{alertname="DynamoKvRecoveryStalled", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{instance="stuck"}', value: 1 }
  - name: A lasting problem with secrets raises DynamoKvSecretsNotReloaded
    interval: 1m
    input_series:
      - { series: 'dynamokv_secrets_reload_failing{instance="lasting"}', values: 1+0x10 }
      - { series: 'dynamokv_secrets_reload_failing{instance="brief"}', values: 0+0x7 1 1 1 }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="DynamoKvSecretsNotReloaded", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="lasting"}', value: 1 }
  - name: The manual's queries give the rate, the share of errors and the p99
    interval: 1m
    input_series:
      - { series: 'dynamokv_operations_total{kind="put", outcome="success"}', values: 0+120x10 }
      - { series: 'dynamokv_operations_total{kind="put", outcome="changed"}', values: 0+60x10 }
      - { series: 'dynamokv_operations_total{kind="put", outcome="timed_out"}', values: 0+60x10 }
      - { series: 'dynamokv_operation_duration_seconds_bucket{kind="put", le="0.5"}', values: 0+5940x10 }
      - { series: 'dynamokv_operation_duration_seconds_bucket{kind="put", le="+Inf"}', values: 0+6000x10 }
    promql_expr_test:
      - expr: sum by (kind) (rate(dynamokv_operations_total[5m]))
        eval_time: 10m
        exp_samples:
          - { labels: '{kind="put"}', value: 4 }
      - expr: sum(rate(dynamokv_operations_total{outcome!~"success|exists|changed"}[5m])) / sum(rate(dynamokv_operations_total[5m]))
        eval_time: 10m
        exp_samples:
          - { labels: '{}', value: 0.25 }
      - expr: histogram_quantile(0.99, sum by (kind, le) (rate(dynamokv_operation_duration_seconds_bucket[5m])))
        eval_time: 10m
        exp_samples:
          - { labels: '{kind="put"}', value: 0.5 }
