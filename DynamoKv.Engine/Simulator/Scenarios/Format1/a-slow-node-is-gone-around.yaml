# The text that a link or a lesson gets with the bare name. Do not edit it.
# B is as slow as in a-slow-node. Here, the node that receives a request coordinates it, two of the three replicas form a quorum, and a client retries on the next node after 10 ms.
dynamokv: 1
name: a-slow-node-is-gone-around
title: Short timeouts route around a slow node
summary: "Short timeouts let clients avoid waiting for a slow node. Clients retry on the next node after 10 ms, which keeps 95th percentile latency low."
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
  - { id: a3, kind: availability, min: 100% }
  - { id: a4, kind: recovered, after: gray, within: 1s, p: 99, max: 20ms }
