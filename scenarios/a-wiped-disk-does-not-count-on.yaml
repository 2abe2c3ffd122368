# yaml-language-server: $schema=../docs/scenario.schema.json
# In riak_kv issue 679, a coordinator that has lost its counter reuses old dots for new writes. Replicas that have already seen those dots silently discard the new writes.
dynamokv: 2
name: a-wiped-disk-does-not-count-on
title: A wiped disk starts a new incarnation
summary: "A coordinator that loses its disk starts a new incarnation, so its new writes are never mistaken for old ones. This avoids a known Riak data loss bug (riak_kv issue 679)."
theme: famous
until: 8s
cluster:
  coordinator: any_replica
  hints: off
  read_repair: off
  anti_entropy: { every: 1s }
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: one } }
    - { after: w1.ok, delay: 50ms, id: w2, client: ann, via: B, put: { key: "cart:alice", value: two } }
    - { after: w2.ok, delay: 50ms, id: w3, client: ann, via: B, put: { key: "cart:alice", value: three } }
    - { at: 3005ms, id: w4, client: bob, via: B, put: { key: "cart:alice", value: four, context: none } }
    - { at: 4s, id: r1, client: cem, via: A, get: { key: "cart:alice", r: 3 } }
faults:
  - { id: wipe, at: 2s, for: 1s, crash: { node: B, lose: disk } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: no_false_siblings }
  - { id: a3, kind: converged, within: 5s }
  - { id: a4, kind: regular, expect: any }
