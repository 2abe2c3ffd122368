# yaml-language-server: $schema=../docs/scenario.schema.json
# Monotonic writes need more than overlapping quorums. If a client writes twice with the context from one read, the second write does not descend from the first, so the two become siblings.
dynamokv: 2
name: session-guarantees-kept
title: Session guarantees with strict quorums
summary: "Strict quorums with R + W > N and synchronous read repair guarantee read-your-writes and monotonic reads, but not monotonic writes, because two writes based on one read become siblings."
theme: quorums
until: 6s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  coordinator: any_replica
  hints: off
  read_repair: sync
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
assert:
  - { id: a1, kind: session, guarantee: read_your_writes }
  - { id: a2, kind: session, guarantee: monotonic_reads }
  - { id: a3, kind: session, guarantee: writes_follow_reads }
  - { id: a4, kind: session, guarantee: monotonic_writes, expect: fail }
