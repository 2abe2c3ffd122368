# The sweep that the "sweep" benchmark times.
dynamokv: 2
name: crash-by-w
until: 30s
settle: 1s
cluster:
  profile: plain
  nodes: 5
  quorum: { n: 3, r: 1, w: 2, sloppy: false }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: 400
  rate: { open: 200/s }
  keys: { count: 20 }
faults:
  - { id: crash, at: 10s, for: 10s, crash: { node: C } }
repeat: 10
sweep: { cluster.quorum.w: [1, 2, 3] }
assert:
  - { id: ok-before, kind: availability, window: [0s, 10s], expect: any }
  - { id: st-before, kind: stale_reads, window: [0s, 10s], expect: any }
  - { id: la-before, kind: latency, op: put, p: 99, window: [0s, 10s], expect: any }
  - { id: ok-during, kind: availability, window: [10s, 20s], expect: any }
  - { id: st-during, kind: stale_reads, window: [10s, 20s], expect: any }
  - { id: la-during, kind: latency, op: put, p: 99, window: [10s, 20s], expect: any }
  - { id: ok-after, kind: availability, window: [20s, 30s], expect: any }
  - { id: st-after, kind: stale_reads, window: [20s, 30s], expect: any }
  - { id: la-after, kind: latency, op: put, p: 99, window: [20s, 30s], expect: any }
