# The text that a link or a lesson gets with the bare name. Do not edit it.
# A firewall blocks traffic from the clients to A. The other nodes can still reach A, so nothing changes inside the cluster.
dynamokv: 1
name: clients-that-cannot-reach-a-node
summary: "Clients cannot reach one node for five seconds, although the other nodes still can. The failure detector reports no problem, but clients retry on the next node and every operation succeeds."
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
  - { id: a2, kind: availability, min: 100% }
  - { id: a3, kind: latency, p: 95, max: 50ms, window: [3s, 8s], expect: fail }
  - { id: a4, kind: recovered, after: firewall, within: 200ms, max: 20ms }
