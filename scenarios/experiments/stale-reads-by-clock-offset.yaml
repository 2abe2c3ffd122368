# yaml-language-server: $schema=../../docs/scenario.schema.json
# Under last-write-wins, the coordinator's clock timestamps each write. A write from the node with the fast clock keeps winning until the other clocks pass its timestamp.
dynamokv: 2
name: stale-reads-by-clock-offset
title: Stale reads by clock offset
summary: "Measures stale reads under last-write-wins when one node's clock is fast. The larger the clock offset, the longer that node's writes win over later writes."
explanation: "A's fast clock stamps its writes with a time in the future, so they win over later writes until the other clocks catch up. The larger the offset, the more reads are stale."
until: 14s
cluster:
  versions: { mode: last_write_wins }
  coordinator: entry_node
network:
  latency: 1ms
workload:
  clients: 6
  rate: { open: 60/s }
  keys: { count: 10 }
  mix: { get: 0.5, put: 0.5 }
faults:
  - { id: ahead, at: 2s, for: 8s, clock: { node: A, offset: 0ms } }
assert:
  - { id: a1, kind: availability, min: 100% }
  - { id: a2, kind: converged, within: 10s }
repeat: 5
sweep:
  faults.ahead.clock.offset: [0ms, 100ms, 1s, 4s]
charts: [stale_reads]
