# yaml-language-server: $schema=../../docs/scenario.schema.json
# Read repair and anti-entropy are off, so the node can receive the writes that it missed only through hinted handoff. Clients stop writing before the node comes back.
dynamokv: 2
name: handoff-drain
title: Time to deliver hints
summary: "Measures how many hints accumulate for a down node and how quickly they are delivered after it recovers, for different key counts and network latencies."
explanation: "A fallback node keeps one hint for each key, so more keys leave more hints for C. Only a limited number are in flight at once, so a large backlog takes longer to deliver on a slower network."
until: 16s
cluster:
  hints: { fallback_after: 50ms, replay_every: 500ms }
  read_repair: off
  anti_entropy: off
network:
  latency: 2ms
workload:
  clients: 4
  stop: 7900ms
  rate: { open: 200/s }
  keys: { count: 80 }
  mix: { get: 0.3, put: 0.7 }
  retry: { policy: timeouts, max: 2, timeout: 900ms }
faults:
  - { id: down, at: 2s, for: 6s, crash: { node: C } }
assert:
  - { id: a1, kind: no_lost_acked_writes }
  - { id: a2, kind: hints_drained, by: 20s }
  - { id: a3, kind: converged, within: 10s }
repeat: 5
sweep:
  network.latency: [2ms, 10ms]
  workload.keys.count: [20, 200, 2000]
charts: [hints_gone_after_ms, hints_kept]
