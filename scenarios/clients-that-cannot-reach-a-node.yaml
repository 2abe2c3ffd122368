# yaml-language-server: $schema=../docs/scenario.schema.json
# A firewall blocks traffic from the clients to A. The other nodes can still reach A, so nothing changes inside the cluster.
dynamokv: 2
name: clients-that-cannot-reach-a-node
summary: "Clients cannot reach one node for five seconds, but its peers can, so none suspects it. Clients avoid the node after a timeout. Every read succeeds, but a write that times out fails."
theme: networks
until: 12s
settle: 3s
network:
  latency: 1ms
workload:
  clients: 60
  rate: { open: 60/s }
  keys: { count: 50 }
  retry: { max: 2, timeout: 100ms }
faults:
  - { id: firewall, at: 3s, for: 5s, cut: { from: clients, to: A } }
assert:
  - { id: a1, kind: nobody_suspects, node: A }
  - { id: a2, kind: availability, op: get, min: 100% }
  - { id: a3, kind: latency, p: 95, max: 50ms, window: [3s, 8s] }
  - { id: a4, kind: recovered, after: firewall, within: 200ms, max: 20ms }
  - { id: a5, kind: availability, op: put, min: 99% }
