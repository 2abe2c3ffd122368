# yaml-language-server: $schema=../docs/scenario.schema.json
# The trigger waits until B has counted the first response to the write, then crashes B before it can respond to the client.
dynamokv: 2
name: a-coordinator-dies-before-it-answers
title: A coordinator crashes before it responds
summary: "A coordinator crashes after sending a write to the replicas but before responding. The client cannot tell whether the write succeeded, yet a later read returns the value."
theme: nodes
until: 6s
cluster:
  coordinator: any_replica
  anti_entropy: { every: 500ms }
network:
  latency: 5ms
  client: 5ms
workload:
  script:
    - { at: 2s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk, w: 3 } }
    - { at: 5s, id: r1, client: ann, via: A, get: { key: "cart:alice" } }
faults:
  - { id: crash, on: { event: operation.counted, node: B, nth: 2 }, for: 1s, crash: { node: "event.node", lose: memory } }
assert:
  - { id: a1, kind: availability, op: put, expect: fail }
  - { id: a2, kind: availability, op: get }
  - { id: a3, kind: eventually, state: "A.has('cart:alice')", within: 3s }
  - { id: a4, kind: linearizable }
