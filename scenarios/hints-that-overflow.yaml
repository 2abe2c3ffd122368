# yaml-language-server: $schema=../docs/scenario.schema.json
# The limit is five hints, and older hints are dropped beyond that. With anti-entropy off, nothing repairs the missing writes.
# Only the plain profile drops hints. Real nodes keep them, and refuse new ones.
dynamokv: 2
name: hints-that-overflow
title: Hint storage overflows
summary: "Hint storage is limited. When it overflows, the oldest hints are dropped without failing any client write. Without anti-entropy, the replica that missed those writes stays out of date."
theme: repair
until: 8s
cluster:
  profile: plain
  hints: { fallback_after: 50ms, replay_every: 500ms, max: 5 }
  read_repair: off
  anti_entropy: off
network:
  latency: 2ms
workload:
  clients: 4
  stop: 6s
  rate: { open: 80/s }
  keys: { count: 60 }
  mix: { put: 1 }
  put: { context: none }
  retry: { policy: timeouts, max: 2, timeout: 600ms }
faults:
  - { id: down, at: 1s, for: 4s, crash: { node: C } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: converged, within: 8s, expect: fail }
  - { id: a3, kind: availability, op: put, min: 95% }
  - { id: a4, kind: hints_drained, by: 14s }
