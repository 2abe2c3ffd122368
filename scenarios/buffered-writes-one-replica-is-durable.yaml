# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: buffered-writes-one-replica-is-durable
title: Buffered writes with one durable replica
summary: "With buffered writes (Dynamo paper, section 6.1), one of the N replicas still writes to disk immediately, so a single node crash loses no acknowledged write."
theme: disks
until: 8s
cluster:
  profile: plain
  buffered_writes: { flush_every: 1s }
  anti_entropy: { every: 500ms }
network:
  latency: { dist: exponential, mean: 2ms }
  order: fifo
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 20 }
  retry: { policy: timeouts, max: 2, timeout: 600ms }
faults:
  - { id: crash, at: 3s, for: 1s, crash: { node: B, lose: unsynced } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: converged, within: 12s }
