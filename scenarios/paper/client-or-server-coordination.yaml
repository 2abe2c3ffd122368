# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.4. With ten nodes, a random node usually has to forward the request to a replica.
dynamokv: 2
name: client-or-server-coordination
title: Client or server coordination
summary: Table 2
explanation: "A random node usually has to forward the request to one of the key's replicas. A client that knows the ring skips this extra hop, which lowers both the mean and the tail latency."
theme: experiments
until: 30s
settle: 1s
cluster:
  profile: plain
  nodes: 10
network:
  latency: { dist: lognormal, median: 1ms, sigma: 0.5 }
  client: { dist: lognormal, median: 1ms, sigma: 0.5 }
workload:
  clients: auto
  rate: { open: 220/s }
  keys: { count: 1000, placement: per_seed }
repeat: 10
sweep: { workload.coordination: [server_driven, client_driven] }
charts: [get_mean_ms, get_p999_ms, put_mean_ms, put_p999_ms]
