# The replicas of cart:party are D, E and C, those of cart:ann are A, E and B, and those of guests are C, B and A.
# Any replica may coordinate, so that timestamps from different clocks are compared.
dynamokv_lesson: 1
id: last-write-wins
number: 5
title: "Last write wins and clock skew"
summary: "See how resolving conflicts by timestamp loses acknowledged writes, even when no node fails."
minutes: 15
paper: ["4.4", "6"]
speed: 0.2
views: [ring]
scenario:
  dynamokv: 2
  name: last-write-wins
  summary: "Five nodes that keep only the version with the latest timestamp."
  seed: 5
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    versions: { mode: last_write_wins }
    coordinator: any_replica
    gossip: off
    anti_entropy: off
  network:
    latency: 60ms
  assert:
    - { id: kept, kind: no_lost_acked_writes, expect: any }
steps:
  - kind: hook
    id: watch
    title: "A simpler rule"
    views: [versions, ring]
    shows: { key: "cart:party", tokens: false }
    text: |
      Merging siblings is work for every application. This cluster avoids it with *last write wins* (LWW): the coordinator gives each write a *timestamp*, and replicas keep only the latest.

      Ann puts `ice` under `cart:party`, then replaces it with `tea`. All three replicas keep `tea`. So far, so good.
    play:
      - { put: { key: "cart:party", value: ice, as: ann, via: D } }
      - { wait: 300ms }
      - { put: { key: "cart:party", value: tea, as: ann, via: D } }
      - { wait: 100ms }
    picture:
      shows: ["v1: ice, timestamp", "v2: tea, timestamp", "Node C: up, 1 key. Holds tea", "Node D: up, 1 key. Holds tea", "Node E: up, 1 key. Holds tea"]

  - kind: bet
    id: together
    title: "Two writers"
    views: [versions]
    shows: { key: "cart:party" }
    text: |
      Next, Ann and Bob both read `tea` (v2) from `cart:party`. Ann puts `tea, cake`. A moment later, Bob puts `tea, soda`. Both send their contexts, and both puts succeed.
    question: "What does the next get return?"
    options:
      - text: "Both carts, as siblings"
        says: "Vector clocks would keep both. Last write wins compares only timestamps, so Bob's cart overwrites Ann's."
      - text: "Only `tea, soda`"
        right: true
        says: "Bob's timestamp is later, so Ann's `tea, cake` is discarded and marked LWW. Her put was acknowledged, yet her cake is gone: a *lost update*."
      - text: "Only `tea, cake`"
        says: "Ann wrote first, so her timestamp is earlier. Bob never saw the cake, but the later timestamp still wins."
    reveal:
      - { get: { key: "cart:party", as: ann, via: D } }
      - { get: { key: "cart:party", as: bob, via: E } }
      - { put: { key: "cart:party", value: "tea, cake", as: ann, via: D } }
      - { wait: 200ms }
      - { put: { key: "cart:party", value: "tea, soda", as: bob, via: E } }
      - { wait: 100ms }
      - { get: { key: "cart:party", as: ann, via: D } }
    holds:
      see: all
      of:
        - { see: answered, op: get, key: "cart:party", versions: 1, value: "tea, soda" }
        - { see: verdict, assertion: kept, is: fail, key: "cart:party" }
    picture: { shows: ["returns one version: v2", "v2: tea,"], hides: ["soda"] }
    picture_then: { shows: ["returns one version: v4", "v4: tea, soda", "✗ LWW"] }

  - kind: hook
    id: guest-list
    title: "A guest list"
    views: [ring]
    shows: { key: guests }
    text: |
      The party also has a guest list, under the key `guests`. Your client loads it, and shows only `Ann`.

      While you are still typing, Bob joins the list. That put is acknowledged, and all three replicas hold `Ann, Bob`.
    play:
      - { put: { key: guests, value: Ann, as: ann, via: B } }
      - { get: { key: guests, via: A } }
      - { wait: 200ms }
      - { get: { key: guests, as: bob, via: C } }
      - { put: { key: guests, value: "Ann, Bob", as: bob, via: C } }
      - { wait: 100ms }
    picture:
      shows: ["Node A: up, 1 key. Holds Ann, Bob", "Node B: up, 1 key. Holds Ann, Bob", "Node C: up, 2 keys. Holds Ann, Bob"]
      hides: ["Client you"]

  - kind: do
    id: yours
    title: "Lose a write yourself"
    views: [versions, ring]
    shows: { key: guests, earlier_request: false }
    text: |
      You last saw `Ann`, and you want to invite Eve. Put `Ann, Eve` under `guests`, and watch what happens to Bob.
    allow: [put]
    check: { see: verdict, assertion: kept, is: fail, key: guests }
    says: "Your later timestamp erased Bob from every replica, and neither of you saw an error. Under last write wins, any two overlapping read-modify-write cycles can lose an update."
    otherwise: "Enter the key `guests` and the value `Ann, Eve`, then press *Put*."
    mistakes:
      - when: { see: answered, op: put }
        says: "No other client writes that key, so nothing was lost. Use the key `guests`."
        path: [ { put: { key: "cart:mine", value: "Ann, Eve" } } ]
    good:
      - { put: { key: guests, value: "Ann, Eve" } }
      - { wait: 100ms }
    picture: { shows: ["Holds Ann, Bob"], hides: ["Eve", "Coordinator"] }
    picture_then: { shows: ["Holds Ann, Eve", "v3: Ann, Eve, timestamp", "✗ LWW"], hides: ["Holds Ann, Bob"] }

  - kind: bet
    id: same-seed
    title: "Is the network to blame?"
    views: [versions]
    shows: { key: "cart:party" }
    text: |
      Timestamps have lost one write to `cart:party` so far. Ann and Bob now race once more. Then the simulator replays the whole lesson off screen, with identical requests and delays, but with vector clocks instead of timestamps.
    question: "How many acknowledged writes to this cart does each rule lose?"
    options:
      - text: "Two with timestamps, none with vector clocks"
        right: true
        says: "The picture shows both writes that timestamps lost: `tea, cake` and `tea, soda, pie`. The replay with vector clocks kept every concurrent write as a sibling. The rule loses the data, not the network."
      - text: "Two with timestamps, one with vector clocks"
        says: "With vector clocks, a put replaces only versions that its writer had read. The replay loses nothing, unlike the run in the picture."
      - text: "Two with timestamps, two with vector clocks"
        says: "The races are the same, but vector clocks detect them and keep both versions. The replay loses nothing, unlike the run in the picture."
    reveal:
      - { get: { key: "cart:party", as: ann, via: D } }
      - { get: { key: "cart:party", as: bob, via: E } }
      - { put: { key: "cart:party", value: "tea, soda, pie", as: ann, via: D } }
      - { wait: 200ms }
      - { put: { key: "cart:party", value: "tea, soda, jam", as: bob, via: E } }
      - { wait: 100ms }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "cart:party" }
        - { see: verdict, assertion: kept, is: fail, key: "cart:party" }
        - { see: same_seed, with: { cluster.versions.mode: dotted }, that: { see: verdict, assertion: kept, is: pass } }
    picture: { shows: ["returns one version: v4"], hides: ["pie"] }
    picture_then: { shows: ["v3: tea, cake", "v5: tea, soda, pie", "returns one version: v6", "✗ LWW"] }

  - kind: hook
    id: skew
    title: "Clocks disagree"
    views: [versions, ring]
    shows: { key: "cart:ann" }
    text: |
      Is the rule safe with a single writer? Only Ann uses `cart:ann`. She puts `milk` through A, which takes the timestamp from its own clock.

      But each node has a separate clock, and E's has just stalled. It falls further and further behind, up to ten seconds. This difference is called *clock skew*.
    play:
      - { id: lag, clock: { node: E, offset: -10s } }
      - { put: { key: "cart:ann", value: milk, as: ann, via: A } }
      - { wait: 100ms }
    picture: { shows: ["Coordinator A", "Node E: up, 2 keys, clock -200 ms. Holds milk", "v1: milk, timestamp"] }

  - kind: bet
    id: clock
    title: "A write from the past"
    speed: 0.4
    views: [versions, ring]
    shows: { key: "cart:ann", earlier_request: false }
    text: |
      One second later, Ann puts `milk, jam` under `cart:ann`. This time E coordinates the write, and its clock has not moved since before she put `milk`.
    question: "What does Ann get when she reads her cart?"
    options:
      - text: "`milk, jam`, because she wrote it last"
        says: "Replicas see only timestamps. E's stalled clock makes the new cart look older than `milk`, so they discard it."
      - text: "An error, because the clocks disagree"
        says: "The nodes do not know that E's clock is wrong. The put succeeds, but its timestamp loses to that of `milk`."
      - text: "`milk`"
        right: true
        says: "E's clock stopped 0.1 s before `milk` was written, so its timestamp is still the earlier one. The replicas acknowledged the put and discarded it. A single writer has lost her own write."
    reveal:
      - { wait: 800ms }
      - { put: { key: "cart:ann", value: "milk, jam", as: ann, via: E } }
      - { wait: 400ms }
      - { get: { key: "cart:ann", as: ann, via: A } }
    holds:
      see: all
      of:
        - { see: answered, op: get, key: "cart:ann", value: milk }
        - { see: verdict, assertion: kept, is: fail, key: "cart:ann" }
    picture: { shows: ["Holds milk"], hides: ["jam", "Coordinator"] }
    picture_then: { shows: ["get cart:ann, sent to A. Response: milk.", "v2: milk, jam, timestamp", "✗ LWW", "clock -1.8 s"], hides: ["Holds milk, jam"] }

  - kind: hook
    id: figure
    title: "Timestamps can reverse the order"
    figure: clock_skew
    text: |
      In this example, `milk` is written through A, and `eggs` through B 4.5 seconds later. Each node stamps its write with its own clock.

      Move the slider. Once the skew exceeds the time between the writes, their order reverses and the newer value loses.
    picture: { shows: ["acknowledged, but lost"] }

  - kind: hook
    id: fast-clock
    title: "A write from the future"
    views: [versions, ring]
    shows: { key: "cart:ann" }
    text: |
      A fast clock is just as dangerous. B's clock jumps one hour ahead, and Ann puts `eggs` under `cart:ann` through B.

      All three replicas accept `eggs`, along with a timestamp that is an hour in the future.
    play:
      - { id: ahead, clock: { node: B, offset: 1h } }
      - { put: { key: "cart:ann", value: eggs, as: ann, via: B } }
      - { wait: 100ms }
    picture: { shows: ["Coordinator B, W = 2: 3 of 3 acknowledged", "Holds eggs", "v3: eggs, timestamp"], hides: ["Holds milk"] }

  - kind: do
    id: stuck
    title: "Try to change it"
    views: [versions, ring]
    shows: { key: "cart:ann", earlier_request: false }
    text: |
      Node A has the correct time. Set *Send to* to A, put `rice` under `cart:ann`, then get the cart to check the result.
    allow: [get, put]
    check:
      see: in_order
      of:
        - { see: answered, op: put, key: "cart:ann" }
        - { see: answered, op: get, key: "cart:ann", value: eggs }
    says: "Your put succeeded, but the cart still holds `eggs`. For the next hour, every write with a correct timestamp will be acknowledged and discarded."
    otherwise: "Put `rice` under `cart:ann` through A, then press *Get*."
    mistakes:
      - when: { see: answered, op: put, key: "cart:ann", coordinator: B }
        says: "B's fast clock gave that put an even later timestamp, so it won. Restart this step and send the put to A."
        path: [ { put: { key: "cart:ann", value: rice, via: B } } ]
      - when: { see: answered, op: put, key: "cart:ann" }
        says: "The put was acknowledged. Now press *Get* to see what the replicas kept."
        path: [ { put: { key: "cart:ann", value: rice, via: A } } ]
    good:
      - { put: { key: "cart:ann", value: rice, via: A } }
      - { wait: 200ms }
      - { get: { key: "cart:ann", via: A } }
    picture: { shows: ["Holds eggs"], hides: ["Coordinator"] }
    picture_then: { shows: ["get cart:ann, sent to A. Response: eggs.", "v4: rice, timestamp", "“rice” arrived last", "via A, held by no node, superseded"], hides: ["Holds rice"] }

  - kind: point
    id: paper
    title: "When is it good enough?"
    views: [versions]
    shows: { key: "cart:party" }
    paper: ["4.4", "6"]
    text: |
      Dynamo let each service choose. The shopping cart service merged siblings, because a lost item is a lost sale. The service that stored customer sessions used last write wins.

      Timestamps lost two updates to `cart:party`. Choose them only if you can afford to lose an occasional update, or if each key is written only once.
    picture: { shows: ["v3: tea, cake", "v5: tea, soda, pie", "✗ LWW"] }

  - kind: sandbox
    id: free
    title: "Experiment with clock skew"
    views: [ring]
    shows: { key: "cart:ann" }
    text: |
      B's clock is still an hour ahead, and E's is still behind. Both are replicas of `cart:ann`.
    ideas:
      - "Find a node through which you can change the cart."
      - "Delete the cart through A. Is it gone?"
      - "Crash B. Does that make the cart writable again?"
    picture: { shows: ["Replicas for cart:ann: A, E, B.", "Holds eggs"] }

  - kind: recap
    id: recap
    title: "Recap"
    views: [versions]
    text: |
      Last write wins never produces siblings. In exchange, it silently discards concurrent writes, and it trusts every node's clock.
    terms:
      - { term: "Last write wins", means: "Resolving a conflict by keeping only the version with the latest timestamp." }
      - { term: "Timestamp", means: "The time of a write, according to its coordinator's clock." }
      - { term: "Lost update", means: "An acknowledged write that is overwritten by a client that never saw it." }
      - { term: "Clock skew", means: "The difference between two nodes' clocks. It can make a newer write look older." }
    picture: { shows: ["v3: eggs, timestamp", "v4: rice, timestamp", "✗ LWW"] }
