# yaml-language-server: $schema=../docs/scenario.schema.json
# In each round, each of the 20 nodes gossips with one random peer. After a few rounds, every node knows about the new node and its ranges.
dynamokv: 2
name: gossip-spreads-a-join
summary: "A node joins a 20-node cluster. Gossip spreads the membership change to every node within a few rounds, and the new node receives the keys in its ranges."
theme: membership
until: 12s
cluster:
  nodes: { count: 20 }
  ring: { tokens: 4 }
  gossip: { every: 300ms }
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
  - { id: a3, kind: availability, min: 99% }
