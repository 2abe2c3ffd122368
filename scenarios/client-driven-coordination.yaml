# yaml-language-server: $schema=../docs/scenario.schema.json
dynamokv: 2
name: client-driven-coordination
title: Client-driven coordination
summary: "With client-driven coordination (Dynamo paper, section 6.4), clients send each request directly to the key's first primary replica. This saves a network hop and lowers latency."
theme: membership
until: 5s
cluster:
  profile: plain
network:
  latency: 5ms
  client: 5ms
workload:
  clients: 4
  rate: { open: 60/s }
  keys: { count: 30 }
  coordination: client_driven
assert:
  - { id: a1, kind: latency, op: get, p: 50, max: 22ms }
  - { id: a2, kind: no_lost_acked_writes }
