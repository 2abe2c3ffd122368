# Without a rebuild, an erased replica and one that missed a write form a read quorum.
dynamokv: 2
name: strict-read-without-rebuild
until: 3s
settle: 1s
cluster:
  nodes: { count: 3 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  quorum: { sloppy: false }
  features: { replica_rebuild: false }
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 3, rate: { open: 12/s }, mix: { get: 0.5, put: 0.5 } }
hunt: { faults: [crash, disk_loss], max_faults: 3, max_per_kind: { disk_loss: 1 } }
assert:
  - { id: goal, kind: stale_reads }
faults:
  - { id: f1, at: 0s, for: 1500ms, crash: { node: "replica(cart, 1)" } }
  - { id: f2, at: 1490ms, for: 10ms, crash: { node: "replica(cart, 2)", lose: disk } }
  - { id: f3, at: 1500ms, for: 1s, crash: { node: "replica(cart, 3)" } }
