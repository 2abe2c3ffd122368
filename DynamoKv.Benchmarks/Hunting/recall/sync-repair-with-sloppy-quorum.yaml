# Synchronous read repair does not keep reads monotonic if each side of a partition has a quorum.
dynamokv: 2
name: sync-repair-with-sloppy-quorum
until: 3s
settle: 1s
cluster:
  nodes: { count: 5 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  hints: { fallback_after: 50ms }
  read_repair: sync
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 1, rate: { closed: true, think: 40ms }, mix: { get: 0.7, put: 0.3 } }
hunt: { faults: [partition], max_faults: 1 }
assert:
  - { id: goal, kind: session, guarantee: monotonic_reads }
faults:
  - { id: f1, at: 0s, for: 2900ms, partition: { groups: [["replica(cart, 1)", "fallback(cart, 1)"], ["replica(cart, 2)", "replica(cart, 3)", "fallback(cart, 2)"]] } }
