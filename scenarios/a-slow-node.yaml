# yaml-language-server: $schema=../docs/scenario.schema.json
# This is a gray failure: B responds to gossip normally but is slow to serve client requests. No node suspects B, so requests are not routed around it.
dynamokv: 2
name: a-slow-node
summary: "One node takes an extra 20 ms per request. The failure detector still considers the node healthy (a gray failure), so requests that depend on the node are slow."
theme: nodes
until: 20s
settle: 3s
network:
  latency: 500us
workload:
  clients: 200
  rate: { open: 40/s }
  keys: { count: 200 }
  mix: { get: 0.8, put: 0.2 }
faults:
  - { id: gray, at: 5s, for: 10s, slow: { node: B, by: 20ms } }
assert:
  - { id: a1, kind: nobody_suspects, node: B }
  - { id: a2, kind: latency, p: 95, max: 15ms, window: [5s, 15s], expect: fail }
  - { id: a3, kind: availability, min: 100% }
  - { id: a4, kind: recovered, after: gray, within: 1s, p: 99, max: 20ms }
