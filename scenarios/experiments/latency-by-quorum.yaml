# yaml-language-server: $schema=../../docs/scenario.schema.json
# Read and write requests have long-tailed delays, like those of a disk. The coordinator waits for the fastest R or W of the three replicas.
dynamokv: 2
name: latency-by-quorum
title: Latency by quorum
summary: "Measures client latency for every combination of R and W with N = 3. A larger quorum must wait for slower replicas, which increases tail latency."
explanation: "A coordinator waits for the fastest R or W replicas. A larger quorum must wait for slower ones, so R raises the read latency, and W raises the write latency."
until: 20s
settle: 1s
cluster:
  quorum: { n: 3, r: 1, w: 1 }
  read_repair: off
  anti_entropy: off
network:
  legs:
    write: { dist: pareto, scale: 1ms, shape: 1.8, cap: 200ms }
    ack: { dist: exponential, mean: 1ms }
    read: { dist: pareto, scale: 1ms, shape: 2.5, cap: 200ms }
    reply: { dist: exponential, mean: 1ms }
workload:
  clients: 8
  rate: { open: 150/s }
  keys: { count: 100 }
  mix: { get: 0.6, put: 0.4 }
assert:
  - { id: a1, kind: availability, min: 99.9% }
  - { id: a2, kind: latency, op: get, p: 50, max: 50ms }
repeat: 5
sweep:
  cluster.quorum.r: [1, 2, 3]
  cluster.quorum.w: [1, 2, 3]
charts: [get_p99_ms, put_p99_ms]
