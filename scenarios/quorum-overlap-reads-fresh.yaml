# yaml-language-server: $schema=../docs/scenario.schema.json
# With strict quorums and R + W > N, every read contacts at least one replica that has the latest acknowledged write.
dynamokv: 2
name: quorum-overlap-reads-fresh
title: Overlapping quorums prevent stale reads
summary: "With strict quorums and R + W > N, every read quorum overlaps every write quorum. No read misses an acknowledged write, even during a network partition."
theme: quorums
seed: 7
until: 20s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  hints: off
network:
  latency: { dist: exponential, mean: 3ms }
workload:
  clients: 6
  rate: { open: 100/s }
  keys: { count: 20 }
  retry: { max: 1, timeout: 600ms }
faults:
  - { id: p1, at: 4s, for: 4s, partition: { shape: halves } }
  - { id: p2, at: 10s, for: 4s, partition: { shape: isolate } }
assert:
  - { id: a1, kind: stale_reads, max: 0 }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: no_false_siblings }
  - { id: a4, kind: converged, within: 10s }
  - { id: a5, kind: durable }
repeat: 3
