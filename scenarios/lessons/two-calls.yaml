# The replicas of cart:zoe are E, C and A, and those of cart:you are C, B and A.
# The steps "blind" and "both" play the same race. They differ only in whether Bob sends a context.
dynamokv_lesson: 1
id: two-calls
number: 1
title: "Replication and the key-value interface"
summary: "Protect a shopping cart from a failed disk, and from two people who edit it at once."
minutes: 15
paper: ["4.1", "4.5"]
fast_track: true
speed: 0.15
views: [ring]
scenario:
  dynamokv: 2
  name: two-calls
  summary: "Five nodes on a network that is slow enough to watch."
  seed: 42
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    coordinator: any_replica
    hints: { fallback_after: 600ms }
    timeout: 2s
    read_repair: off
    gossip: off
    anti_entropy: off
  network:
    latency: 80ms
    links: # Uneven delays make the responses arrive one at a time.
      - { from: [A, C], to: B, latency: 130ms }
      - { from: B, to: A, latency: 130ms }
      - { from: E, to: A, latency: 300ms }
      - { from: C, to: E, latency: 110ms }
steps:
  - kind: hook
    id: problem
    title: "Amazon's problem"
    figure: outages
    shows: { tokens: false }
    text: |
      Amazon's store runs on tens of thousands of servers. At that scale, some are always down, even if each one is reliable.

      Yet a shopper must always be able to add to a cart, because a rejected write can cost a sale. Traditional databases reject writes when they cannot keep their copies consistent. Amazon built *Dynamo* to stay *available* instead.
    picture: { shows: ["Time with at least one server down", "10,000 servers over 99.9%"] }

  - kind: hook
    id: watch
    title: "One cart, one copy"
    speed: 0.5
    shows: { key: "cart:zoe", replicas: false }
    text: |
      A small online store keeps its shopping carts on five servers, called *nodes*.

      Zoe is a *client*. She calls `put` to save the *value* `tea` under the *key* `cart:zoe`.

      We start with the simplest design: a single copy, on node E.
    play:
      - { put: { key: "cart:zoe", value: tea, as: zoe, via: E, n: 1, w: 1 } }
      - { wait: 100ms }
    picture:
      shows: ["Node E: up, 1 key. Holds tea", "Node A: up, 0 keys", "Node C: up, 0 keys"]
      hides: [replica, Replicas, "W = 1"]

  - kind: hook
    id: lost-disk
    title: "A disk fails"
    speed: 1
    shows: { replicas: false }
    text: |
      Node E loses its disk and restarts with an empty one. Zoe calls `get` to read `cart:zoe`, and the key is not found. A read that misses a saved value is called *stale*.

      Her cart is gone for good. With thousands of servers, disks fail all the time, so one copy is not enough.
    play:
      - { crash: { node: E, lose: disk } }
      - { wait: 1500ms }
      - { restart: { node: E } }
      - { wait: 1s }
      - { get: { key: "cart:zoe", as: zoe, via: E, n: 1, r: 1 } }
    picture: { shows: ["Response: not found", "Node E: up, 0 keys"], hides: ["Holds tea", replica, "R = 1"] }

  - kind: hook
    id: replicate
    title: "Make more copies"
    speed: 0.07
    shows: { key: "cart:zoe" }
    text: |
      Zoe saves `cart:zoe` again, this time with *replication*: the key gets *N* = 3 copies, called *replicas*.

      Node E acts as the *coordinator*. It stores the value, sends it to C and A, and counts the acknowledgements. Once it has a *quorum* of *W* = 2, it reports success to Zoe.
    play:
      - { put: { key: "cart:zoe", value: tea, as: zoe, via: E, context: none } }
    picture: { shows: ["Coordinator E, W = 2: 2 of 3 acknowledged", "In flight from E to A: tea", "Response: OK"] }

  - kind: bet
    id: copies
    title: "How many copies?"
    speed: 0.07
    shows: { key: "cart:zoe" }
    text: |
      Zoe got her OK when only E and C had stored `cart:zoe`. Recall that she wrote it with N = 3 and W = 2.
    question: "Once every message has arrived, how many nodes will hold her cart?"
    options:
      - text: "Two"
        says: "W = 2 is only the number of acknowledgements that Zoe waits for. The third copy was already on its way to A."
      - text: "Three"
        right: true
        says: "A now has its copy too. N sets how many replicas store the value, and W sets how many the client waits for. One slow replica does not delay Zoe."
      - text: "All five"
        says: "Only N = 3 nodes store each key. B and D store other carts, so adding nodes adds capacity."
    reveal:
      - { wait: 250ms }
    holds: { see: held_by, key: "cart:zoe", nodes: [A, C, E] }
    picture: { shows: ["E stored; C stored; A pending", "In flight from E to A: tea", "Node A: up, 0 keys"], hides: ["3 of 3"] }
    picture_then: { shows: ["Node A: up, 1 key. Holds tea", "E stored; C stored; A stored"] }

  - kind: point
    id: sla
    title: "Why not wait for every copy?"
    paper: ["2.2"]
    text: |
      Amazon's services make a *service-level agreement* (SLA) with their callers, such as "99.9% of requests finish within 300 ms at peak load."

      It limits the *99.9th percentile*, not the mean, because a good mean can hide slow requests from the customers with the most data. With W = 2, the slowest replica, A, did not delay Zoe.
    picture: { shows: ["Coordinator E, W = 2", "E stored; C stored; A stored"] }

  - kind: hook
    id: survives
    title: "The disk fails again"
    shows: { key: "cart:zoe" }
    text: |
      Node E loses its disk again, and this time it stays down.

      Zoe reads `cart:zoe` through C, which waits for *R* = 2 replicas to respond. C and A both have `tea`, so her cart survives.
    play:
      - { crash: { node: E, lose: disk } }
      - { wait: 300ms }
      - { get: { key: "cart:zoe", as: zoe, via: C } }
    picture: { shows: ["Node E: down", "Coordinator C, R = 2", "C returned tea; A returned tea"] }

  - kind: hook
    id: figure
    title: "How many copies are enough?"
    figure: replication
    text: |
      In this example, a put stores N copies of a cart, and then node A loses its disk.

      Move the slider to change N. A get can find the cart as long as one copy is left.
    picture: { shows: ["2 of 3 copies"] }

  - kind: do
    id: save
    title: "Save your own cart"
    speed: 0.1
    shows: { key: "cart:you" }
    text: |
      Your turn. Put the value `milk` under the key `cart:you`, and watch the coordinator collect its quorum.

      This is a *blind write*: a put that does not say which version it replaces.
    allow: [get, put]
    check: { see: answered, op: put, key: "cart:you" }
    says: "Your cart is saved. Its replicas are A, B and C. Each key has its own set of replicas, and lesson 2 shows how they are chosen."
    otherwise: "Enter the value `milk` for the key `cart:you`, then press *Put*."
    mistakes:
      - when: { see: answered, op: put }
        says: "That put used a different key. Enter exactly `cart:you`, in lowercase and without spaces."
        path: [ { put: { key: "cart:me", value: milk } } ]
      - when: { see: answered, op: get }
        says: "A get only reads. To save the cart, enter `milk` and press *Put*."
        path: [ { get: { key: "cart:you" } } ]
    good: [ { put: { key: "cart:you", value: milk } }, { wait: 200ms } ]
    picture: { shows: ["Replicas for cart:you"], hides: ["Holds milk"] }
    picture_then: { shows: ["Client you: put cart:you milk", "A stored; C stored; B stored"] }

  - kind: hook
    id: race
    title: "Two people, one cart"
    shows: { key: "cart:you" }
    text: |
      You share `cart:you` with Ann and Bob. Both read it and see `milk`.

      Ann adds tea first, so all three replicas now hold `milk, tea`. Bob's screen still shows only `milk`.
    play:
      - { get: { key: "cart:you", as: bob, via: C } }
      - { wait: 60ms }
      - { get: { key: "cart:you", as: ann, via: B } }
      - { wait: 60ms }
      - { put: { key: "cart:you", value: "milk, tea", as: ann, via: B } }
      - { wait: 100ms }
    picture: { shows: ["Node C: up, 2 keys. Holds milk, tea", "Client ann: put cart:you milk, tea"], hides: ["jam"] }

  - kind: bet
    id: blind
    title: "Bob saves too"
    shows: { key: "cart:you" }
    text: |
      Bob is about to put `milk, jam` under `cart:you`. It will be a blind write: the request will not say which version Bob had read.
    question: "What will Ann get when she reads the cart?"
    options:
      - text: "`milk, tea, jam`"
        says: "To the store, a value is just bytes, so it cannot merge two carts. Bob's value replaced Ann's, and her tea is gone."
      - text: "Both carts, side by side"
        says: "Without knowing what Bob had read, the store cannot tell that the two carts conflict. Bob's value replaced Ann's."
      - text: "Only `milk, jam`"
        right: true
        says: "Ann's tea is gone from all three replicas, and neither client saw an error. This is a *lost update*. More copies cannot prevent it."
    reveal:
      - { put: { key: "cart:you", value: "milk, jam", context: none, as: bob, via: C } }
      - { wait: 200ms }
      - { get: { key: "cart:you", as: ann, via: B } }
    holds: { see: answered, op: get, key: "cart:you", versions: 1, value: "milk, jam" }
    picture: { shows: ["Node C: up, 2 keys. Holds milk, tea"], hides: ["jam"] }
    picture_then:
      shows: ["Client ann: get cart:you, sent to B. Response: milk, jam", "Node C: up, 2 keys. Holds milk, jam"]
      hides: ["Holds milk, tea"]

  - kind: do
    id: with-context
    title: "Say what you have read"
    shows: { key: "cart:you" }
    text: |
      Every get also returns a *context*, which identifies the versions that you read. Your next put sends it back, meaning "replace only these."

      Reset the cart for a second try: get `cart:you`, then put `milk`.
    allow: [get, put]
    check: { see: put_with_context, key: "cart:you" }
    says: "Your context identified `milk, jam`, so your put replaced that version. Next, Ann and Bob repeat their race, and this time Bob sends a context."
    otherwise: "Press *Get* for `cart:you`, then put `milk` under the same key."
    mistakes:
      - when: { see: blind_put, key: "cart:you" }
        says: "That was a blind write, with no context. Press *Get* to receive a context, then put again."
        path: [ { put: { key: "cart:you", value: milk, context: none } } ]
      - when: { see: answered, op: put, key: "cart:you" }
        says: "Your context was older than Bob's write, so your put could not replace that version. Press *Get* first, then put again."
        path: [ { put: { key: "cart:you", value: milk } } ]
      - when: { see: answered, op: get, key: "cart:you" }
        says: "Your client now holds a context. Enter `milk` and press *Put* to send it back."
        path: [ { get: { key: "cart:you" } } ]
    good:
      - { get: { key: "cart:you" } }
      - { wait: 60ms }
      - { put: { key: "cart:you", value: milk } }
      - { wait: 200ms }
    picture: { shows: ["Node A: up, 2 keys. Holds milk, jam"] }
    picture_then:
      shows: ["Client you: put cart:you milk with context", "Node A: up, 2 keys. Holds milk"]
      hides: ["Holds milk, jam"]

  - kind: hook
    id: race-again
    title: "The same race again"
    shows: { key: "cart:you" }
    text: |
      Once more, Ann and Bob both read `milk` from `cart:you`, and Ann adds tea first. All three replicas hold `milk, tea`, exactly as before.

      Bob still holds the context from that read, which identifies only `milk`. Lesson 4 explains the letters and numbers in it.
    play:
      - { get: { key: "cart:you", as: bob, via: C } }
      - { wait: 60ms }
      - { get: { key: "cart:you", as: ann, via: B } }
      - { wait: 60ms }
      - { put: { key: "cart:you", value: "milk, tea", as: ann, via: B } }
      - { wait: 100ms }
    picture: { shows: ["Node C: up, 2 keys. Holds milk, tea", "Client ann: put cart:you milk, tea"], hides: ["jam"] }

  - kind: bet
    id: both
    title: "A put with a context"
    shows: { key: "cart:you" }
    text: |
      Bob is about to put `milk, jam` under `cart:you` again. Only one thing is different: this request will include Bob's context.
    question: "What will Ann get this time?"
    options:
      - text: "Both carts, side by side"
        right: true
        says: "The context shows that Bob never saw the tea, so this put cannot replace it. Each replica keeps both versions, called *siblings*. Nothing is lost."
      - text: "Only `milk, jam` again"
        says: "A put replaces only the versions in its context. Ann's cart is not in Bob's context, so both carts stay, as *siblings*."
      - text: "Only `milk, tea`, because Bob's put is rejected"
        says: "Many databases would reject it, but Dynamo avoids turning a shopper away. It accepts Bob's put and keeps both carts, as *siblings*."
    reveal:
      - { put: { key: "cart:you", value: "milk, jam", as: bob, via: C } }
      - { wait: 200ms }
      - { get: { key: "cart:you", as: ann, via: B } }
    holds: { see: answered, op: get, key: "cart:you", versions: 2 }
    picture: { shows: ["Node C: up, 2 keys. Holds milk, tea"], hides: ["siblings", "jam"] }
    picture_then: { shows: ["Response: 2 siblings", "Node C: up, 2 keys. Holds 2 siblings: (1) milk, tea; (2) milk, jam"], hides: ["milk,…"] }

  - kind: do
    id: merge
    title: "Merge the siblings"
    shows: { key: "cart:you" }
    text: |
      The store cannot merge carts, but you can. Get `cart:you` to receive both siblings and one context that identifies both. Then put `milk, tea, jam`.
    allow: [get, put]
    check:
      see: all
      of:
        - { see: put_with_context, key: "cart:you" }
        - { see: siblings, key: "cart:you", count: 1 }
    says: "Your put replaced both siblings, and the cart has a single version again. Read, merge, write: this is how Dynamo's clients resolve a conflict."
    otherwise: "Press *Get* for `cart:you`, then put one value that contains every item."
    mistakes:
      - when: { see: blind_put, key: "cart:you" }
        says: "A blind write also erases any versions that you have not seen. Press *Get* first, then put again."
        path: [ { put: { key: "cart:you", value: "milk, tea, jam", context: none } } ]
      - when: { see: answered, op: put, key: "cart:you" }
        says: "Your context was older than both siblings, so your put added a third. Press *Get* first, then put again."
        path: [ { put: { key: "cart:you", value: "milk, tea, jam" } } ]
      - when: { see: answered, op: get, key: "cart:you", versions: 2 }
        says: "You have read both siblings. Now put `milk, tea, jam`."
        path: [ { get: { key: "cart:you" } } ]
    good:
      - { get: { key: "cart:you" } }
      - { wait: 60ms }
      - { put: { key: "cart:you", value: "milk, tea, jam" } }
      - { wait: 200ms }
    picture: { shows: ["Node A: up, 2 keys. Holds 2 siblings: (1) milk, tea; (2) milk, jam"] }
    picture_then: { shows: ["Node A: up, 2 keys. Holds milk, tea, jam"], hides: ["Holds 2 siblings"] }

  - kind: point
    id: paper
    title: "This is Dynamo"
    paper: ["4.1", "4.5"]
    text: |
      Amazon described this design in its 2007 Dynamo paper. The whole interface is two calls: `get(key)` and `put(key, context, value)`.

      A rejected "add to cart" can cost a sale. Dynamo therefore accepts conflicting writes, and lets the next reader merge them, as you just did.
    picture: { shows: ["Client you: put cart:you milk, tea, jam with context"] }

  - kind: sandbox
    id: free
    title: "Try to break it"
    shows: { key: "cart:you" }
    text: |
      Experiment with `cart:you`. Click a node to crash or restart it. Node E is still down.
    ideas:
      - "Crash C, then put with W = 3. Who takes its place?"
      - "Crash B and C. Can you still get your cart with R = 1?"
      - "Put with W = 1, then with W = 3. Which responds sooner?"
    picture: { shows: ["Node E: down", "Replicas for cart:you: C, B, A"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: |
      Replication protects data from failed nodes. Contexts protect it from clients that overwrite each other.
    terms:
      - { term: "Replica", means: "One of the N copies of a key. N is the replication factor." }
      - { term: "Coordinator", means: "The node that sends a request to the replicas and counts their responses." }
      - { term: "W and R", means: "How many replicas must respond before a put or a get succeeds." }
      - { term: "Context", means: "Returned by a get and sent with a put. It identifies the versions to replace." }
      - { term: "Siblings", means: "Conflicting versions of a key, kept until a client merges them." }
    picture: { shows: ["Node A: up, 2 keys. Holds milk, tea, jam", "Coordinator A, W = 2"] }
