# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: a-node-joins-under-load
summary: "A node joins the cluster and takes over its ranges while clients read and write. No acknowledged write is lost, and no read is stale."
theme: membership
until: 12s
cluster:
  ring: { tokens: 16 }
  transfers: { batch_keys: 10, keys_per_second: 200 }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 80/s }
  keys: { count: 50 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: join, at: 3s, join: { node: F, tokens: 16 } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: stale_reads, max: 0 }
  - { id: a3, kind: converged, within: 10s }
  - { id: a4, kind: availability, min: 99% }
