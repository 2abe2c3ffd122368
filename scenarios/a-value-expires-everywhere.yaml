# yaml-language-server: $schema=../docs/scenario.schema.json
# C is down when the value expires. Every replica already has the expiration time, because it is stored with the original write.
dynamokv: 2
name: a-value-expires-everywhere
title: A TTL expires on every replica
summary: "A value with a time to live (TTL) expires on every replica, including a replica that is down when the TTL runs out."
theme: repair
until: 8s
cluster:
  anti_entropy: { every: 1s }
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk, ttl: 2s, w: 3 } }
    - { at: 2s, id: r1, client: bob, get: { key: "cart:alice" } }
    - { at: 6s, id: r2, client: bob, get: { key: "cart:alice", r: 3 } }
faults:
  - { id: down, at: 2500ms, for: 2s, crash: { node: C } }
assert:
  - { id: a1, kind: eventually, state: "A.lacks('cart:alice')", within: 5s }
  - { id: a2, kind: eventually, state: "C.lacks('cart:alice')", within: 5s }
  - { id: a3, kind: linearizable }
