# yaml-language-server: $schema=../docs/scenario.schema.json
# This is new-old-inversion with one setting changed (read_repair: sync). The read through B writes the value that it found back to W replicas before responding.
dynamokv: 2
name: sync-repair-removes-inversion
title: Synchronous read repair prevents inversion
summary: "Synchronous read repair prevents new/old inversion. Once a read has returned a new value, no later read returns the old value."
theme: quorums
until: 6s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  coordinator: any_replica
  hints: off
  read_repair: sync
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
  - { id: a1, kind: linearizable, key: "cart:alice" }
  - { id: a2, kind: regular }
  - { id: a3, kind: converged, within: 1s }
