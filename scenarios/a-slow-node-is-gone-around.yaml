# yaml-language-server: $schema=../docs/scenario.schema.json
# B is as slow as in a-slow-node. Here, the node that receives a request coordinates it, two of the three replicas form a quorum, and a client retries a read on another node after 10 ms.
dynamokv: 2
name: a-slow-node-is-gone-around
title: Short timeouts route around a slow node
summary: "Short timeouts let clients avoid a slow node. After a timeout of 10 ms, clients use other nodes, which keeps 95th percentile latency low. A write that times out fails."
theme: nodes
until: 20s
settle: 3s
cluster:
  coordinator: entry_node
network:
  latency: 500us
workload:
  clients: 200
  rate: { open: 40/s }
  keys: { count: 200 }
  mix: { get: 0.8, put: 0.2 }
  retry: { max: 3, timeout: 10ms }
faults:
  - { id: gray, at: 5s, for: 10s, slow: { node: B, by: 20ms } }
assert:
  - { id: a1, kind: nobody_suspects, node: B }
  - { id: a2, kind: latency, p: 95, max: 15ms, window: [5s, 15s] }
  - { id: a3, kind: availability, op: get, min: 100% }
  - { id: a4, kind: recovered, after: gray, within: 1s, p: 99, max: 20ms }
  - { id: a5, kind: availability, op: put, min: 95% }
