dynamokv: 1
name: writes-survive-clock-jumps
summary: Clock jumps lose no acknowledged write.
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
  mix: { get: 0.45, put: 0.45, delete: 0.1 }
hunt: { faults: [clock, crash, partition] }
assert:
  - { id: kept, kind: no_lost_acked_writes }
