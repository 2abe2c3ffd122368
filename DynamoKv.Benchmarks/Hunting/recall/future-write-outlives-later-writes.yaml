# A coordinator with a fast clock stamps a write in the future, so all later writes lose.
dynamokv: 2
name: future-write-outlives-later-writes
until: 3s
settle: 1s
cluster:
  nodes: { count: 5 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  quorum: { sloppy: false }
  versions: { mode: last_write_wins }
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 1, rate: { closed: true, think: 60ms }, mix: { put: 1 }, put: { context: none }, coordination: client_driven, retry: { max: 2, timeout: 400ms, policy: timeouts } }
hunt: { faults: [clock, crash], max_faults: 2 }
assert:
  - { id: goal, kind: no_lost_acked_writes }
faults:
  - { id: f1, at: 300ms, for: 2700ms, clock: { node: "replica(cart, 1)", offset: 20s } }
  - { id: f2, at: 1200ms, for: 1800ms, crash: { node: "replica(cart, 1)" } }
