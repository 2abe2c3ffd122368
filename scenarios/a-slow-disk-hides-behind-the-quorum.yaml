# yaml-language-server: $schema=../docs/scenario.schema.json
# B coordinates these keys, and C is a replica of each one.
dynamokv: 2
name: a-slow-disk-hides-behind-the-quorum
title: A quorum masks a slow disk
summary: "One slow disk does not slow down quorum writes. With N = 3 and W = 2, the two fast replicas acknowledge each write, so clients do not wait for the slow replica."
theme: disks
until: 6s
cluster:
  quorum: { n: 3, r: 2, w: 2 }
  hints: off
  disk: { latency: 500us }
network:
  latency: 2ms
workload:
  clients: 4
  start: 1s
  stop: 5s
  rate: { open: 60/s }
  keys: { names: ["cart:alice", cart, k, x], placement: fixed }
  mix: { put: 1 }
  put: { context: none }
  coordination: client_driven
faults:
  - { id: slow, at: 500ms, for: 5s, disk: { node: C, slow: 50ms } }
assert:
  - { id: a1, kind: latency, op: put, p: 99, max: 20ms }
  - { id: a2, kind: availability }
  - { id: a3, kind: no_lost_acked_writes }
