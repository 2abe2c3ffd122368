dynamokv: 1
name: strict-reads-survive-membership-changes
summary: A strict read returns every acknowledged write while members join and leave.
until: 5s
settle: 3s
cluster:
  profile: production
  ring: { tokens: 8 }
  disk: { latency: 2ms }
  quorum: { sloppy: false }
  gossip: { every: 200ms }
network: { latency: { dist: exponential, mean: 3ms } }
workload:
  clients: 3
  rate: { open: 12/s }
  keys: { names: [x, y] }
  mix: { get: 0.45, put: 0.45, delete: 0.1 }
# The known limitations need R or W unreachable nodes, so only one node may fail.
hunt: { faults: [membership, crash], max_concurrent: 4, max_per_kind: { crash: 1 } }
assert:
  - { id: fresh, kind: stale_reads }
