# yaml-language-server: $schema=../../docs/scenario.schema.json
# Anti-entropy is off, so only hints bring C up to date. C keeps its disk, so preloaded keys would not be copied.
# Real nodes use a window of up to 1,024 hints, which shrinks under load.
dynamokv: 2
name: a-node-returns
title: A node returns after an outage
summary: Compare three limits on handoff
explanation: "When C returns, its hints compete with requests for its capacity, so writes queue behind them. Fewer hints in flight protect the writes better, but C takes longer to catch up."
theme: experiments
until: 30s
settle: 30s
cluster:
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
sweep: { cluster.hints.window: [1000, 32, 1] }
charts: [put_p99_ms, pending_hints]
