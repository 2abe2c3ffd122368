# yaml-language-server: $schema=../docs/scenario.schema.json
# cart:alice is stored on B, A and C. C is chosen to write to disk immediately, but a network partition keeps the write from reaching it. A and B acknowledge the write from memory and then crash.
dynamokv: 2
name: buffered-writes-lose-the-unflushed
title: A crash loses buffered writes
summary: "Buffered writes (Dynamo paper, section 6.1) trade durability for latency. An acknowledged write held only in memory on two replicas is lost when both lose power."
theme: disks
until: 8s
cluster:
  profile: plain
  buffered_writes: { flush_every: 1s }
  coordinator: any_replica
  hints: off
  read_repair: off
  anti_entropy: { every: 500ms }
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk } }
    - { at: 3s, id: w2, client: ann, via: B, put: { key: "cart:alice", value: bread } }
    - { at: 7s, id: r1, client: bob, get: { key: "cart:alice", r: 3 } }
faults:
  - { id: cut, at: 2500ms, for: 2s, partition: { groups: [[C], [A, B, D, E]] } }
  - { id: power, at: 3100ms, for: 1s, crash: { node: [A, B], lose: unsynced } }
assert:
  - { id: a1, kind: no_lost_acked_writes, expect: fail }
  - { id: a2, kind: eventually, state: "B.has('cart:alice')", within: 5s }
  - { id: a3, kind: converged, within: 5s }
