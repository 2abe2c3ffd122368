dynamokv: 2
name: stale-reads-by-quorum
summary: "Measures how often a read misses an acknowledged write while one node is paused."
until: 20s
cluster: { quorum: { n: 3, r: 1, w: 1 } }
network: { latency: { dist: exponential, mean: 5ms } }
workload: { clients: 4, rate: { open: 100/s }, keys: { count: 40 } }
faults: [ { id: away, at: 5s, for: 5s, pause: { node: A } } ]
assert: [ { id: kept, kind: no_lost_acked_writes } ]
repeat: 200
sweep: { cluster.quorum.r: [1, 2], cluster.quorum.w: [1, 2] }
