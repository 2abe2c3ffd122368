# yaml-language-server: $schema=../../docs/scenario.schema.json
# A demo of the Lab. cart:home is stored on D, A and B. Its captions are timed in DemoCatalog.cs.
dynamokv: 2
name: demo-stale-read
title: "A stale read although R + W > N"
summary: "With a sloppy quorum, a write and a later read can succeed on different sides of a partition."
theme: quorums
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
    - { at: 1600ms, id: w2, client: ann, via: D, put: { key: "cart:home", value: eggs, context: w1.context } }
    - { at: 3000ms, id: r1, client: bob, via: B, get: { key: "cart:home" } }
faults:
  - { id: split, at: 900ms, partition: { groups: [[A, B, E], [C, D]] } }
