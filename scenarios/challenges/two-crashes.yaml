# The replicas of cart:you are C, B and A.
dynamokv_challenge: 1
id: two-crashes
number: 2
title: "An outage with most nodes running"
level: easy
summary: "Make a write fail while three of the five nodes are healthy."
lesson: n-r-w
views: [ring]
text: |
  This cluster has five nodes and uses strict quorums. N is 3, and W is 2. Its operator claims that it accepts every write as long as most nodes are running.

  Prove the operator wrong. Crash at most two nodes, and then make a put to `{cart:you}` fail.
hints:
  - "Only three of the five nodes store `{cart:you}`. Find them on the ring."
  - "A write needs two of the replicas {C}, {B} and {A}. Select two of them, crash them, and put any value."
explanation: |
  A strict quorum counts the replicas of one key, not the nodes of the cluster. Writes to a key tolerate only N − W failed replicas, however large the cluster is. Keys with other preference lists stay writable, so the outage is partial.
scenario:
  dynamokv: 2
  name: two-crashes
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { sloppy: false }
    hints: off
    anti_entropy: off
    gossip: { every: 1s, fanout: 4 }
    failure_detector: { kind: timeout, after: 2500ms }
  network: { latency: 50ms }
break_it:
  keys: ["cart:you"]
  setup:
    - { put: { key: "cart:you", value: milk } }
  allow: [get, put, crash]
  max_moves: 8
  pace: 4s
  goals:
    - text: "A put to `{cart:you}` is not acknowledged."
      check: { see: any, of: [ { see: answered, op: put, outcome: failed }, { see: answered, op: put, outcome: unknown } ] }
    - text: "At least three nodes are running."
      check: { see: not, that: { see: event, that: { event: node.crashed, nth: 3 } } }
  solution:
    - { crash: { node: A } }
    - { crash: { node: B } }
    - { put: { key: "cart:you", value: eggs } }
