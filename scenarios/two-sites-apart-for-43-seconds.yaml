# yaml-language-server: $schema=../docs/scenario.schema.json
# Clients read a cart, add an item and write the cart back. Both sites stay available, because a sloppy quorum does not need any node from the other site. When the partition heals, the cart with the later timestamp wins.
dynamokv: 2
name: two-sites-apart-for-43-seconds
title: A 43-second partition with last-write-wins
summary: "A network partition separates two sites for 43 seconds, and both keep accepting writes. When the partition heals, last-write-wins discards the items that one site added to each cart."
theme: famous
until: 60s
settle: 10s
cluster:
  nodes: [A, B, C, D, E, F]
  racks: { east: [A, B, C], west: [D, E, F] }
  versions: { mode: last_write_wins }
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
  - { id: a2, kind: set_complete, max_lost: 20%, expect: fail }
  - { id: a3, kind: converged, within: 10s }
  - { id: a4, kind: recovered, after: apart, within: 5s, p: 99, max: 500ms }
