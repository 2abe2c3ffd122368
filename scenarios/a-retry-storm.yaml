# yaml-language-server: $schema=../docs/scenario.schema.json
# The nodes can serve nearly three times the normal load. For three seconds, each request takes four times as long. The nodes then return to normal speed, but the retries continue.
# These clients retry every timeout. The .NET client has a retry budget, and does not repeat a write that timed out.
dynamokv: 2
name: a-retry-storm
summary: "A brief slowdown triggers a retry storm. Client retries keep the cluster overloaded long after the nodes return to normal speed, which is known as a metastable failure."
theme: famous
until: 22s
settle: 3s
cluster:
  service: { time: 4ms }
  timeout: 500ms
network:
  latency: 500us
workload:
  clients: 1000
  rate: { open: 130/s }
  keys: { count: 200 }
  mix: { get: 0.8, put: 0.2 }
  retry: { policy: timeouts, max: 5, timeout: 300ms }
faults:
  - { id: slow, at: 5s, for: 3s, slow: { node: all, by: 12ms } }
assert:
  - { id: a1, kind: availability, min: 100%, window: [0s, 5s] }
  - { id: a2, kind: recovered, after: slow, within: 6s, p: 99, max: 300ms, expect: fail }
  - { id: a3, kind: no_worse, window: [15s, 22s], than: [0s, 5s], by: 50%, expect: fail }
  - { id: a4, kind: no_lost_acked_writes }
