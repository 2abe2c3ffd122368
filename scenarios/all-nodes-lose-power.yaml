# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: all-nodes-lose-power
summary: "All nodes lose power at the same time. Every acknowledged write was already committed to disk on W replicas, so it is still there after the nodes restart."
theme: disks
until: 8s
cluster:
  anti_entropy: { every: 1s }
  disk: { latency: { dist: exponential, mean: 2ms } }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 80/s }
  keys: { count: 20 }
  retry: { max: 3, timeout: 600ms }
faults:
  - { id: power, at: 3s, for: 1s, crash: { node: all, lose: unsynced } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: durable }
  - { id: a3, kind: converged, within: 8s }
  - { id: a4, kind: availability, min: 99.9%, window: [3s, 4s], expect: fail }
