# yaml-language-server: $schema=../../docs/scenario.schema.json
# Every write reads its key first, and replaces the versions that it read.
# Real nodes have no option for timestamps or plain vector clocks.
dynamokv: 2
name: a-clock-is-wrong
title: A clock is wrong
summary: Compare timestamps and vector clocks
explanation: "C stamps its writes with a time in the past, so with timestamps they lose to older values. Vector clocks ignore the time of day, and keep concurrent writes as siblings, which the application must merge."
theme: experiments
until: 30s
settle: 30s
cluster:
  nodes: 5
  quorum: { n: 3, r: 2, w: 2 }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 50, placement: per_seed }
  put: { modify: replace }
faults:
  - { id: skew, at: 10s, for: 10s, clock: { node: C, offset: -10s } }
repeat: 10
sweep: { cluster.versions.mode: [last_write_wins, vector_clock] }
charts: [stale_reads, reads_with_one_version]
