# The replicas of cart:you are C, B and A, and its fallback nodes are D and E.
dynamokv_challenge: 1
id: deleted-item-returns
number: 60
title: "Bring a deleted item back"
level: medium
summary: "Undo an acknowledged delete permanently, without writing the item again."
lesson: always-writeable
views: [ring]
text: |
  The key `{cart:you}` holds `milk`. A delete writes a *tombstone*, which replicates like any other version. In this cluster, hints expire after 20 seconds.

  Get a delete acknowledged, and then bring `milk` back for good. You cannot put a value or crash a node.
hints:
  - "As long as one copy of the tombstone exists, repair will spread it. Every copy must disappear."
  - "A fallback node stores a tombstone only as a hint, and hints expire."
  - "Partition {D} and {E} from the replicas, delete through {D}, and wait for the hints to expire."
explanation: |
  Only fallback nodes acknowledged the delete, so the tombstone existed only as hints. When the hints expired, the cluster lost all record of the delete. Requiring a primary replica (PW = 1) prevents this, at the cost of availability.
scenario:
  dynamokv: 2
  name: deleted-item-returns
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    gossip: { every: 1s, fanout: 4 }
    failure_detector: { kind: timeout, after: 2500ms }
    hints: { fallback_after: 400ms, replay_every: 2s, ttl: 20s }
    timeout: 2s
  network: { latency: 50ms }
  assert:
    - { id: gone, kind: no_resurrection, expect: any }
break_it:
  keys: ["cart:you"]
  setup:
    - { put: { key: "cart:you", value: milk } }
  allow: [get, delete, partition]
  max_moves: 15
  pace: 4s
  wait: 20s
  goals:
    - text: "A delete of `{cart:you}` is acknowledged."
      check: { see: answered, op: delete }
    - text: "No node holds the tombstone anymore, not even as a hint."
      check: { see: verdict, assertion: gone, is: fail }
    - text: "A read after the delete returns `milk`."
      check: { see: in_order, of: [ { see: answered, op: delete }, { see: answered, op: get, value: milk } ] }
  solution:
    - { id: split, partition: { groups: [[D, E], [A, B, C]] } }
    - { delete: { key: "cart:you", via: D } }
    - { wait: 20s }
    - { get: { key: "cart:you", via: C } }
