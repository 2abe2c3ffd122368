# One replica and one fallback acknowledge writes in a partition, and both lose their disks.
dynamokv: 2
name: replica-and-fallback-wiped
until: 3s
settle: 1s
cluster:
  nodes: { count: 5 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  hints: { fallback_after: 50ms }
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 3, rate: { open: 12/s }, mix: { put: 1 } }
hunt: { faults: [partition, disk_loss], max_faults: 3, max_per_kind: { disk_loss: 2 } }
assert:
  - { id: goal, kind: no_lost_acked_writes }
faults:
  - { id: f1, at: 0s, for: 2900ms, partition: { groups: [["replica(cart, 1)", "fallback(cart, 1)"], ["replica(cart, 2)", "replica(cart, 3)", "fallback(cart, 2)"]] } }
  - { id: f2, at: 2500ms, for: 200ms, crash: { node: "replica(cart, 1)", lose: disk } }
  - { id: f3, at: 2500ms, for: 200ms, crash: { node: "fallback(cart, 1)", lose: disk } }
