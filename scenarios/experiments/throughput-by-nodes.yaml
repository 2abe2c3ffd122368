# Every request takes a node 20 ms: 50 a second. A client asks again as soon as it is answered, so that all nodes have work all the time.
dynamokv: 1
name: throughput-by-nodes
summary: "What a cluster can serve when each node can serve 50 requests a second: it grows with the nodes, less what the busiest of them is ahead of the others."
until: 24s
settle: 20s # what waits at the end is served, and its messages are counted
cluster:
  service: { time: 20ms, queue: 100000 }
  timeout: 60s
  hints: { fallback_after: 60s }
  anti_entropy: off
network:
  latency: 500us
workload:
  clients: 500
  rate: { closed: true }
  keys: { count: 5000 }
  mix: { get: 0.8, put: 0.2 }
assert:
  - { id: a1, kind: no_lost_acked_writes }
repeat: 3
sweep:
  cluster.nodes: [ { count: 3 }, { count: 6 }, { count: 12 }, { count: 25 }, { count: 50 } ]
