# yaml-language-server: $schema=../../docs/scenario.schema.json
# A demo of the Lab. cart:home is stored on D, A and B. Its captions are timed in DemoCatalog.cs.
dynamokv: 2
name: demo-hinted-handoff
title: "Hinted handoff"
summary: "A fallback node keeps a write for a crashed replica, and delivers it when the replica returns."
theme: repair
until: 10m
cluster:
  profile: plain
  ring: { tokens: 8 }
  hints: { replay_every: 500ms }
  suspicion: 500ms
  anti_entropy: off
network:
  latency: 60ms
workload:
  script:
    - { at: 1000ms, id: w1, client: ann, via: A, put: { key: "cart:home", value: eggs } }
faults:
  - { id: down, at: 300ms, for: 2200ms, crash: { node: B } }
