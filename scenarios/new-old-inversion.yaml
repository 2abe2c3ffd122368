# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. Messages from B to the other replicas are delayed. A read through B returns the new value, but a later read served by A and C returns the old value.
dynamokv: 2
name: new-old-inversion
title: New/old inversion
summary: "Quorums with R + W > N do not guarantee linearizability. While a write is in progress, one read returns the new value and a later read returns the old value."
theme: quorums
until: 6s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  coordinator: any_replica
  hints: off
  read_repair: off
  anti_entropy: off
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk } }
    - { at: 2s, id: w2, client: ann, via: B, put: { key: "cart:alice", value: bread } }
    - { at: 2010ms, id: r1, client: bob, via: B, get: { key: "cart:alice" } }
    - { after: r1.ok, delay: 10ms, id: r2, client: cem, via: A, get: { key: "cart:alice" } }
faults:
  - { id: slow, at: 1990ms, for: 15ms, link: { from: B, to: [A, C], delay: 300ms } }
  - { id: late, at: 2020ms, for: 100ms, link: { from: A, to: B, delay: 100ms } }
assert:
  - { id: a1, kind: linearizable, key: "cart:alice", expect: fail }
  - { id: a2, kind: regular }
  - { id: a3, kind: no_lost_acked_writes }
  - { id: a4, kind: converged, within: 1s }
