# yaml-language-server: $schema=../docs/scenario.schema.json
# C's snapshot still holds the value. Its peers remember a later state of its disk, so C asks them about the value and sets it aside. With the plain profile, the value returns.
dynamokv: 2
name: a-restored-snapshot-does-not-undo-a-delete
title: A restored snapshot cannot undo a delete
summary: "A node restarts from an old snapshot of its disk after a tombstone was reaped. The node detects the rollback, and the deleted value does not return."
theme: famous
until: 14s
cluster:
  profile: production
  anti_entropy: { every: 500ms }
  reaping: { grace: 1s, every: 500ms, settle: 200ms }
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk, w: 3 } }
    - { at: 3s, id: d1, client: ann, delete: { key: "cart:alice" } }
    - { at: 13s, id: r1, client: bob, get: { key: "cart:alice", r: 3 } }
faults:
  - { id: snapshot, at: 2s, for: 7s, rollback: { node: C } }
assert:
  - { id: a1, kind: no_resurrection }
  - { id: a2, kind: converged, within: 5s }
