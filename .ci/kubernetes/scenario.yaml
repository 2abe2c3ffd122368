# A sweep that is small enough for an emulated CPU.
dynamokv: 2
name: small-sweep
until: 4s
settle: 1s
cluster: { quorum: { n: 3, r: 1, w: 1 } }
network: { latency: { dist: exponential, mean: 5ms } }
workload: { clients: 2, rate: { open: 20/s }, keys: { count: 5 } }
faults: [ { id: away, at: 1s, for: 1s, pause: { node: A } } ]
assert: [ { id: kept, kind: no_lost_acked_writes } ]
repeat: 10
sweep: { cluster.quorum.r: [1, 2] }
