# yaml-language-server: $schema=../docs/scenario.schema.json
# A, B and C correspond to Sx, Sy and Sz in figure 3 of the Dynamo paper. D1 and D2 are written through A. D3 (through B) and D4 (through C) both use the context of D2. D5 is written through A and supersedes both.
dynamokv: 2
name: figure-three
title: Figure 3 of the Dynamo paper
summary: "This scenario reproduces figure 3 of the Dynamo paper. Two writes with the same context become siblings, a read returns both, and a final write reconciles them into one version."
theme: versions
until: 5s
cluster:
  profile: plain
  coordinator: any_replica
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: d1, client: ann, via: A, put: { key: "cart:alice", value: D1 } }
    - { after: d1.ok, delay: 100ms, id: d2, client: ann, via: A, put: { key: "cart:alice", value: D2, context: d1.context } }
    - { after: d2.ok, delay: 100ms, id: d3, client: bob, via: B, put: { key: "cart:alice", value: D3, context: d2.context } }
    - { after: d2.ok, delay: 100ms, id: d4, client: cem, via: C, put: { key: "cart:alice", value: D4, context: d2.context } }
    - { after: d4.ok, delay: 500ms, id: r1, client: dan, get: { key: "cart:alice", r: 3 } }
    - { after: r1.ok, delay: 100ms, id: d5, client: dan, via: A, put: { key: "cart:alice", value: D5, context: r1.context } }
    - { after: d5.ok, delay: 500ms, id: r2, client: eva, get: { key: "cart:alice", r: 3 } }
assert:
  - { id: a1, kind: siblings, max: 1, expect: fail }
  - { id: a2, kind: siblings, max: 2 }
  - { id: a3, kind: no_false_siblings }
  - { id: a4, kind: no_lost_acked_writes }
  - { id: a5, kind: converged, within: 1s }
