# The replicas of cart:you are C, B and A.
dynamokv_challenge: 1
id: failed-write
number: 5
title: "Read a write that failed"
level: easy
summary: "Make a read return a value whose put ended with an error."
lesson: n-r-w
views: [ring]
text: |
  The key `{cart:you}` holds `milk`. Quorums are strict, N is 3, and R and W are 2.

  Put the value `eggs` so that the client gets an error. Then make a get return `eggs` anyway. No put may be acknowledged.
hints:
  - "A put fails if fewer than W replicas acknowledge it. What happens to the replica that did store it?"
  - "Crash {A} and {B}, and immediately put `eggs`, while {C} still believes that they are running. Then restart {A} or {B}, so that a get can reach its quorum."
explanation: |
  A write that misses its quorum is not rolled back. One replica kept the value, so a read could find it, and read repair can spread it to the others. After such an error, the outcome is *indeterminate*: the client must assume that the write may still take effect.
scenario:
  dynamokv: 2
  name: failed-write
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { sloppy: false }
    hints: off
    anti_entropy: off
    gossip: off
    suspicion: 500ms
  network: { latency: 50ms }
break_it:
  keys: ["cart:you"]
  setup:
    - { put: { key: "cart:you", value: milk } }
  allow: [get, put, crash, restart]
  max_moves: 12
  goals:
    - text: "A put ends with an error, and no put is acknowledged."
      check:
        see: all
        of:
          - { see: any, of: [ { see: answered, op: put, outcome: failed }, { see: answered, op: put, outcome: unknown } ] }
          - { see: not, that: { see: answered, op: put } }
    - text: "A get of `{cart:you}` returns `eggs`."
      check: { see: answered, op: get, value: eggs }
  solution:
    - { crash: { node: A } }
    - { crash: { node: B } }
    - { put: { key: "cart:you", value: eggs } }
    - { restart: { node: B } }
    - { get: { key: "cart:you" } }
