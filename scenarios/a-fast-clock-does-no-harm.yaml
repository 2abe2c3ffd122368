# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. The writes and the fast clock are the same as in a-coordinator-ahead-of-its-time, but versions are ordered by causality instead of by timestamp.
dynamokv: 2
name: a-fast-clock-does-no-harm
title: Dotted versions tolerate a fast clock
summary: "Dotted versions are unaffected by clock skew. A write supersedes the version that the client read, even if that version came from a coordinator with a fast clock."
theme: versions
until: 12s
cluster:
  versions: { mode: dotted }
  coordinator: any_replica
network:
  latency: 2ms
workload:
  script:
    - { at: 2s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk, context: none } }
    - { after: w1.ok, delay: 1s, id: r1, client: bob, via: A, get: { key: "cart:alice" } }
    - { after: r1.ok, delay: 10ms, id: w2, client: bob, via: A, put: { key: "cart:alice", value: bread } }
    - { after: w2.ok, delay: 100ms, id: r2, client: bob, via: C, get: { key: "cart:alice" } }
faults:
  - { id: ahead, at: 1s, for: 8s, clock: { node: B, offset: 5s } }
assert:
  - { id: a1, kind: stale_reads }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: converged, within: 5s }
