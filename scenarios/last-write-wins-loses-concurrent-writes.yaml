# yaml-language-server: $schema=../docs/scenario.schema.json
# Five clients add elements to one set. Each client reads the set, merges any siblings, adds an element and writes the set back.
dynamokv: 2
name: last-write-wins-loses-concurrent-writes
title: Last-write-wins loses concurrent writes
summary: "Five clients concurrently add elements to one set. Last-write-wins loses most of the acknowledged additions, even without faults. In a published test, Riak lost 71% of them."
theme: famous
until: 1500ms
cluster:
  versions: { mode: last_write_wins }
network:
  legs:
    write: { dist: exponential, mean: 10ms }
    ack: { dist: exponential, mean: 1ms }
    read: { dist: exponential, mean: 1ms }
    reply: { dist: exponential, mean: 1ms }
workload:
  clients: 5
  rate: { closed: true }
  keys: { names: [friends] }
  mix: { put: 1 }
  put: { modify: add_to_set }
assert:
  - { id: a1, kind: set_complete, expect: fail }
  - { id: a2, kind: set_complete, max_lost: 40%, expect: fail }
  - { id: a9, kind: converged, within: 10s }
