# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. Hinted handoff and anti-entropy are off, so C receives the missed write only when a client reads the key.
dynamokv: 2
name: read-repair-alone
title: Repair with read repair only
summary: "Read repair works without hinted handoff or anti-entropy. A replica that missed a write is updated the next time a client reads the key."
theme: repair
until: 6s
cluster:
  hints: off
  read_repair: async
  anti_entropy: off
network:
  latency: 2ms
workload:
  script:
    - { at: 1500ms, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk } }
    - { at: 3500ms, id: r1, client: bob, get: { key: "cart:alice" } }
faults:
  - { id: cut, at: 1s, for: 2s, partition: { groups: [[C], [A, B, D, E]] } }
assert:
  - { id: a1, kind: eventually, state: "C.has('cart:alice')", within: 1s }
  - { id: a2, kind: converged, within: 1s }
