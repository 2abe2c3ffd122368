# yaml-language-server: $schema=../../docs/scenario.schema.json
# The quorums are strict, so no fallback node replaces C while it is down.
dynamokv: 2
name: which-quorums
title: Which quorums should I use?
summary: Compare every R and W during a crash
explanation: "A quorum of 3 needs every replica, so it fails for C's keys while C is down, and reads can be stale unless R + W > N. Only R = 2 with W = 2 avoids both problems."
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
  keys: { count: 20, placement: per_seed }
faults:
  - { id: crash, at: 10s, for: 10s, crash: { node: C } }
repeat: 10
sweep: { cluster.quorum.r: [1, 2, 3], cluster.quorum.w: [1, 2, 3] }
charts: [operations_done]
