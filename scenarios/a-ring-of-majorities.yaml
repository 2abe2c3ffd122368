# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: a-ring-of-majorities
title: A partition with overlapping majorities
summary: "In this network partition, each node can reach a different majority of the cluster. The nodes disagree about which members are up, but no acknowledged write is lost."
theme: networks
until: 10s
cluster:
  hints: { fallback_after: 100ms, replay_every: 1s }
  anti_entropy: { every: 1s }
  timeout: 500ms
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 50/s }
  keys: { count: 15 }
  mix: { get: 0.5, put: 0.45, delete: 0.05 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: p1, at: 2s, for: 4s, partition: { shape: majorities_ring } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: no_resurrection }
  - { id: a3, kind: no_false_siblings }
  - { id: a4, kind: converged, within: 10s }
  - { id: a5, kind: merkle_equal }
  - { id: a6, kind: durable }
