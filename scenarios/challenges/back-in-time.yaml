# The replicas of cart:you are C, B and A.
dynamokv_challenge: 1
id: back-in-time
number: 80
title: "A read that goes back in time"
level: hard
summary: "Read a new value and then the old one, despite strict quorums and read repair."
lesson: siblings-and-a-final
views: [ring]
text: |
  The key `{cart:you}` holds `milk`. Quorums are strict, R + W > N, and read repair is on. The replica that receives a request coordinates it.

  Put `eggs` once. Make one get return `eggs`, and a later get return `milk` again. Messages take 50 ms, and only 1 ms passes between your moves.
hints:
  - "Every read quorum includes a replica that has the latest acknowledged write. You need a failed write that reached only one replica."
  - "The read that finds the new value also repairs the other replicas. Does it respond before or after the repair arrives?"
  - "Isolate {C}, and put `eggs` through it. Heal the network, wait until {C} notices, and read through {C}. Isolate {C} again while the repair is in flight, and read through {A}."
explanation: |
  This *new/old inversion* violates monotonic reads and linearizability. R + W > N protects only acknowledged writes, and asynchronous read repair can be lost after the client has seen the value. To prevent the inversion, a read must write its result back to a quorum before it responds, as in the ABD algorithm.
scenario:
  dynamokv: 2
  name: back-in-time
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { sloppy: false }
    coordinator: any_replica
    hints: off
    anti_entropy: off
    gossip: off
    suspicion: 1s
  network: { latency: 50ms }
break_it:
  keys: ["cart:you"]
  setup:
    - { put: { key: "cart:you", value: milk } }
    - { wait: 1s }
  allow: [get, put, crash, restart, partition]
  max_moves: 15
  pace: 1ms
  wait: 1s
  goals:
    - text: "A get of `{cart:you}` returns only `eggs`."
      check: { see: answered, op: get, value: eggs, versions: 1 }
    - text: "A later get returns only `milk`."
      check:
        see: in_order
        of:
          - { see: answered, op: get, value: eggs, versions: 1 }
          - { see: answered, op: get, value: milk, versions: 1 }
    - text: "At most one of your puts has stored a value."
      check:
        see: not
        that:
          see: any # A put with the outcome 'failed' stores nothing.
          of:
            - { see: in_order, of: [ { see: answered, op: put }, { see: answered, op: put } ] }
            - { see: in_order, of: [ { see: answered, op: put }, { see: answered, op: put, outcome: unknown } ] }
            - { see: in_order, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put } ] }
            - { see: in_order, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: unknown } ] }
  solution:
    - { id: split, partition: { groups: [[C], [A, B, D, E]] } }
    - { put: { key: "cart:you", value: eggs, via: C } }
    - { heal: { fault: split } }
    - { wait: 1s }
    - { get: { key: "cart:you", via: C } }
    - { id: again, partition: { groups: [[C], [A, B, D, E]] } }
    - { get: { key: "cart:you", via: A } }
