# yaml-language-server: $schema=../../docs/scenario.schema.json
# The workload is mostly reads, because their tail latency needs many samples.
dynamokv: 2
name: one-node-is-slow
title: One node is slow
summary: Compare R = 1, 2 and 3
explanation: "C also receives and coordinates requests, so it raises the tail latency with every R. With R = 3, every read of a key on C must wait for it, so typical reads slow down too."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: production
  nodes: 5
  quorum: { n: 3, r: 2, w: 2 }
  service: { time: 500us, background: 500us }
network: { latency: 1ms }
workload:
  clients: auto
  rate: { open: 200/s }
  keys: { count: 100, placement: per_seed }
  mix: { get: 0.9, put: 0.1 }
faults:
  - { id: slow, at: 10s, for: 10s, slow: { node: C, times: 10 } }
repeat: 10
sweep: { cluster.quorum.r: [1, 2, 3] }
charts: [get_mean_ms, by_node_time_busy]
