# yaml-language-server: $schema=../../docs/scenario.schema.json
# The quorums are strict, so no fallback node replaces C while it is down.
dynamokv: 2
name: a-node-crashes
title: A node crashes
summary: Compare W = 1, 2 and 3
explanation: "With W = 3, a write needs every replica, so it fails if C is one of them. A smaller W tolerates the crash, but with R = 1, a read can then reach a replica that has not received the latest write yet."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: production
  nodes: 5
  quorum: { n: 3, r: 1, w: 2, sloppy: false }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 200/s }
  keys: { count: 20, placement: per_seed }
faults:
  - { id: crash, at: 10s, for: 10s, crash: { node: C } }
repeat: 10
sweep: { cluster.quorum.w: [1, 2, 3] }
charts: [operations_done, stale_reads]
