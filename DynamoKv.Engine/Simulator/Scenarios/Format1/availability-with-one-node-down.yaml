# The text that a link or a lesson gets with the bare name. Do not edit it.
dynamokv: 1
name: availability-with-one-node-down
summary: "With N = 3 and R = W = 2, the cluster stays available while one node is down. Clients retry on another node after 300 ms, and at least 99% of operations succeed."
theme: quorums
until: 8s
cluster:
  quorum: { n: 3, r: 2, w: 2 }
network:
  latency: { dist: exponential, mean: 2ms }
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 20 }
  retry: { max: 3, timeout: 300ms }
faults:
  - { id: down, at: 2s, for: 4s, crash: { node: A } }
assert:
  - { id: a1, kind: availability, min: 99% }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: stale_reads, max: 0 }
