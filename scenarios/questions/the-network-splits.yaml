# yaml-language-server: $schema=../../docs/scenario.schema.json
# Clients can reach both sides.
dynamokv: 2
name: the-network-splits
title: The network splits
summary: Compare strict and sloppy quorums
explanation: "A strict quorum needs two of a key's own replicas, so requests fail on the side that has fewer. A sloppy quorum uses fallback nodes to stay available on both sides, but reads then miss the other side's writes."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: production
  nodes: 5
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  hints: { replay_every: 2s }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 100, placement: per_seed }
faults:
  - { id: split, at: 10s, for: 10s, partition: { groups: [[A, B, C], [D, E]] } }
repeat: 10
sweep: { cluster.quorum.sloppy: [false, true] }
charts: [operations_done, stale_reads]
