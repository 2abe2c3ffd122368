# yaml-language-server: $schema=../docs/scenario.schema.json
# Nodes pause briefly and often. They gossip once per second, so a timeout shorter than one second would cause every node to be suspected.
dynamokv: 2
name: phi-against-timeout
title: Phi accrual versus a fixed timeout
summary: "This sweep compares the phi accrual failure detector with a fixed timeout while nodes pause at random. With either detector, the replicas converge and no acknowledged write is lost."
theme: nodes
until: 10s
cluster:
  hints: { fallback_after: 100ms, replay_every: 1s }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 50/s }
  keys: { count: 20 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: hiccup, every: { dist: exponential, mean: 1s }, between: [1s, 8s], for: 300ms, pause: { node: "random(1)" } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: converged, within: 8s }
  - { id: a3, kind: availability, min: 97% }
sweep:
  cluster.failure_detector: [{ kind: phi, threshold: 8 }, { kind: timeout, after: 3s }]
