# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. Each coordinator reads from a quorum, finds no value, and performs its write.
dynamokv: 2
name: create-if-absent-is-no-lock
title: Create-if-absent is not a lock
summary: "Two clients send concurrent create-if-absent requests for the same key, and both succeed. Dynamo-style quorums do not provide consensus, so they cannot implement a lock."
theme: famous
until: 5s
cluster:
  coordinator: any_replica
network:
  latency: 5ms
workload:
  script:
    - { at: 2s, id: w1, client: ann, via: A, put: { key: "cart:alice", value: "lock of ann", only_if_absent: true } }
    - { at: 2s, id: w2, client: bob, via: C, put: { key: "cart:alice", value: "lock of bob", only_if_absent: true } }
    - { at: 3s, id: r1, client: cem, get: { key: "cart:alice" } }
assert:
  - { id: a1, kind: availability, op: put }
  - { id: a2, kind: siblings, max: 1, expect: fail }
  - { id: a3, kind: linearizable, expect: fail }
  - { id: a4, kind: converged, within: 5s }
