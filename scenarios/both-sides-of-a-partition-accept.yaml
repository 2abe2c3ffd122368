# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. D and E act as fallback nodes and store hints for the unreachable replicas.
dynamokv: 2
name: both-sides-of-a-partition-accept
title: Both sides of a partition accept writes
summary: "With sloppy quorums, both sides of a network partition accept writes to the same key, even though R + W > N. After the partition heals, both writes survive as siblings."
theme: quorums
until: 10s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: true }
  coordinator: any_replica
  hints: { fallback_after: 100ms, replay_every: 1s }
  timeout: 2s
network:
  latency: 2ms
workload:
  script:
    - { at: 2s, id: w1, client: ann, via: A, put: { key: "cart:alice", value: milk } }
    - { at: 2s, id: w2, client: bob, via: C, put: { key: "cart:alice", value: bread } }
    - { at: 8s, id: r1, client: cem, get: { key: "cart:alice" } }
faults:
  - { id: p1, at: 1s, for: 4s, partition: { groups: [[A, B], [C, D, E]] } }
assert:
  - { id: a1, kind: availability }
  - { id: a2, kind: siblings, max: 1, expect: fail }
  - { id: a3, kind: siblings, max: 2 }
  - { id: a4, kind: no_lost_acked_writes }
  - { id: a5, kind: converged, within: 5s }
