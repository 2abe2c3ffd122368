# The text that a link or a lesson gets with the bare name. Do not edit it.
# Anti-entropy is off, so only the transfer brings older keys to F.
dynamokv: 1
name: a-node-joins
title: A node joins under load
summary: Compare transfer rates
explanation: "Transferred keys compete with requests on F, and with W = 3, a write waits for its slowest replica. A slower transfer protects writes, but takes longer."
theme: experiments
until: 30s
settle: 60s
cluster:
  profile: production
  nodes: 5
  quorum: { n: 3, r: 1, w: 3 }
  anti_entropy: off
  transfers: { batch_keys: 20 }
  service: { time: 2ms, background: 5ms }
network: { latency: 2ms }
workload:
  clients: auto
  rate: { open: 150/s }
  keys: { count: 2000, placement: per_seed }
  mix: { put: 1 }
  follow_membership: true
faults:
  - { id: join, at: 10s, join: { node: F } }
repeat: 10
sweep: { cluster.transfers.keys_per_second: [200, 5] }
charts: [put_p99_ms, by_node_time_busy]
