# yaml-language-server: $schema=../../docs/scenario.schema.json
# One of the five nodes is down for half of the run.
dynamokv: 2
name: availability-by-quorum
title: Availability by quorum
summary: "Measures availability while one node is down, for each value of W with sloppy and strict quorums. Only the strict quorum with W = N rejects writes."
explanation: "A strict quorum with W = 3 needs every replica, so a write fails if C is one of them. A sloppy quorum writes to a fallback node instead, and a smaller W does not need C."
until: 20s
cluster:
  quorum: { n: 3, r: 1, w: 1, sloppy: true }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 6
  rate: { open: 60/s }
  keys: { count: 60 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: down, at: 5s, for: 10s, crash: { node: C } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: availability, op: put, min: 65% }
  - { id: a3, kind: converged, within: 8s }
repeat: 5
sweep:
  cluster.quorum.sloppy: [true, false]
  cluster.quorum.w: [1, 2, 3]
charts: [operations_done, put_p99_ms]
