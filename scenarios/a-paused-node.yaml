# yaml-language-server: $schema=../docs/scenario.schema.json
# A paused process keeps its connections open but does not respond, which makes this failure especially hard to detect.
dynamokv: 2
name: a-paused-node
summary: "A node pauses for two seconds and then works through its backlog of messages. The pause raises tail latency, but no acknowledged write is lost and no deleted value reappears."
theme: nodes
until: 9s
cluster:
  hints: { fallback_after: 100ms, replay_every: 1s }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 20 }
  mix: { get: 0.5, put: 0.4, delete: 0.1 }
  retry: { max: 3, timeout: 300ms }
faults:
  - { id: pause, at: 2s, for: 2s, pause: { node: "primary(key-0001)" } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: no_resurrection }
  - { id: a3, kind: availability, min: 90% }
  - { id: a4, kind: latency, p: 99, max: 100ms, window: [2s, 4s], expect: fail }
  - { id: a5, kind: converged, within: 8s }
