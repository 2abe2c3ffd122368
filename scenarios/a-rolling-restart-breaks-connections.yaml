# yaml-language-server: $schema=../docs/scenario.schema.json
# Each node is down for two seconds, then up for two seconds before the next node restarts.
dynamokv: 2
name: a-rolling-restart-breaks-connections
summary: "During a rolling restart without client retries, requests in flight at a node fail when that node goes down. No acknowledged write is lost."
theme: nodes
until: 22s
settle: 5s
cluster:
  hints: { fallback_after: 100ms, replay_every: 1s }
  disk: { latency: 2ms }
network:
  latency: { dist: lognormal, median: 10ms, sigma: 0.5 }
workload:
  clients: 100
  rate: { open: 100/s }
  keys: { count: 50 }
  mix: { get: 0.6, put: 0.4 }
faults:
  - { id: roll, at: 2s, for: 2s, in_turn: 2s, crash: { node: all } }
assert:
  - { id: a1, kind: availability, min: 100%, expect: fail }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: durable }
  - { id: a4, kind: converged, within: 5s }
