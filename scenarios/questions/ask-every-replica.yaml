# yaml-language-server: $schema=../../docs/scenario.schema.json
# A delay of 0ms asks all three replicas at once. The other rows ask two, so they queue less, but they wait for a silent replica. Only the link between A and C fails, so that every node can still serve its clients.
# Real nodes have no option for hedged reads.
dynamokv: 2
name: ask-every-replica
title: Should reads ask every replica?
summary: Compare all N, hedging and only R
explanation: "Asking only R replicas saves work, but a read fails if one of them is silent. A hedged read asks another replica after a short delay, so it keeps the saving and avoids the failures."
theme: experiments
until: 30s
settle: 30s
cluster:
  nodes: 3
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  service: { time: 4ms, background: 4ms }
network: { latency: 1ms }
workload:
  clients: auto
  rate: { open: 220/s }
  keys: { count: 200, placement: per_seed }
  mix: { get: 0.9, put: 0.1 }
faults:
  - { id: split, at: 10s, for: 5s, partition: { groups: [[A], [C]] } }
repeat: 10
sweep: { cluster.hedge_after: [0ms, 50ms, never] }
charts: [failed_reads, get_mean_ms]
