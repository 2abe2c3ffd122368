# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.1. The request rate rises and falls twice, as it would over two days.
dynamokv: 2
name: mean-and-tail-latency
title: Mean and tail latency
summary: Figure 4
explanation: "Writes wait for the disk, so they are slower than reads, and they queue longer as the load rises. A few slow commits make the tail latency several times the mean."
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
    open: 200/s
    changes:
      - { at: 0s, to: 500/s, over: 7.5s }
      - { at: 7.5s, to: 200/s, over: 7.5s }
      - { at: 15s, to: 500/s, over: 7.5s }
      - { at: 22.5s, to: 200/s, over: 7.5s }
  keys: { count: 1000, placement: per_seed }
repeat: 10
charts: [put_p999_ms, put_mean_ms, get_p999_ms, get_mean_ms, operations_a_second]
