# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.2. As in the paper, the lowest request rate is one eighth of the highest.
dynamokv: 2
name: nodes-out-of-balance
title: Nodes out of balance
summary: Figure 6
explanation: "A quiet second has few requests, so chance alone makes the load uneven. At high load, this noise averages out, and fewer nodes are out of balance."
theme: experiments
until: 30s
settle: 1s
cluster:
  profile: plain
  nodes: 10
network: { latency: 1ms }
workload:
  clients: auto
  rate:
    open: 50/s
    changes:
      - { at: 0s, to: 400/s, over: 15s }
      - { at: 15s, to: 50/s, over: 15s }
  keys: { count: 10000, pick: { dist: zipf, s: 0.7 }, placement: per_seed }
repeat: 10
charts: [nodes_out_of_balance, operations_a_second]
