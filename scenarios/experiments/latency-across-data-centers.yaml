# yaml-language-server: $schema=../../docs/scenario.schema.json
# Every key has one replica in each data center. A message between east and west takes 15 ms more than a local message,
# and a message to or from north takes 40 ms more.
dynamokv: 2
name: latency-across-data-centers
title: Latency across data centers
summary: "Keeps one replica in each of three data centers. W = 2 waits for the nearest other data center, and W = 3 waits for the farthest."
explanation: "Each data center has one replica of every key. W = 1 needs no other data center, W = 2 waits for the nearest one, and W = 3 waits for the farthest."
until: 20s
settle: 1s
cluster:
  nodes: 6
  racks: { east: [A, B], west: [C, D], north: [E, F] }
  quorum: { n: 3, r: 1, w: 1, sloppy: false }
  coordinator: entry_node
  anti_entropy: off
network:
  latency: { dist: exponential, mean: 1ms }
  links:
    - { from: east, to: west, add: 15ms }
    - { from: west, to: east, add: 15ms }
    - { from: [east, west], to: north, add: 40ms }
    - { from: north, to: [east, west], add: 40ms }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 1000, placement: per_seed }
assert:
  - { id: a1, kind: availability, min: 99.9% }
repeat: 5
sweep:
  cluster.quorum.w: [1, 2, 3]
charts: [put_p50_ms, put_p99_ms]
