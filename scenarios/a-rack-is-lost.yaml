# yaml-language-server: $schema=../docs/scenario.schema.json
# A and B are the only nodes in the east rack.
dynamokv: 2
name: a-rack-is-lost
title: Losing a rack
summary: "Rack-aware placement puts each replica of a key in a different rack. When an entire rack loses power, every key still has a quorum in the remaining racks."
theme: nodes
until: 8s
cluster:
  nodes: { count: 6 }
  racks: { east: [A, B], west: [C, D], north: [E, F] }
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  hints: off
  anti_entropy: { every: 1s }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 40, placement: fixed }
  retry: { max: 3, timeout: 300ms }
faults:
  - { id: power, at: 2s, for: 3s, crash: { node: [A, B], lose: unsynced } }
assert:
  - { id: a1, kind: availability, min: 95% }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: stale_reads, max: 0 }
  - { id: a4, kind: converged, within: 8s }
