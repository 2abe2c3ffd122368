# yaml-language-server: $schema=../docs/scenario.schema.json
# The slowdown is the same as in a-retry-storm, but clients retry at most one operation in ten and back off before each retry.
dynamokv: 2
name: a-retry-storm-is-held-back
title: A retry budget prevents a retry storm
summary: "A retry budget and backoff prevent a retry storm. After a brief slowdown overloads the nodes, the cluster recovers within seconds."
theme: load
until: 22s
settle: 3s
cluster:
  service: { time: 4ms }
  timeout: 500ms
network:
  latency: 500us
workload:
  clients: 1000
  rate: { open: 130/s }
  keys: { count: 200 }
  mix: { get: 0.8, put: 0.2 }
  retry: { policy: timeouts, max: 5, timeout: 300ms, backoff: 200ms, jitter: 100%, budget: 10% }
faults:
  - { id: slow, at: 5s, for: 3s, slow: { node: all, by: 12ms } }
assert:
  - { id: a1, kind: availability, min: 100%, window: [0s, 5s] }
  - { id: a2, kind: recovered, after: slow, within: 6s, p: 99, max: 300ms }
  - { id: a3, kind: no_worse, window: [15s, 22s], than: [0s, 5s], by: 1% }
  - { id: a4, kind: no_lost_acked_writes }
