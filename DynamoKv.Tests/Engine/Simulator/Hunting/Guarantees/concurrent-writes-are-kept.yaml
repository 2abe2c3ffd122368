dynamokv: 1
name: concurrent-writes-are-kept
summary: Concurrent writes are kept as siblings until a client merges them.
until: 5s
settle: 3s
cluster:
  profile: production
  ring: { tokens: 8 }
  disk: { latency: 2ms }
network: { latency: { dist: exponential, mean: 3ms } }
workload:
  clients: 3
  rate: { open: 12/s }
  keys: { names: [x, y] }
  put: { modify: add_to_set }
hunt: { faults: [crash, pause, partition, link, slow] }
assert:
  - { id: complete, kind: set_complete }
