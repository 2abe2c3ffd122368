# yaml-language-server: $schema=../../docs/scenario.schema.json
# A network partition isolates one replica, and hinted handoff is off. Only read repair and anti-entropy can make the replicas converge.
dynamokv: 2
name: divergence-by-repair
title: Replica divergence by repair mechanism
summary: "Measures how many keys diverge across replicas during a network partition, and for how long, with read repair, anti-entropy, both or neither."
explanation: "Replicas miss the writes on the other side of the partition. Read repair fixes the keys that clients read, and anti-entropy compares every key, so the divergence lasts longest without either."
until: 20s
cluster:
  hints: off
  read_repair: async
  anti_entropy: { every: 2s }
network:
  latency: 2ms
workload:
  clients: 4
  stop: 15s
  rate: { open: 50/s }
  keys: { count: 60 }
  mix: { get: 0.6, put: 0.4 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: cut, at: 3s, for: 6s, partition: { groups: [[C], [A, B, D, E]] } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: converged, within: 8s, expect: any }
repeat: 5
sweep:
  cluster.read_repair: [async, sync, off]
  cluster.anti_entropy: [{ every: 2s }, off]
charts: [divergence_key_seconds, stale_reads]
