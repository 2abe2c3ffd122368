# The text that a link or a lesson gets with the bare name. Do not edit it.
dynamokv: 1
name: a-full-disk
summary: "A node with a full disk rejects the writes that it coordinates but still serves reads. The other nodes still reach their quorums, and no acknowledged write is lost."
theme: disks
until: 9s
cluster:
  hints: { replay_every: 1s }
  anti_entropy: { every: 1s }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 20 }
  retry: { max: 2, timeout: 800ms }
faults:
  - { id: full, at: 2s, for: 4s, disk: { node: B, full: true } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: availability, op: put, min: 99%, window: [2s, 6s], expect: fail }
  - { id: a5, kind: availability, op: get, min: 99.9% }
  - { id: a3, kind: converged, within: 8s }
  - { id: a4, kind: durable }
