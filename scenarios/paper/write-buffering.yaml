# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.1. The request rate rises and falls once, as it would over a day.
dynamokv: 2
name: write-buffering
title: Buffered writes
summary: Figure 5
explanation: "Most replicas acknowledge a buffered write from memory, so the mean latency falls. One replica still writes to disk, and other writes on that node wait for its commit, so the tail improves less."
theme: experiments
until: 30s
settle: 1s
cluster:
  profile: plain
  nodes: 5
  disk: { latency: { dist: lognormal, median: 2ms, sigma: 1 } }
network: { latency: { dist: lognormal, median: 1ms, sigma: 0.5 } }
workload:
  clients: auto
  rate:
    open: 110/s
    changes:
      - { at: 0s, to: 250/s, over: 15s }
      - { at: 15s, to: 110/s, over: 15s }
  keys: { count: 10000, placement: per_seed }
  mix: { put: 1 }
repeat: 10
sweep: { cluster.buffered_writes: [off, on] }
charts: [put_p999_ms, put_mean_ms, operations_a_second]
