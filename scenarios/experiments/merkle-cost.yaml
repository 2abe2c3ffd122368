# yaml-language-server: $schema=../../docs/scenario.schema.json
# Hinted handoff and read repair are off, and no client reads. Replicas find missed writes only by comparing Merkle trees.
dynamokv: 2
name: merkle-cost
title: Cost of Merkle tree comparisons
summary: "Measures how many messages Merkle tree comparisons require and how long replicas stay divergent, for different anti-entropy intervals and partitioning strategies."
explanation: "Replicas find the writes that they missed only by comparing Merkle trees. Comparing more often costs more messages, but ends the divergence sooner."
until: 16s
cluster:
  hints: off
  read_repair: off
  anti_entropy: { every: 1s }
  ring: { tokens: 4, partitions: 32 }
network:
  latency: 2ms
workload:
  clients: 3
  stop: 8s
  rate: { open: 60/s }
  keys: { count: 100 }
  mix: { put: 1 }
  put: { context: none }
faults:
  - { id: cut, at: 2s, for: 4s, partition: { groups: [[C], [A, B, D, E]] } }
assert:
  - { id: a1, kind: converged, within: 20s }
  - { id: a2, kind: merkle_equal }
repeat: 3
sweep:
  cluster.ring.strategy: [1, 3]
  cluster.anti_entropy.every: [1s, 3s]
charts: [anti_entropy_messages, divergence_key_seconds]
