# With W = 1, the only running replica acknowledges writes and then loses its disk.
dynamokv: 2
name: w1-peers-down-then-disk-loss
until: 3s
settle: 1s
cluster:
  nodes: { count: 3 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  quorum: { w: 1 }
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 3, rate: { open: 12/s }, mix: { put: 1 } }
hunt: { faults: [crash, disk_loss], max_faults: 3, max_per_kind: { disk_loss: 1 } }
assert:
  - { id: goal, kind: no_lost_acked_writes }
faults:
  - { id: f1, at: 300ms, for: 2500ms, crash: { node: "replica(cart, 1)" } }
  - { id: f2, at: 300ms, for: 2500ms, crash: { node: "replica(cart, 2)" } }
  - { id: f3, at: 2500ms, for: 400ms, crash: { node: "replica(cart, 3)", lose: disk } }
