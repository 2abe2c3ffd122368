# yaml-language-server: $schema=../../docs/scenario.schema.json
# A node needs 20 ms per request, so it can serve 50 requests per second. Each client sends a new request as soon as it gets a response, which keeps the cluster saturated.
dynamokv: 2
name: throughput-by-nodes
title: Throughput by cluster size
summary: "Measures cluster throughput when each node can serve 50 requests per second. Throughput grows with the number of nodes but is limited by the busiest node."
explanation: "Each request uses only its key's replicas, so more nodes serve more requests. The busiest node sets the limit, so throughput grows less than in proportion."
until: 24s
settle: 20s # lets queued requests finish so that their messages are counted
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
charts: [operations_a_second, messages_an_operation, load_balance]
