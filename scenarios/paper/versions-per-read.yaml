# yaml-language-server: $schema=../../docs/scenario.schema.json
# Dynamo paper, section 6.3. Every write is a read-modify-write. With fewer keys, more writes to a key overlap.
dynamokv: 2
name: versions-per-read
title: Versions per read
summary: Section 6.3
explanation: "Siblings arise when clients write the same key concurrently, which is common only if there are few keys. They occur with or without the crash."
theme: experiments
until: 30s
settle: 1s
cluster:
  profile: plain
  nodes: 5
  versions: { mode: vector_clock }
network: { latency: { dist: exponential, mean: 5ms } }
workload:
  clients: auto
  rate: { open: 100/s }
  keys: { count: 1000, placement: per_seed }
  put: { modify: replace }
faults:
  - { id: crash, at: 10s, for: 10s, crash: { node: C } }
repeat: 10
sweep: { workload.keys.count: [1000, 5] }
charts: [reads_with_one_version]
