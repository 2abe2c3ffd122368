# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: strict-quorum-refuses-a-minority
title: A strict quorum rejects requests on the minority side
summary: "Strict quorums favor consistency over availability. During a network partition, the side with only one replica of a key rejects requests for that key, so no read is stale."
theme: quorums
until: 10s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  hints: off
network:
  latency: 2ms
workload:
  clients: 5
  rate: { open: 60/s }
  keys: { count: 10 }
faults:
  - { id: p1, at: 3s, for: 3s, partition: { shape: halves } }
assert:
  - { id: a1, kind: availability, min: 99%, window: [3s, 6s], expect: fail }
  - { id: a2, kind: availability, min: 30%, window: [3s, 6s] }
  - { id: a3, kind: stale_reads, max: 0 }
  - { id: a4, kind: no_lost_acked_writes }
  - { id: a5, kind: converged, within: 10s }
