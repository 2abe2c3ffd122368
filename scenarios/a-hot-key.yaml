# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: a-hot-key
summary: "In a Zipf-distributed workload, one hot key receives about a third of all operations. Concurrent writes to that key create siblings, but no acknowledged write is lost."
theme: versions
until: 6s
network:
  latency: { dist: exponential, mean: 3ms }
workload:
  clients: 8
  rate: { open: 150/s }
  keys: { count: 100, pick: { dist: zipf, s: 1.3 } }
assert:
  - { id: a1, kind: siblings, max: 1, expect: fail }
  - { id: a2, kind: siblings, max: 24 }
  - { id: a3, kind: no_lost_acked_writes }
  - { id: a4, kind: no_false_siblings }
  - { id: a5, kind: latency, op: get, p: 99, max: 60ms }
  - { id: a6, kind: converged, within: 5s }
