# The links that still work form the chain A - D - B - E - C.
dynamokv_challenge: 1
id: repair-relay
number: 40
title: "Repair with reads alone"
level: medium
summary: "Make five replicas converge across a broken network, without writing."
lesson: how-stale
views: [ring, versions]
text: |
  All five nodes store `{cart:you}`. Most links are broken, and the rest form a chain: {A} – {D} – {B} – {E} – {C}. Each node can reach only its neighbors in the chain.

  The two ends hold concurrent versions: node {A} has `eggs`, and node {C} has `tea`. Get both versions onto every replica, using only gets. The node that receives a get coordinates it.
hints:
  - "A coordinator merges the responses to a read, and sends the result to each replica whose response lacked a version."
  - "One read can carry a version two links along the chain: from one neighbor of the coordinator to the other."
  - "Read through {D} first. Then find the read that brings both versions together, and carry them back."
explanation: |
  Read repair reaches only the replicas that respond to the coordinator, but a repaired replica passes on what it has learned. Merging versions is commutative, associative and idempotent, so replicas converge whichever path the versions take. The two ends never had to communicate directly.
scenario:
  dynamokv: 2
  name: repair-relay
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { n: 5, r: 2, w: 1, sloppy: false }
    coordinator: entry_node
    hints: off
    anti_entropy: off
    gossip: off
    suspicion: 500ms
  network: { latency: 50ms }
break_it:
  keys: ["cart:you"]
  setup:
    - { id: ends, partition: { groups: [[A], [C], [B, D, E]] } }
    - { put: { key: "cart:you", value: eggs, via: A, as: ann } }
    - { put: { key: "cart:you", value: tea, via: C, as: bob } }
    - { id: first, partition: { groups: [[A], [B, C, E]] } }
    - { id: second, partition: { groups: [[D], [C, E]] } }
    - { id: third, partition: { groups: [[B], [C]] } }
    - { heal: { fault: ends } }
  allow: [get]
  max_moves: 5
  pace: 2s
  goals:
    - text: "All five replicas of `{cart:you}` are identical."
      check: { see: replicas_agree, key: "cart:you" }
  solution:
    - { get: { key: "cart:you", via: D } }
    - { get: { key: "cart:you", via: E } }
    - { get: { key: "cart:you", via: D } }
