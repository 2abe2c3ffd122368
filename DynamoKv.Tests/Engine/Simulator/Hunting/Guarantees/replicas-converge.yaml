dynamokv: 1
name: replicas-converge
summary: Replicas converge once writes stop and nodes can communicate.
until: 4s
settle: 20s
cluster:
  profile: production
  ring: { tokens: 8 }
  disk: { latency: 2ms }
  hints: { replay_every: 1s }
  anti_entropy: { every: 1s }
network: { latency: { dist: exponential, mean: 3ms } }
workload:
  clients: 3
  rate: { open: 12/s }
  keys: { names: [x, y] }
  mix: { get: 0.45, put: 0.45, delete: 0.1 }
hunt: { faults: [crash, pause, partition, link, disk_loss], max_per_kind: { disk_loss: 1 } }
assert:
  - { id: equal, kind: converged, within: 20s }
  - { id: trees, kind: merkle_equal }
