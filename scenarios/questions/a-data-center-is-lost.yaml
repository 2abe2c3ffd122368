# yaml-language-server: $schema=../../docs/scenario.schema.json
# A and B share a data center.
dynamokv: 2
name: a-data-center-is-lost
title: A data center is lost
summary: Compare placement with and without racks
explanation: "Without racks, some keys have two of their three replicas on A and B, and lose their quorum. With racks, each key has one replica in each data center, so every key keeps its quorum."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: production
  nodes: 6
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 100, placement: per_seed }
faults:
  - { id: outage, at: 10s, for: 10s, crash: { node: [A, B] } }
repeat: 10
sweep:
  cluster.racks: [{}, { east: [A, B], west: [C, D], north: [E, F] }]
charts: [operations_done, divergent_keys]
