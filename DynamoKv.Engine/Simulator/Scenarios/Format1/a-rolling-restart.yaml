# The text that a link or a lesson gets with the bare name. Do not edit it.
# Each node is down for two seconds, then up for two seconds before the next node restarts. When a connection breaks, the client retries on the next node.
dynamokv: 1
name: a-rolling-restart
summary: "Retries keep a rolling restart from causing client errors. When a connection breaks, the client retries on the next node, so every operation succeeds."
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
  retry: { max: 3, timeout: 500ms }
faults:
  - { id: roll, at: 2s, for: 2s, in_turn: 2s, crash: { node: all } }
assert:
  - { id: a1, kind: availability, min: 100% }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: durable }
  - { id: a4, kind: converged, within: 5s }
