# yaml-language-server: $schema=../docs/scenario.schema.json
# At 100 requests per second, the nodes are idle most of the time. Every five seconds, the rate jumps to 1,200 per second for half a second, far more than the nodes can serve.
dynamokv: 2
name: a-burst-waits-in-line
title: A burst of requests builds a queue
summary: "A half-second burst of requests overloads the nodes, so requests queue up. Latency stays high until the queues drain, then returns to normal between bursts."
theme: load
until: 14s
settle: 3s
cluster:
  service: { time: 2ms }
network:
  latency: 500us
workload:
  clients: 800
  rate: { open: 100/s, bursts: { every: 5s, for: 500ms, to: 1200/s } }
  keys: { count: 500 }
  mix: { get: 0.8, put: 0.2 }
assert:
  - { id: a1, kind: latency, p: 99, max: 40ms, window: [0s, 5s] }
  - { id: a2, kind: latency, p: 50, max: 40ms, window: [5s, 5500ms], expect: fail }
  - { id: a3, kind: latency, p: 99, max: 40ms, window: [8s, 10s] }
  - { id: a4, kind: availability, min: 100% }
