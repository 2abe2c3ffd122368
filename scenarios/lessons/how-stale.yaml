# The replicas of cart:ann are A, E and B, and those of cart:you are C, B and A. D stores neither key, so a read through
# D returns the response of whichever replica is fastest.
# The background clients start after the scripted steps. They write each key rarely, because the staleness model assumes
# one write at a time. The model also ignores read repair, which has little effect when reads are this sparse.
dynamokv_lesson: 1
id: how-stale
number: 7
title: "Eventual consistency and read repair"
summary: "See why reads can be stale, how reads repair replicas, and how to predict staleness."
minutes: 15
paper: ["4.5", "5", "PBS"]
speed: 1
views: [ring]
scenario:
  dynamokv: 2
  name: how-stale
  summary: "Five nodes with R = W = 1, read repair and slow writes."
  seed: 18
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { n: 3, r: 1, w: 1, sloppy: false }
    coordinator: entry_node
    versions: { mode: last_write_wins } # The background clients write without a context, which would create siblings.
    hints: off
    anti_entropy: off
    gossip: off
    reaping: off
    timeout: 10s
  network:
    latency: 300ms
    legs:
      write: { dist: exponential, mean: 1s }
      ack: { dist: exponential, mean: 100ms }
      read: { dist: exponential, mean: 100ms }
      reply: { dist: exponential, mean: 100ms }
  workload:
    clients: 12
    start: 32s
    stop: 64s
    rate: { open: 12/s }
    keys: { count: 24 }
    mix: { get: 0.85, put: 0.15 }
    put: { context: none }
    retry: { policy: timeouts, max: 0, timeout: 12s }
  assert:
    - { id: seen, kind: stale_reads, key: "cart:you", max: 0, expect: any }
    - { id: model, kind: pbs_matches, tolerance: 5%, expect: any }
