# yaml-language-server: $schema=../../docs/scenario.schema.json
# As in the Dynamo paper (section 6.2), load balance is the mean node load divided by the load of the busiest node. The workload uses many keys, all equally popular.
dynamokv: 2
name: load-balance-by-strategy
title: Load balance by partitioning strategy
summary: "Measures how evenly the three partitioning strategies in the Dynamo paper (section 6.2) spread load across ten nodes. Giving each node the same number of equal-sized partitions works best."
explanation: "Under strategies 1 and 2, random tokens give the nodes unequal shares of the ring. Strategy 3 gives every node the same number of equal-sized partitions, so it balances load best."
until: 10s
settle: 1s
cluster:
  profile: plain
  nodes: { count: 10 }
  ring: { tokens: 8, partitions: 80 }
  read_repair: off
  anti_entropy: off
network:
  latency: 2ms
workload:
  clients: 8
  rate: { open: 150/s }
  keys: { count: 1000 }
  mix: { get: 0.5, put: 0.5 }
  put: { context: none }
assert:
  - { id: a1, kind: availability, min: 99.9% }
repeat: 8
sweep:
  cluster.ring.strategy: [1, 2, 3]
charts: [load_balance]
