# yaml-language-server: $schema=../docs/scenario.schema.json
# The trigger waits for the joining node to store its first batch, then crashes that node 10 ms later.
dynamokv: 2
name: a-crash-during-a-transfer
summary: "A joining node crashes while ranges are being transferred to it. The transfer continues after the node restarts, and no acknowledged write is lost."
theme: membership
until: 14s
cluster:
  ring: { tokens: 16 }
  transfers: { batch_keys: 5, keys_per_second: 50 }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 60 }
  retry: { max: 2, timeout: 600ms }
faults:
  - { id: join, at: 3s, join: { node: F, tokens: 16 } }
  - { id: crash, on: { event: transfer.batch, node: F, nth: 2 }, delay: 10ms, for: 2s, crash: { node: "event.node" } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: converged, within: 12s }
  - { id: a3, kind: durable }
