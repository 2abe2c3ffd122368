# yaml-language-server: $schema=../../docs/scenario.schema.json
# A demo of the Lab. cart:home is stored on D, A and B. Its captions are timed in DemoCatalog.cs.
dynamokv: 2
name: demo-read-repair
title: "Read repair"
summary: "A replica misses a write, and the coordinator of the next read sends it the current value."
theme: repair
until: 10m
cluster:
  profile: plain
  ring: { tokens: 8 }
  hints: off
  anti_entropy: off
  timeout: 500ms
  suspicion: 100ms
network:
  latency: 60ms
workload:
  script:
    - { at: 100ms, id: w1, client: ann, via: D, put: { key: "cart:home", value: milk } }
    - { at: 1000ms, id: w2, client: ann, via: D, put: { key: "cart:home", value: eggs, context: w1.context } }
    - { at: 2200ms, id: r1, client: bob, via: D, get: { key: "cart:home" } }
faults:
  - { id: lost, at: 900ms, for: 300ms, cut: { from: D, to: B } }
