# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: tombstones-are-reaped-under-load
summary: "Tombstones are reaped once every replica has them and the grace period has passed. No deleted value reappears, even with ongoing writes, deletes and a node crash."
theme: repair
until: 10s
cluster:
  hints: { replay_every: 1s }
  anti_entropy: { every: 1s }
  reaping: { grace: 500ms, every: 300ms, settle: 100ms }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 80/s }
  keys: { count: 10 }
  mix: { get: 0.3, put: 0.35, delete: 0.35 }
  retry: { max: 1, timeout: 600ms }
faults:
  - { id: down, at: 3s, for: 2s, crash: { node: B } }
assert:
  - { id: a1, kind: no_resurrection }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: converged, within: 8s }
  - { id: a4, kind: merkle_equal }
