# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: a-node-leaves-under-load
summary: "A node is decommissioned while clients read and write. It transfers its ranges to other nodes before it leaves, so no acknowledged write is lost."
theme: membership
until: 12s
cluster:
  ring: { tokens: 16 }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 80/s }
  keys: { count: 50 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: leave, at: 3s, leave: { node: E } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: stale_reads, max: 0 }
  - { id: a3, kind: converged, within: 15s }
  - { id: a4, kind: availability, min: 99% }
