# yaml-language-server: $schema=../docs/scenario.schema.json
# Hinted handoff and read repair are off, and no client reads. C receives the missed writes only by comparing Merkle trees with the other replicas.
dynamokv: 2
name: anti-entropy-alone
title: Repair with anti-entropy only
summary: "Anti-entropy repairs a replica without hinted handoff or read repair. The replica finds the writes that it missed by comparing Merkle trees with the other replicas."
theme: repair
until: 6s
cluster:
  hints: off
  read_repair: off
  anti_entropy: { every: 1s }
network:
  latency: 2ms
workload:
  clients: 3
  stop: 4s
  rate: { open: 50/s }
  keys: { count: 30 }
  mix: { put: 1 }
  put: { context: none }
faults:
  - { id: cut, at: 1s, for: 3s, partition: { groups: [[C], [A, B, D, E]] } }
assert:
  - { id: a1, kind: converged, within: 8s }
  - { id: a2, kind: merkle_equal }
