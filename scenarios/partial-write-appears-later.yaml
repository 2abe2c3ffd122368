# yaml-language-server: $schema=../docs/scenario.schema.json
# The write needs two acknowledgements but reaches only its coordinator, B, so the client does not get a success response. After the partition heals, the write spreads to every replica.
dynamokv: 2
name: partial-write-appears-later
title: A timed-out write appears later
summary: "A write that times out has an unknown outcome and may still take effect. Here, the write reaches only one replica but becomes visible to readers after the network partition heals."
theme: quorums
until: 8s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  coordinator: any_replica
  hints: off
  anti_entropy: { every: 1s }
network:
  latency: 2ms
workload:
  script:
    - { at: 2s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk } }
    - { after: w1.fail, delay: 2s, id: r1, client: bob, via: C, get: { key: "cart:alice" } }
faults:
  - { id: cut, at: 1s, for: 3s, partition: { groups: [[B], [A, C, D, E]] } }
assert:
  - { id: a1, kind: availability, op: put, expect: fail }
  - { id: a2, kind: eventually, state: "C.has('cart:alice')", within: 5s }
  - { id: a3, kind: linearizable }
  - { id: a4, kind: converged, within: 5s }
