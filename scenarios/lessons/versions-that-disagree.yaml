# Figure 3 of the Dynamo paper, with A, B and C for Sx, Sy and Sz. Checks use raw counters, which span all keys, so the
# opening example is coordinated by D. That leaves the counters of cart:alice equal to those in the figure.
dynamokv_lesson: 1
id: versions-that-disagree
number: 4
title: "Vector clocks"
summary: "Learn how replicas tell an outdated version from a conflicting one, without knowing the time."
minutes: 20
paper: ["4.4", "6.3"]
fast_track: true
speed: 0.25
views: [versions]
scenario:
  dynamokv: 2
  name: versions-that-disagree
  summary: "Five nodes. Any replica that receives a put coordinates it."
  seed: 4
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    coordinator: any_replica
    gossip: off
    anti_entropy: off
  network:
    latency: 50ms
    links:
      - { from: D, to: C, latency: 200ms }
captions:
  - { on: { event: operation.answered }, says: "The read returns the context `{context}`." }
steps:
  - kind: hook
    id: watch
    title: "Which replica is right?"
    speed: 0.15
    views: [ring]
    shows: { key: "cart:party", tokens: false }
    text: |
      Ann has removed the jam from `cart:party`. D and E hold `tea`, but C still holds `tea, jam`.

      We know that C's value is old, but how can the replicas tell? From the values alone, jam might have been added. They need to know which version came from which. That relationship is called *causality*.
    play:
      - { put: { key: "cart:party", value: "tea, jam", as: ann, via: D } }
      - { wait: 200ms }
      - { put: { key: "cart:party", value: tea, as: ann, via: D } }
    picture: { shows: ["Node C: up, 1 key. Holds tea, jam (old)", "D stored; E stored; C pending"] }

  - kind: hook
    id: first
    title: "Count writes"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Follow a new cart, `cart:alice`. Ann puts `milk` through node A, which creates version v1.

      Each version carries a *vector clock*: a list of (node, counter) pairs. A node increments its own counter whenever it coordinates a write. This was A's first write to this cart, so the clock is `[(A,1)]`.
    play:
      - { wait: 200ms }
      - { put: { key: "cart:alice", value: milk, as: ann, via: A } }
      - { wait: 100ms }
    picture: { shows: ["v1: milk, clock [(A,1)], via A"] }

  - kind: bet
    id: second
    title: "A second write"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Next, Ann will read `cart:alice`. Her context will be the clock that she read, `[(A,1)]`. She will add bread and put the cart through A again.
    question: "What is the vector clock of the new version?"
    options:
      - text: "`[(A,1)]`"
        says: "Then the two versions would be indistinguishable. A increments its counter for each write, which gives `[(A,2)]`."
      - text: "`[(A,2)]`"
        right: true
        says: "A starts from Ann's context and increments its own counter. The new version, v2, descends from v1."
      - text: "`[(A,2),(B,1),(C,1)]`"
        says: "B and C only store copies. Only the coordinator increments its counter, which gives `[(A,2)]`."
    reveal:
      - { get: { key: "cart:alice", as: ann, via: A } }
      - { put: { key: "cart:alice", value: "milk, bread", as: ann, via: A } }
      - { wait: 200ms }
    holds: { see: clock, key: "cart:alice", clock: "[(A,2)]" }
    picture: { shows: ["v1: milk, clock [(A,1)]"], hides: ["(A,2)"] }
    picture_then: { shows: ["v2: milk, bread, clock [(A,2)], via A"] }

  - kind: hook
    id: happens-before
    title: "Happens-before"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Ann had seen v1 when she wrote v2, so v1 *happens before* v2. The clocks prove it: no counter in v1 exceeds the same counter in v2. So v1 is *superseded*, and replicas can discard it.

      Meanwhile, Cem reads v2 of `cart:alice` on a phone and then gets distracted. Remember Cem.
    play:
      - { get: { key: "cart:alice", as: cem, via: C } }
      - { wait: 100ms }
    picture:
      shows: ["v1: milk, clock [(A,1)], via A, held by no node, superseded", "v2: milk, bread, clock [(A,2)]"]

  - kind: do
    id: at-b
    title: "Write through another node"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Choose node B under *Send to*. Get `cart:alice`, then put `milk, bread, tea`. Watch what B adds to the clock.
    allow: [get, put]
    check:
      see: all
      of:
        - { see: put_with_context, key: "cart:alice" }
        - { see: answered, op: put, key: "cart:alice", coordinator: B }
    says: "B kept the counters from your context and added its own. The clock now records writes through both A and B."
    otherwise: "Get `cart:alice`, then send a put to node B."
    mistakes:
      - when: { see: blind_put, key: "cart:alice" }
        says: "That put had no context. Press *Get* first, then put through B."
        path: [ { put: { key: "cart:alice", value: "milk, bread, tea", context: none, via: B } } ]
      - when: { see: answered, op: put, key: "cart:alice" }
        says: "Another node coordinated that put and incremented its own counter. Get the cart again, then send the put to B."
        path:
          - { get: { key: "cart:alice" } }
          - { put: { key: "cart:alice", value: "milk, bread, tea", via: A } }
      - when: { see: answered, op: get, key: "cart:alice" }
        says: "You have the context. Now send the put to B."
        path: [ { get: { key: "cart:alice" } } ]
    good:
      - { get: { key: "cart:alice", via: B } }
      - { put: { key: "cart:alice", value: "milk, bread, tea", via: B } }
      - { wait: 100ms }
    picture: { shows: ["v2: milk, bread, clock [(A,2)]"], hides: ["(B,1)"] }
    picture_then: { shows: ["v3: milk, bread, tea, clock [(A,2),(B,1)], via B"] }

  - kind: question
    id: which-stays
    title: "Compare two clocks"
    needs: { see: clock, key: "cart:alice", clock: "[(A,2),(B,1)]" }
    text: |
      Compare the clocks node by node, and count a missing node as 0. A version supersedes another if each of its counters is at least as high.
    ask: { about: winner, key: "cart:alice" }
    picture: { shows: ["[(A,2),(B,1)]"], hides: ["milk", "superseded", "returns one version"] }
    picture_then:
      shows: ["v2: milk, bread, clock [(A,2)], via A, held by no node, superseded", "v3: milk, bread, tea, clock [(A,2),(B,1)]"]

  - kind: bet
    id: cem
    title: "Cem returns"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Cem still sees v2 of `cart:alice`, without your tea. Cem is about to add ham through C, which will assign the clock `[(A,2),(C,1)]`. Your version, v3, has `[(A,2),(B,1)]`.
    question: "Which version supersedes the other?"
    options:
      - text: "Cem's, because it was written last"
        says: "Later does not mean better informed. Cem's clock has no counter for B, so that version does not include your tea. Both versions stay."
      - text: "Yours, because it was written first"
        says: "Your clock has no counter for C, so your version does not include Cem's ham. Both versions stay."
      - text: "Neither"
        right: true
        says: "Yours is ahead at B, and Cem's is ahead at C. The writes are *concurrent*: neither happens before the other. The history forks, and both versions stay as siblings."
    reveal:
      - { put: { key: "cart:alice", value: "milk, bread, ham", as: cem, via: C } }
      - { wait: 300ms }
    holds:
      see: all
      of:
        - { see: siblings, key: "cart:alice", count: 2 }
        - { see: clock, key: "cart:alice", clock: "[(A,2),(C,1)]" }
    picture: { shows: ["v3: milk, bread, tea, clock [(A,2),(B,1)]"], hides: ["siblings", "v4"] }
    picture_then: { shows: ["cart:alice has 2 siblings", "v4: milk, bread, ham, clock [(A,2),(C,1)]"] }

  - kind: hook
    id: figure
    title: "Compare entry by entry"
    figure: vector_clocks
    text: |
      In this example, X and Y are versions of another key. To compare them, line up their clocks. A missing entry counts as 0.

      Move the slider to try other clocks for Y. If each version is ahead somewhere, they are *concurrent*. The size of a difference does not matter.
    picture: { shows: ["both versions are kept"] }

  - kind: bet
    id: receipt
    title: "One context for two siblings"
    speed: 0.1
    views: [versions]
    views_then: [ring]
    shows: { key: "cart:alice" }
    text: |
      Dan is about to read `cart:alice` and receive both siblings, with the clocks `[(A,2),(B,1)]` and `[(A,2),(C,1)]`. They come with a single context, which must let Dan's next put supersede both.
    question: "What will Dan's context contain?"
    options:
      - text: "`[(A,2),(B,1),(C,1)]`"
        right: true
        says: "The context takes the highest counter for each node. It is the smallest clock that includes both siblings."
      - text: "`[(A,2)]`"
        says: "That is only the history that the siblings share. A put with this context would supersede neither of them."
      - text: "`[(A,4),(B,1),(C,1)]`"
        says: "Counters are not added, because both siblings include the same two writes through A. Take the maximum for each node."
    reveal:
      - { get: { key: "cart:alice", as: dan, via: A, r: 3 } }
    holds: { see: answered, op: get, key: "cart:alice", versions: 2 }
    picture: { shows: ["[(A,2),(B,1)]", "[(A,2),(C,1)]"], hides: ["[(A,2),(B,1),(C,1)]"] }
    picture_then: { shows: ["Client dan: get cart:alice", "Response: 2 siblings", "Holds context [(A,2),(B,1),(C,1)]"] }

  - kind: do
    id: settle
    title: "Join the branches"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Resolve the conflict yourself. Set *Send to* to A. Get `cart:alice` with R = 3, then put `milk, bread, tea, ham`. Try to predict the new clock first.
    allow: [get, put]
    check:
      see: all
      of:
        - { see: put_with_context, key: "cart:alice" }
        - { see: answered, op: put, key: "cart:alice", coordinator: A }
        - { see: siblings, key: "cart:alice", count: 1 }
    says: "A incremented its counter in the combined context. The new version descends from both siblings, so it supersedes them."
    otherwise: "Get `cart:alice`, then put the merged cart through A."
    mistakes:
      - when:
          see: all
          of:
            - { see: answered, op: put, key: "cart:alice" }
            - { see: siblings, key: "cart:alice", count: 2 }
        says: "Your context did not include Cem's version, so two siblings remain. Press *Get* first, then put again."
        path: [ { put: { key: "cart:alice", value: "milk, bread, tea, ham", via: A } } ]
      - when: { see: answered, op: put, key: "cart:alice" }
        says: "This task needs a fresh context and node A as the coordinator. Press *Get*, then send the put to A."
        path:
          - { get: { key: "cart:alice", r: 3 } }
          - { put: { key: "cart:alice", value: "milk, bread, tea, ham", via: B } }
      - when: { see: answered, op: get, key: "cart:alice" }
        says: "Your context now includes both siblings. Put the merged cart through A."
        path: [ { get: { key: "cart:alice", r: 3 } } ]
    good:
      - { get: { key: "cart:alice", via: A, r: 3 } }
      - { put: { key: "cart:alice", value: "milk, bread, tea, ham", via: A } }
      - { wait: 300ms }
    picture: { shows: ["cart:alice has 2 siblings"], hides: ["(A,3)"] }
    picture_then: { shows: ["returns one version: v5", "v5: milk, bread, tea, ham, clock [(A,3),(B,1),(C,1)]"] }

  - kind: point
    id: paper
    title: "Vector clocks in Dynamo"
    views: [versions]
    paper: ["4.4", "6.3"]
    text: |
      You have rebuilt figure 3 of the Dynamo paper: a history that forks and joins again. A vector clock that tracks versions of data is also called a *version vector*.

      Forks were rare at Amazon. Over 24 hours, 99.94% of shopping cart requests saw exactly one version.
    picture: { shows: ["[(A,2),(B,1)]", "[(A,2),(C,1)]", "v5: milk, bread, tea, ham, clock [(A,3),(B,1),(C,1)]"] }

  - kind: hook
    id: truncation
    title: "A truncated clock"
    figure: truncated_clock
    inserted: true
    text: |
      A clock gains an entry for each new coordinator. To limit its size, Dynamo drops the oldest entry when the clock reaches a threshold, such as ten. In this example, a clock keeps three entries.

      The new version loses the proof that it descends from the old one, so the application must merge a conflict that never happened.
    picture: { shows: ["These siblings are false"] }

  - kind: hook
    id: same-coordinator
    title: "Two puts, one coordinator"
    views: [versions]
    shows: { key: "cart:twins" }
    text: |
      Ann and Bob both read `cart:twins`, and both put through node A. Bob's write gets the higher counter, so a plain vector clock would let it supersede Ann's unseen write.

      This store uses *dotted version vectors*, which record a version's own write apart from what its writer had seen. Bob's clock has a gap, so both versions survive.
    play:
      - { put: { key: "cart:twins", value: milk, as: ann, via: A } }
      - { wait: 300ms }
      - { get: { key: "cart:twins", as: bob, via: A } }
      - { put: { key: "cart:twins", value: "milk, tea", as: ann, via: A } }
      - { put: { key: "cart:twins", value: "milk, jam", as: bob, via: A } }
      - { wait: 300ms }
    picture: { shows: ["cart:twins has 2 siblings", "1 and 3"] }

  - kind: hook
    id: sibling-causes
    title: "What causes siblings?"
    views: [versions]
    experiment: versions-per-read
    shows: { key: "cart:twins" }
    text: |
      No node failed, yet `cart:twins` has siblings. Failures can also cause them, by hiding a write from a later reader.

      Amazon found that concurrent writers, usually automated clients, caused more siblings than failures did. The experiment compares the two: a node crashes while the same traffic goes to 1,000 keys or to five.
    lasts: 0s
    picture: { shows: ["cart:twins has 2 siblings"] }

  - kind: sandbox
    id: free
    title: "Grow your own history"
    views: [versions]
    shows: { key: "cart:alice" }
    text: |
      Keep writing to `cart:alice`, and predict each clock before it appears. An entry such as `(A,1 and 3)` has a gap: the writer had not seen the second write through A.
    ideas:
      - "Put through C. Which counter changes?"
      - "Put through D, which is not a replica. Who coordinates?"
      - "Put three times through B. Does the clock get longer?"
    picture: { shows: ["v5: milk, bread, tea, ham, clock [(A,3),(B,1),(C,1)]"] }

  - kind: recap
    id: recap
    title: "Recap"
    views: [versions]
    text: |
      Vector clocks record what each writer had seen. Replicas discard superseded versions and keep concurrent ones.
    terms:
      - { term: "Causality", means: "The dependence of a write on the versions that its writer had seen." }
      - { term: "Happens-before", means: "One write happens before another if the second descends from the first." }
      - { term: "Concurrent", means: "Two writes are concurrent if neither happens before the other." }
      - { term: "Vector clock", means: "One counter per coordinating node, summarizing a version's history. Also called a version vector." }
    picture: { shows: ["superseded", "v5: milk, bread, tea, ham, clock [(A,3),(B,1),(C,1)]"] }
