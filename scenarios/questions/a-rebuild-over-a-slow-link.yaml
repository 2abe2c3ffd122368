# yaml-language-server: $schema=../../docs/scenario.schema.json
# C returns with an empty disk, and must copy 8 MB.
dynamokv: 2
name: a-rebuild-over-a-slow-link
title: A rebuild over a slow link
summary: Compare limits on recovery
explanation: "Recovery adapts to the link and keeps its queue short, so a read waits behind few rows even without a limit. The limit makes the rebuild several times longer, and gains little."
theme: experiments
until: 25s
settle: 10s
cluster:
  profile: production
  nodes: 3
network: { latency: 2ms, bandwidth: 16Mbit/s }
workload:
  clients: auto
  rate: { open: 20/s }
  keys: { count: 1000, preload: true, placement: per_seed }
  mix: { get: 0.9, put: 0.1 }
  put: { value_bytes: 8000, modify: replace }
faults:
  - { id: disk, at: 5s, for: 1s, crash: { node: C, lose: disk } }
repeat: 10
sweep: { cluster.recovery_rate: [unlimited, 4Mbit/s] }
charts: [get_p99_ms, divergent_keys]
