# The replicas of cart:you are C, B and A, and its fallback nodes are D and E.
dynamokv_challenge: 1
id: stale-read
number: 10
title: "A stale read despite R + W > N"
level: easy
summary: "Make a read miss an acknowledged write, although the quorums should overlap."
lesson: always-writeable
views: [ring]
text: |
  N is 3, and R and W are 2, so every read should overlap every write. The key `{cart:you}` holds `milk`.

  Get a new write acknowledged through node {D}. Then make a read through node {C} miss it.
hints:
  - "R + W > N guarantees an overlap only if both quorums are drawn from the same three nodes."
  - "This cluster uses sloppy quorums. Nodes {D} and {E} can accept a write when they cannot reach the replicas."
  - "Partition {D} and {E} from the other nodes. Write on one side, and read on the other."
explanation: |
  A sloppy quorum counts fallback nodes. The write and the read each reached a quorum, but the quorums had no node in common. R + W > N guarantees an overlap only with strict quorums.
scenario:
  dynamokv: 2
  name: stale-read
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    gossip: { every: 1s, fanout: 4 }
    failure_detector: { kind: timeout, after: 2500ms }
    hints: { fallback_after: 400ms, replay_every: 2s }
    timeout: 2s
  network: { latency: 50ms }
  assert:
    - { id: fresh, kind: stale_reads, expect: any }
break_it:
  keys: ["cart:you"]
  setup:
    - { put: { key: "cart:you", value: milk } }
  allow: [get, put, crash, restart, partition]
  max_moves: 12
  pace: 4s
  goals:
    - text: "A new write to `{cart:you}` through node {D} is acknowledged."
      check: { see: answered, op: put, via: D }
    - text: "A later read through node {C} misses that write."
      check:
        see: all
        of:
          - { see: in_order, of: [ { see: answered, op: put, via: D }, { see: answered, op: get, via: C } ] }
          - { see: verdict, assertion: fresh, is: fail, mine: true }
  solution:
    - { id: split, partition: { groups: [[D, E], [A, B, C]] } }
    - { put: { key: "cart:you", value: eggs, via: D } }
    - { get: { key: "cart:you", via: C } }
