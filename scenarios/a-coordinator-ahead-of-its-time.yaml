# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. Ann writes through B, whose clock is five seconds ahead. One second later, Bob reads her value and writes through A, but his write gets an earlier timestamp.
dynamokv: 2
name: a-coordinator-ahead-of-its-time
title: A fast clock loses writes under last-write-wins
summary: "Under last-write-wins, clock skew causes data loss. A write timestamped by a coordinator with a fast clock wins over an acknowledged write made one second later."
theme: versions
until: 12s
cluster:
  versions: { mode: last_write_wins }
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
  - { id: a1, kind: stale_reads, expect: fail }
  - { id: a2, kind: no_lost_acked_writes, expect: fail }
  - { id: a3, kind: converged, within: 5s }
