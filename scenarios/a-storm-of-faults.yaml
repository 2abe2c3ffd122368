# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: a-storm-of-faults
title: Many random faults at once
summary: "Random pauses, crashes, link failures, message loss and clock jumps hit the cluster. When the faults end, the replicas converge and no acknowledged write is lost."
theme: nodes
until: 14s
settle: 12s
cluster:
  hints: { fallback_after: 100ms, replay_every: 1s }
  anti_entropy: { every: 1s }
  timeout: 500ms
network:
  latency: { dist: lognormal, median: 2ms, sigma: 0.7 }
workload:
  clients: 5
  rate: { open: 60/s }
  keys: { count: 20 }
  mix: { get: 0.5, put: 0.4, delete: 0.1 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: pauses, every: { dist: exponential, mean: 2s }, between: [1s, 12s], for: 500ms, pause: { node: "random(1)" } }
  - { id: crashes, every: { dist: exponential, mean: 4s }, between: [1s, 12s], for: 1s, crash: { node: "random(1)", lose: unsynced } }
  - { id: cuts, every: { dist: exponential, mean: 3s }, between: [1s, 12s], for: 800ms, cut: { from: "random(1)", to: "random(2)" } }
  - { id: links, every: { dist: exponential, mean: 3s }, between: [1s, 12s], for: 1s, link: { from: "random(2)", delay: { dist: exponential, mean: 30ms }, loss: 10%, duplicate: 10% } }
  - { id: clocks, every: { dist: exponential, mean: 5s }, between: [1s, 12s], for: 2s, clock: { node: "random(1)", offset: -2s, drift_ppm: 500 } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: no_resurrection }
  - { id: a3, kind: no_false_siblings }
  - { id: a4, kind: converged, within: 12s }
  - { id: a5, kind: durable }
repeat: 2
