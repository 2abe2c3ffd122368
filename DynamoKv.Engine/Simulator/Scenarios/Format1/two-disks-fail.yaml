# The text that a link or a lesson gets with the bare name. Do not edit it.
# C and D return with empty disks.
dynamokv: 1
name: two-disks-fail
title: Two disks fail
summary: Compare N = 2, 3 and 5
explanation: "With N = 2, some keys have both replicas on C and D, so their data is lost. A larger N keeps a copy elsewhere, but requests still fail for any key that has fewer than two replicas left."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: production
  nodes: 6
  quorum: { n: 3, r: 2, w: 2, sloppy: false }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 200, placement: per_seed }
faults:
  - { id: disks, at: 10s, for: 10s, crash: { node: [C, D], lose: disk } }
repeat: 10
sweep: { cluster.quorum.n: [2, 3, 5] }
charts: [operations_done, stale_reads]
