# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: lost-and-doubled-messages
title: Dropped and duplicated messages
summary: "The network drops 2% of messages and duplicates 5%. A duplicate acknowledgement counts only once toward a quorum, so no acknowledged write is lost and no read is stale."
theme: networks
until: 8s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
  hints: off
  anti_entropy: { every: 1s }
  timeout: 300ms
network:
  latency: { dist: exponential, mean: 2ms }
  loss: 2%
  duplicate: 5%
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 20 }
  retry: { max: 3, timeout: 400ms }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: stale_reads, max: 0 }
  - { id: a3, kind: no_false_siblings }
  - { id: a4, kind: availability, min: 95% }
