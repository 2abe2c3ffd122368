# The second copy of a write is a hint, which expires. The first copy is then erased.
dynamokv: 2
name: hint-expires-then-disk-loss
until: 3s
settle: 1s
cluster:
  nodes: { count: 5 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  quorum: { n: 2, r: 1, w: 2 }
  hints: { fallback_after: 50ms, ttl: 500ms, replay_every: 200ms }
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 3, rate: { open: 12/s }, mix: { put: 1 }, stop: 1s }
hunt: { faults: [crash, disk_loss], max_faults: 2, max_per_kind: { disk_loss: 1 } }
assert:
  - { id: goal, kind: no_lost_acked_writes }
faults:
  - { id: f1, at: 100ms, for: 2800ms, crash: { node: "replica(cart, 1)" } }
  - { id: f2, at: 2500ms, for: 200ms, crash: { node: "replica(cart, 2)", lose: disk } }
