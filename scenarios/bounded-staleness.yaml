# yaml-language-server: $schema=../docs/scenario.schema.json
# These settings match the assumptions of the PBS model: the coordinator is not a replica, there are no faults, and read repair, hinted handoff and anti-entropy are off.
dynamokv: 2
name: bounded-staleness
summary: "With R = W = 1, the measured fraction of fresh reads matches the fraction that the probabilistically bounded staleness (PBS) model predicts from the message delays."
theme: quorums
until: 25s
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
  - { id: a1, kind: pbs_matches, tolerance: 0.02, when: no_fault_active }
  - { id: a2, kind: fresh_probability, at: 0ms, min: 0.999, confidence: 95%, expect: fail }
  - { id: a3, kind: fresh_probability, at: 60ms, min: 0.98, confidence: 95% }
