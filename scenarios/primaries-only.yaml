# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. With B and C down, fallback nodes could store the write, but pw: 2 requires two primary replicas.
dynamokv: 2
name: primaries-only
title: Requiring primary replicas
summary: "Setting pw = 2 requires acknowledgements from two primary replicas. With two of the three primary replicas down, the write fails even though a sloppy quorum would accept it."
theme: quorums
until: 8s
cluster:
  hints: { fallback_after: 100ms }
  timeout: 1s
network:
  latency: 2ms
workload:
  script:
    - { at: 3s, id: w1, client: ann, via: A, put: { key: "cart:alice", value: milk, pw: 2 } }
    - { at: 3s, id: w2, client: bob, via: A, put: { key: "cart:bob", value: bread } }
faults:
  - { id: down, at: 1s, for: 4s, crash: { node: [B, C] } }
assert:
  - { id: a1, kind: availability, op: put, min: 60%, expect: fail }
  - { id: a2, kind: availability, op: put, min: 50% }
  - { id: a3, kind: converged, within: 12s }
