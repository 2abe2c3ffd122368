# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. Ann's second write comes one second after her first, but it goes through A, whose clock is five seconds behind.
dynamokv: 2
name: last-write-wins-and-a-clock-that-lags
title: A slow clock loses writes under last-write-wins
summary: "Under last-write-wins, a slow clock can cause data loss even with a single client. The client's second write is acknowledged but discarded because its timestamp is earlier than the first's."
theme: famous
until: 6s
cluster:
  versions: { mode: last_write_wins }
  coordinator: any_replica
network:
  latency: 2ms
workload:
  script:
    - { at: 2s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk, context: none } }
    - { after: w1.ok, delay: 1s, id: w2, client: ann, via: A, put: { key: "cart:alice", value: bread, context: none } }
    - { after: w2.ok, delay: 100ms, id: r1, client: ann, via: C, get: { key: "cart:alice" } }
faults:
  - { id: lag, at: 1s, for: 4s, clock: { node: A, offset: -5s } }
assert:
  - { id: a1, kind: linearizable, expect: fail }
  - { id: a2, kind: stale_reads, expect: fail }
  - { id: a3, kind: no_lost_acked_writes, expect: fail }
  - { id: a4, kind: converged, within: 5s }
