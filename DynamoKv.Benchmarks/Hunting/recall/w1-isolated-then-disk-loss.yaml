# With W = 1, an isolated node acknowledges writes and then loses its disk.
dynamokv: 2
name: w1-isolated-then-disk-loss
until: 6s
settle: 2s
cluster: { disk: { latency: 2ms }, quorum: {w: 1} }
network: { latency: { dist: exponential, mean: 3ms } }
workload: { clients: 3, rate: { open: 12/s }, keys: { names: [x, y] }, mix: { get: 0.4, put: 0.45, delete: 0.15 } }
hunt: { faults: [disk_loss, partition], max_faults: 2 }
assert:
  - { id: kept, kind: no_lost_acked_writes }
faults:
  - { id: alone, at: 1s, for: 3s, partition: { shape: isolate, node: B } }
  - { id: wipe, at: 3500ms, for: 1s, crash: { node: B, lose: disk } }
