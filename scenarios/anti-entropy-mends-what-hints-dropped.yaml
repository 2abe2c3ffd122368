# yaml-language-server: $schema=../docs/scenario.schema.json
# Only the plain profile drops hints. Real nodes keep them, and refuse new ones.
dynamokv: 2
name: anti-entropy-mends-what-hints-dropped
title: Anti-entropy recovers dropped hints
summary: "While a replica is down, hint storage fills up and some hints are dropped. Anti-entropy finds the missing writes by comparing Merkle trees, so the replicas still converge."
theme: repair
until: 8s
cluster:
  profile: plain
  hints: { fallback_after: 50ms, replay_every: 500ms, max: 5 }
  read_repair: off
  anti_entropy: { every: 500ms }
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
  - { id: a2, kind: converged, within: 8s }
  - { id: a3, kind: merkle_equal, at: end }
