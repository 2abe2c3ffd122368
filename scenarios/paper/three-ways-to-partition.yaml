# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.2. Strategy 1 has 300 tokens, strategy 3 has 300 partitions, and strategy 2 has both.
dynamokv: 2
name: three-ways-to-partition
title: Three ways to partition the ring
summary: Figure 8
explanation: "Under strategies 1 and 2, random tokens give the nodes unequal shares of the ring. Strategy 3 gives every node the same number of equal-sized partitions, so it balances load best."
theme: experiments
until: 10s
settle: 1s
cluster:
  profile: plain
  nodes: 30
  ring: { tokens: 10, partitions: 300 }
  anti_entropy: off
network: { latency: 1ms }
workload:
  clients: auto
  rate: { open: 300/s }
  keys: { count: 100000, placement: per_seed }
repeat: 10
sweep: { cluster.ring.strategy: [1, 2, 3] }
charts: [load_balance]
