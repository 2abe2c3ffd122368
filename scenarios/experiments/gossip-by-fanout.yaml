# yaml-language-server: $schema=../../docs/scenario.schema.json
# A node joins, and the other nodes learn about it only through gossip. A higher fanout costs more messages but spreads the change faster.
dynamokv: 2
name: gossip-by-fanout
title: Gossip traffic by fanout
summary: "Measures gossip traffic for different fanouts (peers contacted per round) and cluster sizes, and checks that the cluster converges after a node joins."
explanation: "The fanout is the number of peers that every node contacts in each round. Gossip traffic therefore grows with both the fanout and the number of nodes."
until: 10s
cluster:
  nodes: { count: 10 }
  ring: { tokens: 4 }
  gossip: { every: 300ms, fanout: 1 }
network:
  latency: 2ms
workload:
  clients: 2
  start: 1s
  rate: { open: 20/s }
  keys: { count: 30 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: join, at: 2s, join: { node: newcomer, tokens: 4 } }
assert:
  - { id: a1, kind: converged, within: 10s }
  - { id: a2, kind: no_lost_acked_writes }
repeat: 3
sweep:
  cluster.nodes: [{ count: 10 }, { count: 20 }]
  cluster.gossip.fanout: [1, 2, 3]
charts: [gossip_messages]
