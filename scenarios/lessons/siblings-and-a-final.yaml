# cart:family lives where the ring says; cart:you on A, B and C, with D and E to stand in. One partition is enough for the final.
dynamokv_lesson: 1
id: siblings-and-a-final
number: 12
title: "Siblings, deleted things that come back, and a final to solve"
summary: "What a merge can bring back, why a delete is a write, and one riddle for which you need all the lessons before."
minutes: 30
paper: ["4.4", "6.3"]
speed: 1
views: [ring, versions]
scenario:
  dynamokv: 1
  name: siblings-and-a-final
  summary: "Five nodes with everything that the paper has, and one quiet customer."
  seed: 12
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    gossip: { every: 500ms, seeds: [A, C] }
    failure_detector: { kind: timeout, after: 2500ms }
    anti_entropy: { every: 5s }
    hints: { fallback_after: 400ms, replay_every: 2s }
    timeout: 2s
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    clients: 1
    rate: { open: 0.4/s }
    keys: { count: 4 }
    mix: { get: 1 }
    retry: { max: 2, timeout: 3s }
  assert:
    - { id: overlap, kind: stale_reads, max: 0, key: "cart:you", expect: any }
    - { id: deleted, kind: no_resurrection, expect: any }
captions:
  - { on: { event: hint.stored }, says: "A stand-in keeps a copy for somebody it can't reach." }
  - { on: { event: repair.sent }, says: "A read found a copy that was behind, and mends it on the way." }
