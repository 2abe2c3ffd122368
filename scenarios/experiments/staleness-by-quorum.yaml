# yaml-language-server: $schema=../../docs/scenario.schema.json
# These settings match the assumptions of the probabilistically bounded staleness model: the coordinator is not a replica, there are no faults, and read repair, hinted handoff and anti-entropy are off.
dynamokv: 2
name: staleness-by-quorum
title: Staleness by quorum
summary: "Measures the stale read rate for every combination of R and W with N = 3. Reads are never stale when R + W > N. Otherwise, the rate matches the probabilistically bounded staleness model."
explanation: "If R + W > N, every read reaches a replica that has the latest acknowledged write. With smaller quorums, a read can finish before that write arrives, most often with R = 1 and W = 1."
until: 20s
settle: 1s
cluster:
  profile: plain
  quorum: { n: 3, r: 1, w: 1, sloppy: false }
  coordinator: entry_node
  hints: off
  read_repair: off
  anti_entropy: off
  reaping: off
network:
  legs:
    write: { dist: exponential, mean: 10ms }
    ack: { dist: exponential, mean: 2ms }
    read: { dist: exponential, mean: 2ms }
    reply: { dist: exponential, mean: 2ms }
workload:
  clients: 8
  rate: { open: 200/s }
  keys: { count: 40 }
  mix: { get: 0.8, put: 0.2 }
  put: { context: none }
assert:
  - { id: a1, kind: pbs_matches, tolerance: 0.03, when: no_fault_active }
repeat: 5
sweep:
  cluster.quorum.r: [1, 2, 3]
  cluster.quorum.w: [1, 2, 3]
charts: [stale_reads]
