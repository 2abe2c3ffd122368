dynamokv: 1
name: deleted-values-stay-deleted
summary: Reaping tombstones brings no deleted value back.
until: 14s
settle: 6s
cluster:
  profile: production
  ring: { tokens: 8 }
  disk: { latency: 2ms }
  # As on real nodes, the grace period is longer than any delay of a message.
  reaping: { grace: 7s, every: 500ms, settle: 500ms }
  hints: { replay_every: 2s }
  anti_entropy: { every: 2s }
network: { latency: { dist: exponential, mean: 3ms } }
workload:
  clients: 3
  rate: { open: 12/s }
  keys: { names: [x, y] }
  mix: { get: 0.3, put: 0.3, delete: 0.4 }
  stop: 3s
hunt: { faults: [crash, pause, partition, link] }
assert:
  - { id: gone, kind: no_resurrection }
