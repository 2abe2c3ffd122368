# yaml-language-server: $schema=../docs/scenario.schema.json
# A restarts between writes, and each incarnation of A gets its own vector clock entry. Once the clock has ten entries, the oldest entry is dropped to make room.
dynamokv: 2
name: truncated-clocks-make-false-siblings
title: Truncated vector clocks create false siblings
summary: "Truncating a vector clock to ten entries (Dynamo paper, section 4.4) discards causal history. A write then appears concurrent with the version it should supersede, creating a false sibling."
theme: versions
until: 7s
settle: 2s
cluster:
  profile: plain
  versions: { mode: vector_clock }
  coordinator: any_replica
  hints: off
network:
  latency: 2ms
workload:
  script:
    - { at: 1000ms, id: w0, client: ann, via: A, put: { key: "cart:alice", value: v0, context: none } }
    - { at: 1300ms, id: w1, client: ann, via: A, put: { key: "cart:alice", value: v1, context: w0.context } }
    - { at: 1600ms, id: w2, client: ann, via: A, put: { key: "cart:alice", value: v2, context: w1.context } }
    - { at: 1900ms, id: w3, client: ann, via: A, put: { key: "cart:alice", value: v3, context: w2.context } }
    - { at: 2200ms, id: w4, client: ann, via: A, put: { key: "cart:alice", value: v4, context: w3.context } }
    - { at: 2500ms, id: w5, client: ann, via: A, put: { key: "cart:alice", value: v5, context: w4.context } }
    - { at: 2800ms, id: w6, client: ann, via: A, put: { key: "cart:alice", value: v6, context: w5.context } }
    - { at: 3100ms, id: w7, client: ann, via: A, put: { key: "cart:alice", value: v7, context: w6.context } }
    - { at: 3400ms, id: w8, client: ann, via: A, put: { key: "cart:alice", value: v8, context: w7.context } }
    - { at: 3700ms, id: w9, client: ann, via: A, put: { key: "cart:alice", value: v9, context: w8.context } }
    - { at: 4000ms, id: w10, client: ann, via: A, put: { key: "cart:alice", value: v10, context: w9.context } }
    - { at: 4300ms, id: w11, client: ann, via: A, put: { key: "cart:alice", value: v11, context: w10.context } }
    - { at: 4600ms, id: w12, client: ann, via: A, put: { key: "cart:alice", value: v12, context: w11.context } }
    - { at: 4900ms, id: w13, client: ann, via: A, put: { key: "cart:alice", value: v13, context: w12.context } }
    - { at: 6s, id: r1, client: bob, via: B, get: { key: "cart:alice", r: 3 } }
faults:
  - { id: restart-0, at: 1150ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-1, at: 1450ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-2, at: 1750ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-3, at: 2050ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-4, at: 2350ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-5, at: 2650ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-6, at: 2950ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-7, at: 3250ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-8, at: 3550ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-9, at: 3850ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-10, at: 4150ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-11, at: 4450ms, for: 20ms, crash: { node: A, lose: memory } }
  - { id: restart-12, at: 4750ms, for: 20ms, crash: { node: A, lose: memory } }
assert:
  - { id: a1, kind: no_false_siblings, expect: fail }
