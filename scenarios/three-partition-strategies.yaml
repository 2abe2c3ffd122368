# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: three-partition-strategies
title: Three partitioning strategies
summary: "This sweep compares the three partitioning strategies in the Dynamo paper (section 6.2). Each strategy places keys differently, but clients get the same guarantees."
theme: membership
until: 6s
cluster:
  profile: plain
  ring: { tokens: 8, partitions: 64 }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 30 }
  retry: { policy: timeouts, max: 2, timeout: 600ms }
faults:
  - { id: down, at: 2s, for: 1s, crash: { node: "random(1)" } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: stale_reads, max: 0 }
  - { id: a3, kind: converged, within: 12s }
sweep:
  cluster.ring.strategy: [1, 2, 3]
