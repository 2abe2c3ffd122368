# yaml-language-server: $schema=../../docs/scenario.schema.json
# A demo of the Lab. cart:home is stored on D, A and B. Its captions are timed in DemoCatalog.cs.
dynamokv: 2
name: demo-siblings
title: "Siblings and their merge"
summary: "Two writes with the same context become siblings, and a third write that has seen both replaces them."
theme: versions
until: 10m
cluster:
  profile: plain
  ring: { tokens: 8 }
  anti_entropy: off
network:
  latency: 60ms
workload:
  script:
    - { at: 100ms, id: w1, client: ann, via: D, put: { key: "cart:home", value: milk } }
    - { at: 900ms, id: w2, client: ann, via: A, put: { key: "cart:home", value: eggs, context: w1.context } }
    - { at: 1700ms, id: w3, client: bob, via: B, put: { key: "cart:home", value: tea, context: w1.context } }
    - { at: 2500ms, id: r1, client: ann, via: D, get: { key: "cart:home" } }
    - { at: 3300ms, id: w4, client: ann, via: D, put: { key: "cart:home", value: "eggs, tea", context: r1.context } }
