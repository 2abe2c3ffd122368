# yaml-language-server: $schema=../docs/scenario.schema.json
# This is two-sites-apart-for-43-seconds with dotted versions, which track causality. Writes from both sites remain as siblings until a client merges them.
dynamokv: 2
name: two-sites-apart-keep-both
title: A 43-second partition with dotted versions
summary: "A network partition separates two sites for 43 seconds, and both keep adding items to carts. Dotted versions keep both sites' writes as siblings, so no item is lost."
theme: networks
until: 60s
settle: 10s
cluster:
  nodes: [A, B, C, D, E, F]
  racks: { east: [A, B, C], west: [D, E, F] }
  versions: { mode: dotted }
  hints: { fallback_after: 100ms, replay_every: 2s }
network:
  latency: 1ms
  links: [ { from: east, to: west, add: 30ms }, { from: west, to: east, add: 30ms } ]
workload:
  clients: 12
  rate: { open: 20/s }
  keys: { count: 20 }
  mix: { get: 0.5, put: 0.5 }
  put: { modify: add_to_set }
faults:
  - { id: apart, at: 5s, for: 43s, partition: { groups: [[east], [west]] } }
assert:
  - { id: a1, kind: availability, min: 99%, window: [10s, 48s] }
  - { id: a2, kind: set_complete }
  - { id: a3, kind: converged, within: 10s }
  - { id: a4, kind: recovered, after: apart, within: 5s, p: 99, max: 500ms }
