# yaml-language-server: $schema=../docs/scenario.schema.json
# C is down during the delete and restarts with the old value. The grace period is only one second, but the tombstone is not reaped until C has received it.
dynamokv: 2
name: delete-is-not-undone-by-a-replica-that-was-down
title: A stale replica cannot undo a delete
summary: "A tombstone is not reaped until every replica has it. A replica that was down during the delete therefore cannot bring the deleted value back."
theme: famous
until: 12s
cluster:
  hints: off
  read_repair: off
  anti_entropy: { every: 500ms }
  reaping: { grace: 1s, every: 500ms, settle: 200ms }
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk, w: 3 } }
    - { at: 3s, id: d1, client: ann, delete: { key: "cart:alice" } }
    - { at: 10s, id: r1, client: bob, get: { key: "cart:alice", r: 3 } }
faults:
  - { id: down, at: 2s, for: 5s, crash: { node: C } }
assert:
  - { id: a1, kind: no_resurrection }
  - { id: a2, kind: eventually, state: "C.lacks('cart:alice')", within: 5s }
  - { id: a3, kind: converged, within: 5s }
  - { id: a4, kind: siblings, max: 0 }
