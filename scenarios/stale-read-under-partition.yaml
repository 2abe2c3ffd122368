# yaml-language-server: $schema=../docs/scenario.schema.json
# With R = 1, a read can be served entirely by the replica that missed the write because of the network partition.
dynamokv: 2
name: stale-read-under-partition
summary: "With N = 3, R = 1 and W = 2, read and write quorums need not overlap. During a network partition, a read misses a write that was acknowledged before the read began."
theme: quorums
seed: 42
until: 12s
cluster:
  quorum: { n: 3, r: 1, w: 2, sloppy: false }
  hints: off
  read_repair: off
  anti_entropy: { every: 1s }
  reaping: off
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk } }
    - { at: 3s, id: g1, client: ann, get: { key: "cart:alice" } }
    - { after: g1.ok, delay: 1s, id: w2, client: ann, via: A, put: { key: "cart:alice", value: bread } }
    - { after: w2.ok, delay: 5ms, id: r1, client: bob, get: { key: "cart:alice" }, via: A }
    - { after: w2.ok, delay: 5ms, id: r2, client: cem, get: { key: "cart:alice" }, via: B }
    - { after: w2.ok, delay: 5ms, id: r3, client: dan, get: { key: "cart:alice" }, via: C }
    - { after: w2.ok, delay: 5ms, id: r4, client: eva, get: { key: "cart:alice" }, via: D }
    - { after: w2.ok, delay: 5ms, id: r5, client: fay, get: { key: "cart:alice" }, via: E }
faults:
  - { id: p1, at: 3500ms, for: 4s, partition: { groups: [["replica(cart:alice, 3)"], ["all_except(replica(cart:alice, 3))"]] } }
assert:
  - { id: a1, kind: stale_reads, max: 0, expect: fail }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: converged, within: 5s }
