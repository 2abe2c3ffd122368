# yaml-language-server: $schema=../docs/scenario.schema.json
# The bit flips after the write has reached every replica. No client reads the key again, so only the background scrubber can detect the corruption.
dynamokv: 2
name: a-damaged-row-is-repaired
title: Anti-entropy repairs a corrupted row
summary: "A bit flip corrupts a row on one replica. The checksum mismatch makes the replica treat the row as missing, and anti-entropy restores it from the other replicas."
theme: disks
until: 6s
cluster:
  read_repair: off
  hints: off
  anti_entropy: { every: 500ms, scrub_every: 1s }
network:
  latency: 2ms
workload:
  script:
    - { at: 1s, id: w1, client: ann, put: { key: "cart:alice", value: milk, w: 3 } }
faults:
  - { id: flip, at: 2s, disk: { node: C, bitflip: { key: "cart:alice" } } }
assert:
  - { id: a1, kind: eventually, state: "C.has('cart:alice')", within: 5s }
  - { id: a2, kind: converged, within: 5s }
  - { id: a3, kind: durable }
  - { id: a4, kind: merkle_equal }
