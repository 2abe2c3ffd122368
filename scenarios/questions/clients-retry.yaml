# yaml-language-server: $schema=../../docs/scenario.schema.json
# These clients retry every timeout, and a budget of 100% sets no limit. The .NET client always has a budget.
dynamokv: 2
name: clients-retry
title: Clients retry
summary: Compare retries with and without a budget
explanation: "The slowdown causes timeouts, and the retries add enough load to keep the nodes overloaded after it ends. A retry budget limits that extra load, so the cluster recovers."
theme: experiments
until: 30s
settle: 60s
cluster:
  profile: production
  nodes: 5
  timeout: 500ms
  service: { time: 5ms, background: 5ms }
network: { latency: 1ms }
workload:
  clients: auto
  rate: { open: 130/s }
  keys: { count: 200, placement: per_seed }
  mix: { get: 0.8, put: 0.2 }
  retry: { policy: timeouts, max: 3, timeout: 300ms }
faults:
  - { id: slow, at: 10s, for: 3s, slow: { node: all, times: 3 } }
repeat: 10
sweep: { workload.retry.budget: [100%, 10%] }
charts: [operations_done, by_node_time_busy]
