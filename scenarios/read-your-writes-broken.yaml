# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: read-your-writes-broken
title: Violating read-your-writes
summary: "With R = W = 1, read-your-writes and monotonic reads are both violated. A client can miss its own acknowledged write, and a read can return an older value than an earlier read did."
theme: quorums
until: 6s
cluster:
  quorum: { n: 3, r: 1, w: 1 }
  coordinator: any_replica
  read_repair: off
network:
  legs:
    write: { dist: exponential, mean: 20ms }
    ack: { dist: exponential, mean: 1ms }
    read: { dist: exponential, mean: 1ms }
    reply: { dist: exponential, mean: 1ms }
workload:
  clients: 3
  rate: { closed: true, think: 2ms }
  keys: { count: 20 }
  put: { context: none }
assert:
  - { id: a1, kind: session, guarantee: read_your_writes, expect: fail }
  - { id: a2, kind: session, guarantee: monotonic_reads, expect: fail }
  - { id: a3, kind: no_lost_acked_writes }
  - { id: a4, kind: converged, within: 8s }
