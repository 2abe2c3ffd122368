# The text that a link or a lesson gets with the bare name. Do not edit it.
# Anti-entropy is off, so only hints bring C up to date.
# Real nodes have no option for the handoff window, so this question uses the paper's protocol.
dynamokv: 1
name: a-node-returns
title: A node returns after an outage
summary: Compare handoff with and without a limit
explanation: "When C returns, its hints compete with requests for its capacity, so writes queue behind them. Sending one hint at a time protects the writes, but C takes longer to catch up."
theme: experiments
until: 30s
settle: 30s
cluster:
  profile: plain
  nodes: 5
  hints: { replay_every: 500ms, window: 32 }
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
sweep: { cluster.hints.window: [1000, 1] }
charts: [put_p99_ms, pending_hints]
