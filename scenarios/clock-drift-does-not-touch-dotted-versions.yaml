# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: clock-drift-does-not-touch-dotted-versions
title: Dotted versions tolerate clock drift
summary: "Dotted versions order writes by causality rather than by timestamp, so clock skew and clock drift do not cause lost writes."
theme: versions
until: 8s
network:
  latency: { dist: exponential, mean: 3ms }
workload:
  clients: 4
  rate: { open: 80/s }
  keys: { count: 10 }
  retry: { max: 1, timeout: 600ms }
faults:
  - { id: lag, at: 1s, for: 5s, clock: { node: A, offset: -5s } }
  - { id: lead, at: 2s, for: 5s, clock: { node: B, offset: 3s, drift_ppm: 5000 } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: no_false_siblings }
  - { id: a3, kind: stale_reads, max: 0 }
  - { id: a4, kind: converged, within: 10s }
