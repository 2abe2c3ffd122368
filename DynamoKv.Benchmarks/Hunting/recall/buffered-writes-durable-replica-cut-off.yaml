# The one replica that writes to disk is cut off, and the two that buffer the write crash.
dynamokv: 2
name: buffered-writes-durable-replica-cut-off
until: 3s
settle: 1s
cluster:
  nodes: { count: 3 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  quorum: { sloppy: false }
  buffered_writes: on
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 3, rate: { open: 12/s }, mix: { put: 1 } }
hunt: { faults: [partition, crash], max_faults: 3 }
assert:
  - { id: goal, kind: no_lost_acked_writes }
faults:
  - { id: f1, at: 1s, for: 1900ms, partition: { shape: isolate, node: "replica(cart, 3)" } }
  - { id: f2, at: 1250ms, for: 200ms, crash: { node: "replica(cart, 1)" } }
  - { id: f3, at: 1250ms, for: 200ms, crash: { node: "replica(cart, 2)" } }
