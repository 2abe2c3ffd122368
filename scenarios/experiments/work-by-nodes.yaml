# yaml-language-server: $schema=../../docs/scenario.schema.json
# Every cluster size gets 200 operations per second.
dynamokv: 2
name: work-by-nodes
title: Message count by cluster size
summary: "Measures the number of messages per operation and the background traffic per node in clusters of 3 to 300 nodes."
explanation: "Messages per operation and background messages per node level off, because a request involves only its key's replicas, and a node gossips with a fixed number of peers. Each gossip message grows with the membership, which the paper names as the limit on a cluster's size."
until: 10s
settle: 0
network:
  latency: 500us
workload:
  clients: 50
  rate: { open: 200/s }
  keys: { count: 1000 }
  mix: { get: 0.8, put: 0.2 }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: stale_reads, max: 0 }
repeat: 3
sweep:
  cluster.nodes: [ { count: 3 }, { count: 10 }, { count: 30 }, { count: 100 }, { count: 300 } ]
charts: [messages_an_operation, background_messages_a_node_and_second]
