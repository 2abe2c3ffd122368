# yaml-language-server: $schema=../docs/scenario.schema.json
# A node needs 5 ms per request, and each get or put takes about 3.4 requests, so five nodes can serve about 290 operations per second. Between 5 s and 15 s, the load rises from 50 to 450 operations per second.
dynamokv: 2
name: a-load-that-grows-too-large
title: Rising load saturates the cluster
summary: "As the load rises steadily, latency stays low until the nodes are saturated. Beyond that point, requests queue up and latency climbs sharply."
theme: load
until: 25s
settle: 5s
cluster:
  service: { time: 5ms, queue: 5000 }
  timeout: 10s
  hints: { fallback_after: 10s }
network:
  latency: 500us
workload:
  clients: 3000
  rate: { open: 50/s, changes: [ { at: 5s, to: 450/s, over: 10s }, { at: 15s, to: 50/s } ] }
  keys: { count: 500 }
  mix: { get: 0.8, put: 0.2 }
assert:
  - { id: a1, kind: latency, p: 95, max: 100ms, window: [5s, 8s] }
  - { id: a2, kind: latency, p: 50, max: 300ms, window: [13s, 15s], expect: fail }
  - { id: a3, kind: availability, min: 100% }
  - { id: a4, kind: no_worse, figure: latency, p: 95, window: [20s, 25s], than: [0s, 5s], by: 100% }
