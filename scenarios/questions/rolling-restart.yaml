# yaml-language-server: $schema=../../docs/scenario.schema.json
# Each node is down for two seconds, then up for two seconds before the next node restarts. The quorums are strict.
dynamokv: 2
name: rolling-restart
title: A rolling restart
summary: Compare W = 1, 2 and 3
explanation: "Only one node is down at a time, so every key keeps two of its three replicas. That is enough for W = 1 or 2, but with W = 3, a write fails whenever one of its replicas is restarting."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: production
  nodes: 5
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 100, placement: per_seed }
faults:
  - { id: restart, at: 6s, for: 2s, in_turn: 2s, crash: { node: all } }
repeat: 10
sweep: { cluster.quorum.w: [1, 2, 3] }
charts: [operations_done, stale_reads]
