# yaml-language-server: $schema=../docs/scenario.schema.json
# Five clients add elements to one set. Each client reads the set, merges any siblings, adds an element and writes the set back.
dynamokv: 2
name: dotted-versions-with-merge-lose-nothing
title: Merging siblings loses no writes
summary: "Five clients concurrently add elements to one set. With dotted versions and client-side merging of siblings, no acknowledged addition is lost."
theme: versions
until: 1500ms
cluster:
  versions: { mode: dotted }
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
  - { id: a1, kind: set_complete }
  - { id: a9, kind: converged, within: 10s }
