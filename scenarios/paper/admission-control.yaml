# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.5. The background work is the handoff to C after its outage. The controller has the paper's example settings, 50 ms and 60 s.
dynamokv: 2
name: admission-control
title: Admission control
summary: Section 6.5
explanation: "When C returns, its hints compete with requests for its capacity. Admission control limits the handoff, so writes stay fast, but the hints take longer to deliver."
theme: experiments
until: 30s
settle: 1s
cluster:
  profile: plain
  nodes: 5
  hints: { replay_every: 5s }
  anti_entropy: off
  service: { time: 2ms, background: 2ms }
network: { latency: 10ms }
workload:
  clients: auto
  rate: { open: 150/s }
  keys: { count: 100000, placement: per_seed }
  mix: { put: 1 }
faults:
  - { id: outage, at: 5s, for: 10s, crash: { node: C } }
repeat: 10
sweep: { cluster.admission: [off, on] }
charts: [put_p99_ms, pending_hints, put_mean_ms]
