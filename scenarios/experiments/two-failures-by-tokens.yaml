# yaml-language-server: $schema=../../docs/scenario.schema.json
# A range loses its strict quorum if both crashed nodes are among its three replicas. With one token per node, that
# happens only to nodes that are close together on the ring, as A and B are in some seeds.
dynamokv: 2
name: two-failures-by-tokens
title: Two failures by tokens
summary: "Crashes two of ten nodes under strict quorums. With many tokens per node, almost any two nodes share some range, and its keys become unavailable."
explanation: "A key loses its strict quorum if A and B are both among its replicas. With many tokens, any two nodes share some keys, but with one token, only nodes that are close on the ring do."
until: 30s
settle: 1s
cluster:
  nodes: 10
  ring: { tokens: 1 }
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  anti_entropy: off
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 2000, placement: per_seed }
faults:
  - { id: crash, at: 10s, for: 10s, crash: { node: [A, B] } }
assert:
  - { id: a1, kind: availability, min: 85% }
repeat: 10
sweep:
  cluster.ring.tokens: [1, 8, 150]
charts: [operations_done]