steps:
  - kind: hook
    id: watch
    title: "The fastest quorums"
    shows: { key: "cart:ann", tokens: false }
    text: |
      All three replicas of `cart:ann` hold `milk`. To respond quickly, this cluster uses R = 1 and W = 1, so each request waits for only one replica. As in lesson 6, any node can coordinate.

      The network is slowed down: a write takes about one second to reach another node.
    play:
      - { put: { key: "cart:ann", value: milk, as: ann, via: C } }
      - { wait: 4s }
    picture: { shows: ["Replicas for cart:ann: A, E, B.", "W = 1: 3 of 3 acknowledged", "Holds milk"] }

  - kind: hook
    id: acknowledged
    title: "Acknowledged, but not everywhere"
    speed: 0.25
    views: [flow]
    shows: { key: "cart:ann", timeline: true }
    text: |
      Ann has changed `cart:ann` to `tea`. The coordinator, C, responded as soon as one replica acknowledged the write.

      The other two copies are still in flight, so those replicas still hold `milk`.
    play:
      - { put: { key: "cart:ann", value: tea, as: ann, via: C } }
    picture: { shows: ["put cart:ann tea", "OK after 730 ms", "C → A: in flight", "C → B: in flight"] }

  - kind: bet
    id: at-once
    title: "Read right away"
    speed: 0.1
    shows: { key: "cart:ann" }
    text: |
      Bob now reads `cart:ann` through D. Node D queries all three replicas and returns the first response.
    question: "How likely is Bob to see `tea`?"
    options:
      - text: "Certain, because the write was acknowledged"
        says: "Only one replica acknowledged it. With R = 1, a different replica can respond first."
      - text: "About two in three"
        says: "That would require two replicas with `tea`, but only one has it."
      - text: "About one in three"
        right: true
        says: "Only one of the three replicas has `tea`, and any of them can respond first. Bob got `milk`. This is a *stale read*."
    reveal:
      - { get: { key: "cart:ann", as: bob, via: D } }
    holds: { see: answered, op: get, key: "cart:ann", value: milk }
    picture: { shows: [milk, "C → A: in flight"], hides: ["Client bob"] }
    picture_then: { shows: ["Client bob: get cart:ann, sent to D. Response: milk.", "stale read"] }

  - kind: hook
    id: converged
    title: "Eventual consistency"
    views: [ring]
    shows: { key: "cart:ann", timeline: false }
    text: |
      A few seconds later, every replica of `cart:ann` holds `tea`, and Bob's next read returns it.

      This is *eventual consistency*: once writes stop, all replicas converge on the same value. The guarantee does not say how soon.
    play:
      - { wait: 4s }
      - { get: { key: "cart:ann", as: bob, via: D } }
      - { wait: 1s }
    picture: { shows: ["Client bob: get cart:ann, sent to D. Response: tea."], hides: ["Holds milk"] }

  - kind: hook
    id: figure
    title: "The window of staleness"
    figure: staleness
    text: |
      This example follows three replicas over time. The write is acknowledged as soon as A has it, and reaches B and C later.

      Move the slider to change when a client reads from C. If the client waits long enough, it gets the new value.
    picture: { shows: ["read at C: old"] }

  - kind: do
    id: catch
    title: "Catch a stale read"
    speed: 0.25
    shows: { key: "cart:you" }
    text: |
      Set *Send to* to node D. Put `milk` in `cart:you`, then get it right away. Try to get a response that misses your own write.
    allow: [get, put]
    # Unlike the assertion, `reads` also counts a read that starts at the instant of the acknowledgement.
    check: { see: all, of: [ { see: answered, op: get, key: "cart:you" }, { see: reads, min_stale: 1 } ] }
    says: "Your latest write was acknowledged, but your read reached a replica that did not have that version yet. With R + W ≤ N, the two quorums need not overlap."
    otherwise: "Start by putting `milk` in `cart:you`."
    mistakes:
      - when: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: answered, op: get, key: "cart:you" } ] }
        says: "That read reached a replica that had your write. Put a different value, and get it again right away."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { wait: 8s }
          - { get: { key: "cart:you" } }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "The write is acknowledged. Now get the key before the other replicas catch up."
        path: [ { put: { key: "cart:you", value: milk } } ]
      - when: { see: answered, op: get }
        says: "A read can be stale only after a write. Put a value first."
        path: [ { get: { key: "cart:you" } } ]
    good:
      - { put: { key: "cart:you", value: milk, via: D } }
      - { get: { key: "cart:you", via: D } }
    picture: { shows: ["Replicas for cart:you: C, B, A. The key has not been written yet."] }
    picture_then: { shows: ["Client you: get cart:you, sent to D. Response: not found.", "Holds milk"] }

  - kind: hook
    id: missed
    title: "Waiting is not enough"
    speed: 2.5
    shows: { key: "cart:ann" }
    text: |
      Node B was down when Ann changed `cart:ann` to `jam`, so its copy of the write was lost.

      B restarted several seconds ago, but it still holds `tea`. No message is in flight, so waiting longer will not help.
    play:
      - { wait: 4s }
      - { crash: { node: B, lose: memory } }
      - { put: { key: "cart:ann", value: jam, as: ann, via: C } }
      - { wait: 4s }
      - { restart: { node: B } }
      - { wait: 6s }
    picture: { shows: ["Node B: up, 2 keys. Holds tea (old)", "Holds jam"], hides: ["In flight"] }

  - kind: hook
    id: repair-read
    title: "A read contacts every replica"
    speed: 0.1
    views: [flow]
    shows: { key: "cart:ann", timeline: true }
    text: |
      Bob reads `cart:ann` through D. B responds first, so Bob gets the stale `tea`.

      But D queried all three replicas. It keeps waiting for the other two responses, so that it can compare the versions.
    play:
      - { get: { key: "cart:ann", as: bob, via: D } }
    picture: { shows: ["Client bob: get cart:ann, sent to D. Response: tea.", "stale read", "in flight"] }

  - kind: hook
    id: repair-send
    title: "Read repair"
    speed: 0.25
    shows: { key: "cart:ann" }
    text: |
      The other responses showed that B has an older version of `cart:ann`. D is now sending `jam` to B.

      This is *read repair*. It comes too late for Bob, but it helps every later reader.
    play: [ { wait: 500ms } ]
    picture: { shows: ["D → B: in flight"] }

  - kind: hook
    id: repair-done
    title: "The replicas agree again"
    speed: 0.25
    shows: { key: "cart:ann" }
    text: |
      B has stored `jam`, so all three replicas of `cart:ann` agree.

      Read repair quickly fixes keys that clients read often. A key that is never read stays stale, which lessons 8 and 9 address.
    play: [ { wait: 600ms } ]
    picture: { shows: [jam, "stale read"], hides: ["in flight"] }

  - kind: bet
    id: predict
    title: "How often are reads stale?"
    speed: 6
    views: [ring]
    views_then: [plots]
    shows: { plot: staleness, earlier_request: false, timeline: false }
    text: |
      Next, twelve clients will send a few hundred requests. A model called *Probabilistically Bounded Staleness* (PBS) predicts how many reads will be stale, using the message delays and the time since each write.
    question: "How close will the prediction be?"
    options:
      - text: "Far off, because the delays are random"
        says: "A single read is unpredictable, but the stale share of hundreds of reads is not. Compare the measured and predicted rates."
      - text: "Within a few percentage points"
        right: true
        says: "The overall rates are close. The curves fluctuate because each point covers only about ten reads. Most reads are fresh, because they arrive long after a write."
      - text: "Far too low, because it ignores failures"
        says: "The model does ignore failures, but B's outage ended before this traffic began. Staleness is then just a race between messages."
    reveal: [ { wait: 42s } ]
    holds: { see: as_predicted, reads: 200 }
    picture: { shows: ["Replicas for cart:ann"], hides: ["predicted", "Coordinator"] }
    picture_then: { shows: ["measured: 4.7%, predicted: 6.0%."], hides: ["100%", "B is down"] }

  - kind: do
    id: buy
    title: "Pay for freshness"
    views: [ring]
    shows: { key: "cart:you" }
    text: |
      Your earlier read of `cart:you` was stale. Choose W so that this cannot happen. Set *Send to* to D, put `bread` with that W, then get it with R = 1. Notice how long the put takes.
    allow: [get, put]
    check:
      see: in_order
      of:
        - { see: answered, op: put, key: "cart:you", quorum: 3 }
        - { see: answered, op: get, key: "cart:you", quorum: 1 }
    says: "With W = 3, any replica can serve the read. The price is that every write waits for the slowest replica."
    otherwise: "Choose W, then put `bread` in `cart:you`."
    mistakes:
      - when: { see: answered, op: put, key: "cart:you", quorum: 3 }
        says: "All three replicas have the write. Now get it with R = 1."
        path: [ { put: { key: "cart:you", value: bread, w: 3 } } ]
      - when: { see: answered, op: put, key: "cart:you", quorum: 2 }
        says: "With W = 2, the third replica can still be stale and respond first. R + W must exceed N."
        path:
          - { put: { key: "cart:you", value: bread, w: 2 } }
          - { get: { key: "cart:you", r: 1 } }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "That put waited for only one replica. Choose a larger W."
        path: [ { put: { key: "cart:you", value: bread, w: 1 } } ]
    good:
      - { put: { key: "cart:you", value: bread, w: 3, via: D } }
      - { get: { key: "cart:you", r: 1, via: D } }
    picture: { shows: ["Response: not found.", "Holds milk"] }
    picture_then: { shows: ["Response: bread.", "R = 1: 1 of 3 responded"], hides: ["Holds milk"] }

  - kind: point
    id: paper
    title: "How soon is eventually?"
    paper: ["4.5", "5"]
    views: [plots]
    shows: { plot: staleness }
    text: |
      The Dynamo paper describes read repair and lets each service choose R and W. It does not quantify staleness, as this plot does.

      In 2012, Bailis and colleagues applied PBS to production latencies. They found that eventually consistent stores often return fresh data within tens of milliseconds.
    picture: { shows: ["Stale reads", "predicted (PBS model)"] }

  - kind: sandbox
    id: free
    title: "Experiment"
    views: [ring]
    text: "All controls are now available."
    ideas:
      - "Try W = 2 and R = 1. Are stale reads rarer?"
      - "Can you get a stale read with R = W = 2?"
      - "Make a replica miss a write, then fix it with a read."
    picture: { shows: ["Replicas for cart:you: C, B, A.", "Click a node"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: "Small quorums are fast, but they allow stale reads. Read repair helps replicas converge after a missed write."
    terms:
      - { term: "Stale read", means: "A read that misses a write that was acknowledged before the read began." }
      - { term: "Eventual consistency", means: "The guarantee that replicas converge once writes stop." }
      - { term: "Read repair", means: "Updating the replicas that returned an old version during a read." }
      - { term: "PBS", means: "Probabilistically Bounded Staleness, a model that predicts how likely a read is to be stale." }
    sources:
      - "Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB 2012"
    picture: { shows: ["Holds bread"], hides: ["stale value"] }
