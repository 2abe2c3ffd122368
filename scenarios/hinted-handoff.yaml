# yaml-language-server: $schema=../docs/scenario.schema.json
# Read repair and anti-entropy are off, so C can receive the writes that it missed only through hinted handoff.
dynamokv: 2
name: hinted-handoff
summary: "While a replica is down, fallback nodes store its writes as hints. When the replica comes back, hinted handoff delivers all the writes that it missed."
theme: repair
until: 8s
cluster:
  hints: { fallback_after: 50ms, replay_every: 500ms }
  read_repair: off
  anti_entropy: off
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  stop: 3800ms
  rate: { open: 60/s }
  keys: { count: 20 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: down, at: 2s, for: 2s, crash: { node: C } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: converged, within: 5s }
  - { id: a3, kind: hints_drained, by: 4s, expect: fail }
  - { id: a4, kind: hints_drained, by: 12s }
  - { id: a5, kind: availability, op: put, min: 95% }
