# yaml-language-server: $schema=../docs/scenario.schema.json
# The rollback starts at the last log sync and ends at the power cut. Every node loses the same two seconds, and restarts at once.
dynamokv: 2
name: a-power-cut-loses-unsynced-writes
title: A power cut loses unsynced writes
summary: "A rollback of all nodes approximates a power cut with periodic log sync. A write after the last sync is lost, although all three replicas acknowledged it."
theme: disks
until: 6s
cluster:
  quorum: { n: 3, r: 2, w: 3, sloppy: false }
  versions: { mode: last_write_wins }
  anti_entropy: { every: 500ms }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  script:
    - { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk } }
    - { at: 3s, id: w2, client: bob, put: { key: "cart:bob", value: bread } }
    - { at: 5s, id: r1, client: ann, get: { key: "cart:alice" } }
    - { at: 5s, id: r2, client: bob, get: { key: "cart:bob" } }
faults:
  - { id: power, at: 2s, for: 2s, rollback: { node: all } }
assert:
  - { id: a1, kind: no_lost_acked_writes, expect: fail }
  - { id: a2, kind: eventually, state: "B.has('cart:alice')", within: 5s }
  - { id: a3, kind: converged, within: 5s }