steps:
  - kind: hook
    id: watch
    title: "The shopping list that forgets nothing"
    lasts: 3s
    text: |
      Dynamo was built for the shopping cart, and a cart has one law: what somebody put into it must never get lost. The opposite mistake, something that is in the cart although it was
      taken out, is thought to be the lesser evil. The customer sees it and takes it out again.

      In this lesson you see where that lesser evil comes from. Then you get a riddle.

  - kind: bet
    id: comes-back
    title: "The milk comes back"
    views: [versions]
    shows: { key: "cart:family" }
    text: |
      `cart:family` holds `milk, eggs`. Ann and Bob both read it. Ann takes the milk out: she writes `eggs`, at B. Bob, who has not seen that, adds ham: he writes `milk, eggs, ham`, at D.

      Both versions stand side by side. Then the shop reads both and merges them, as the paper's shop does: everything that is in one of them goes into the cart.
      You see it happen once you have answered.
    question: "What is in the cart after that?"
    options:
      - text: "`eggs, ham`: the milk was taken out"
        says: "The shop sees two lists. In one there is milk, in the other there is none. It can't see whether the milk was taken out here or put in there."
      - text: "`eggs, ham, milk`"
        right: true
        says: "The ham is safe, and so is the milk that Ann did not want. *Versions* shows how the two came together again. A union never loses an addition, and forgets a removal. Carts live with that; a bank account could not."
      - text: "`eggs`: Ann was first"
        says: "Then Bob's ham would be lost, and that is the one thing that a cart must never do."
    reveal:
      - { put: { key: "cart:family", value: "milk, eggs", as: ann } }
      - { get: { key: "cart:family", as: ann } }
      - { get: { key: "cart:family", as: bob } }
      - { put: { key: "cart:family", value: "eggs", as: ann, via: B } }
      - { put: { key: "cart:family", value: "milk, eggs, ham", as: bob, via: D } }
      - { wait: 500ms }
      - { get: { key: "cart:family", as: shop } }
      - { put: { key: "cart:family", value: "eggs, ham, milk", as: shop } }
      - { wait: 500ms }
      - { get: { key: "cart:family", as: ann } }
    holds:
      see: all
      of:
        - { see: answered, op: get, key: "cart:family", versions: 2, value: eggs }
        - { see: answered, op: get, key: "cart:family", versions: 1, value: "eggs, ham, milk" }

  - kind: bet
    id: delete-and-put
    title: "A delete and a put at the same time"
    text: |
      Ann has enough. She reads `cart:family` and deletes the whole cart. Bob has read it too, before that, and adds tea: he writes `eggs, ham, milk, tea`.

      To the store a delete is a put like any other: it writes a *tombstone*, a version that says “nothing here”. It has to, for a node that was away must learn of the delete as it
      learns of a put.
    question: "What does the next get show?"
    options:
      - text: "Nothing: deleted is deleted"
        says: "The delete covers what Ann had seen. Bob's cart she had not seen, so it is not covered."
      - text: "Bob's cart"
        right: true
        says: "Tombstone and cart stand side by side as siblings, and a get shows the living one. Look at *Versions*: both are there, the tombstone with a dashed frame. Whoever deletes what nobody else writes is safe."
      - text: "An error: a deleted cart can't be written"
        says: "The store always takes a write."
    reveal:
      - { get: { key: "cart:family", as: ann } }
      - { get: { key: "cart:family", as: bob } }
      - { delete: { key: "cart:family", as: ann, via: B } }
      - { put: { key: "cart:family", value: "eggs, ham, milk, tea", as: bob, via: D } }
      - { wait: 500ms }
      - { get: { key: "cart:family", as: shop } }
    holds: { see: answered, op: get, key: "cart:family", versions: 1, value: "eggs, ham, milk, tea" }

  - kind: do
    id: for-good
    title: "Delete it for good"
    text: |
      Now delete `cart:family` so that nothing of it is left to read. Read it first: the receipt that the get brings back, the *context* in the form, then covers tombstone and cart. Then press *Delete*.

      Then look at *Versions*: one tombstone that covers all. It stays for an hour, and goes only when every node has said that it has it too. A tombstone that goes too early lets the dead
      rise: a node that was away would bring the old cart back, and nobody would know that it had been deleted.
    allow: [get, put, delete]
    check:
      see: all
      of:
        - { see: answered, op: delete, key: "cart:family" }
        - { see: siblings, key: "cart:family", count: 0 }
    otherwise: "`cart:family` is still there. Press *Get*, then *Delete*."
    mistakes:
      - when: { see: answered, op: put, key: "cart:family" }
        says: "A put of nothing is a cart with nothing in it, and still a cart. Press *Delete*."
        path: [ { put: { key: "cart:family", value: "" } } ]
      - when: { see: answered, op: get, key: "cart:family" }
        says: "You have the receipt now. Press *Delete*."
        path: [ { get: { key: "cart:family" } } ]
    good:
      - { get: { key: "cart:family" } }
      - { delete: { key: "cart:family" } }
      - { wait: 500ms }

  - kind: do
    id: final
    title: "The riddle: make R + W > N lie"
    views: [ring]
    shows: { key: "cart:you" }
    text: |
      N = 3, R = 2, W = 2. Two nodes have confirmed a write, two nodes are asked for a read, there are three: at least one node is in both. So *every read sees the last confirmed
      write*. Lesson 6 has said so.

      Show that it is not true here. Put something into `cart:you`, then something newer, hear “acknowledged”, and after that read the *old* one. Leave R and W as they are. You may break at
      most four things.

      Three hints. Lesson 8: who says “acknowledged” when the homes can't be reached? Lesson 10: how long until a node believes that another one is down? And: `cart:you` lives on
      A, B and C; at which node do you write, at which one do you read?
    allow: [get, put, crash, restart, pause, partition, slow]
    check:
      see: all
      of:
        - see: not
          that: { see: any, of: [ { see: answered, op: get, quorum: 1 }, { see: answered, op: put, quorum: 1 } ] }
        - { see: verdict, assertion: overlap, is: fail, because: stale, max_faults: 4 }
    otherwise: "Nothing has happened yet that could be stale. Put something into `cart:you` first, while all is well."
    mistakes:
      - when: { see: any, of: [ { see: answered, op: get, quorum: 1 }, { see: answered, op: put, quorum: 1 } ] }
        says: "With R = 1 or W = 1 nobody has promised anything: 1 + 2 is not more than 3. Press *Start this step again*, and leave both at 2."
        path:
          - { put: { key: "cart:you", value: old } }
          - { get: { key: "cart:you", r: 1 } }
      - when: { see: verdict, assertion: overlap, is: fail, because: stale }
        says: "That was a stale read, but you have broken more than four things. One is enough: press *Start this step again*, and look for a single cut."
        path:
          - { put: { key: "cart:you", value: old } }
          - { wait: 1s }
          - { id: cut, partition: { groups: [[D, E], [A, B, C]] } }
          - { id: s1, link: { from: C, delay: 10ms } }
          - { id: s2, link: { from: B, delay: 10ms } }
          - { id: s3, link: { from: A, delay: 10ms } }
          - { id: s4, link: { from: D, delay: 10ms } }
          - { wait: 5s }
          - { put: { key: "cart:you", value: new, via: D } }
          - { wait: 500ms }
          - { get: { key: "cart:you", via: C } }
      - when: { see: any, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: failed } ] }
        says: "The store did not say “acknowledged”, so a read may miss it. Where you write there have to be two living nodes that *know* that the homes are away: give them some seconds."
        path:
          - { put: { key: "cart:you", value: old } }
          - { id: cut, partition: { groups: [[D], [A, B, C, E]] } }
          - { wait: 5s }
          - { put: { key: "cart:you", value: new, via: D } }
      - when:
          see: all
          of:
            - { see: event, that: { event: fault.injected } }
            - { see: any, of: [ { see: answered, op: get, outcome: unknown }, { see: answered, op: get, outcome: failed } ] }
        says: "A read needs two living nodes on its side of the cut, and after a cut they need some seconds to find out who is still there. Wait a little and read again, or cut elsewhere."
        path:
          - { put: { key: "cart:you", value: old } }
          - { id: cut, partition: { groups: [[D], [A, B, C, E]] } }
          - { put: { key: "cart:you", value: new, via: C } }
          - { get: { key: "cart:you", via: D } }
      - when: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: event, that: { event: fault.injected } } ] }
        says: "Something is cut, and something is saved. Now: are the two who said “acknowledged” on one side, and do you read on the other?"
        path:
          - { put: { key: "cart:you", value: old } }
          - { id: cut, partition: { groups: [[D, E], [A, B, C]] } }
          - { wait: 5s }
          - { put: { key: "cart:you", value: new, via: C } }
          - { get: { key: "cart:you", via: B } }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "While nothing is broken the sum holds: the read meets the write. Who could be asked that is none of A, B and C?"
        path:
          - { put: { key: "cart:you", value: old } }
          - { put: { key: "cart:you", value: new } }
          - { get: { key: "cart:you" } }
    good:
      - { put: { key: "cart:you", value: old } }
      - { wait: 1s }
      - { id: cut, partition: { groups: [[D, E], [A, B, C]] } }
      - { wait: 5s }
      - { put: { key: "cart:you", value: new, via: D } }
      - { wait: 500ms }
      - { get: { key: "cart:you", via: C } }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.4", "4.6", "6.3"]
    text: |
      You have parted those who wrote from those who read. On one side stand-ins, D or E, who are no home of your cart, said “acknowledged” in place of homes that they could not reach. On the
      other side two homes answered a read, and had never heard of it. A *sloppy* quorum is two of whoever is alive, not two of the same three. That is what “always writeable” costs, and the reason why the paper speaks of *eventual* consistency.

      How often do versions disagree in earnest? In one day of carts 99.94 % of all requests saw exactly one version. Two were seen by 0.00057 %, three by 0.00047 %, four by 0.00009 %.
      What made more of them was not broken machines but many writers at once, mostly programs.

      And deleted items can come back: the paper says so itself. Adding is never lost, removing may be.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      This was the last lesson. Everything is allowed now.
    ideas:
      - "Heal the cut and wait. Which of the two values is left, and who brought it?"
      - "Solve the riddle without a partition, with crashes only. How many does it take?"
      - "Part the network and put on both sides, three times each. How many siblings do you get after healing, and why not six?"
