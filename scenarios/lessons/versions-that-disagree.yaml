# The paper's figure 3 with A, B and C for Sx, Sy and Sz. Nobody writes anything but cart:alice, so that the counters are those of the figure.
dynamokv_lesson: 1
id: versions-that-disagree
number: 4
title: "Versions that disagree"
summary: "How a store without a boss sees that two writes did not know of each other: clocks that count instead of telling the time."
minutes: 25
paper: ["4.4", "6.3"]
fast_track: true
speed: 0.8
views: [versions]
scenario:
  dynamokv: 1
  name: versions-that-disagree
  summary: "Five nodes; the node where a put enters makes the version, if it keeps the key."
  seed: 4
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    coordinator: any_replica
    anti_entropy: off
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    script:
      - { at: 1s, id: d1, client: ann, via: A, put: { key: "cart:alice", value: milk } }
captions:
  - { on: { event: operation.answered }, says: "The receipt: {receipt}." }
  - { on: { event: versions.stored, node: A, key: "cart:alice" }, says: "There is a new version. The pairs below its value are its clock: who wrote, and how often." }
  - { on: { event: repair.sent }, says: "A read found a copy that was behind, and mends it on the way." }
steps:
  - kind: hook
    id: watch
    title: "One cart, one version"
    lasts: 3s
    shows: { key: "cart:alice" }
    text: |
      Alice's cart lives on three nodes: A, B and C. Ann shops for her. She has just saved `milk`, and her call entered at node A. The picture shows the
      versions of her cart, `cart:alice`. So far there is one, and below its value stands `[(A,1)]`.

      That is its *clock*. It does not tell the time. It is a tally: “the first write that A took”. Each node counts all writes that it takes, of whatever cart; here there is only this one.
      Why no real time? Because no two computers agree on it, and a clock that is five seconds slow would make new carts look old.

      In the next steps the tally grows.

  - kind: bet
    id: second
    title: "The second write"
    text: |
      Ann reads the cart and saves `milk, bread`, again at A. With it she gives back the *receipt* that came with her read: it says which version she has seen. (In the panel *Send a
      request* it is called *context*.)

      Right after that Cem reads the cart on his phone and puts the phone away. Remember Cem.
    question: "What will the clock of the new version say?"
    options:
      - text: "[(A,2)]"
        right: true
        says: "A has now written twice, and whoever wrote had seen the first version. Two is more than one: the new version takes the place of the old one."
      - text: "[(A,1)], as before"
        says: "Then nobody could tell the two versions apart. Every write counts one further."
      - text: "[(A,1),(B,1),(C,1)]"
        says: "B and C keep copies, but they did not make the version. Only the node that takes the write counts: here A."
      - text: "The time of day"
        says: "Clocks on the wall differ from computer to computer. A tally does not."
    reveal:
      - { get: { key: "cart:alice", as: ann, via: A } }
      - { put: { key: "cart:alice", value: "milk, bread", as: ann, via: A } }
      - { wait: 500ms }
      - { get: { key: "cart:alice", as: cem, via: C } }
      - { wait: 500ms }
    holds: { see: clock, key: "cart:alice", clock: "[(A,2)]" }

  - kind: do
    id: at-b
    title: "You write, at B"
    text: |
      Now you shop for Alice too, and you talk to another node. In the panel *Send a request* write `cart:alice` into *Key* and press *Get*. Then choose B in the field *Send to*, write
      `milk, bread, tea` into *Value* and press *Put*.

      Look at the new clock. You had seen `[(A,2)]`, and B has counted you: `[(A,2),(B,1)]`. If you save more than once the numbers are higher than
      here; that does no harm.
    allow: [get, put]
    check:
      see: all
      of:
        - { see: put_with_context, key: "cart:alice" }
        - { see: answered, op: put, key: "cart:alice", coordinator: B }
    otherwise: "Get `cart:alice` first, then choose B in *Send to* and put `milk, bread, tea`."
    mistakes:
      - when: { see: blind_put, key: "cart:alice" }
        says: "That put carried no receipt. It went well by luck, because B had the newest version. Press *Get*, and then *Put* once more at B."
        path: [ { put: { key: "cart:alice", value: "milk, bread, tea", context: none, via: B } } ]
      - when: { see: answered, op: put, key: "cart:alice" }
        says: "Saved, but not at B, so another node has counted you. This step is about B. Press *Get*, choose B in *Send to*, and put once more."
        path:
          - { get: { key: "cart:alice" } }
          - { put: { key: "cart:alice", value: "milk, bread, tea", via: A } }
      - when: { see: answered, op: get, key: "cart:alice" }
        says: "You have the receipt. Now choose B in *Send to*, and put."
        path: [ { get: { key: "cart:alice" } } ]
    good:
      - { get: { key: "cart:alice", via: B } }
      - { put: { key: "cart:alice", value: "milk, bread, tea", via: B } }

  - kind: question
    id: which-stays
    title: "Which one stays?"
    needs: { see: clock, key: "cart:alice", clock: "[(A,2),(B,1)]" }
    text: |
      A clock covers another one if it has at least the same number for every node. What is covered is old, and can go.
    ask: { about: winner, key: "cart:alice" }

  - kind: bet
    id: cem
    title: "Cem finds his phone"
    text: |
      Remember Cem? On his screen still stands `milk, bread`, and with it the receipt `[(A,2)]`. He has not seen your tea. He adds ham and saves at C.
    question: "Your version says [(A,2),(B,1)], Cem's will say [(A,2),(C,1)]. Which one is newer?"
    options:
      - text: "Yours: it was first"
        says: "Being first makes a version older, if anything. But Cem's does not know of yours, so it can't be said to replace it."
      - text: "Cem's: it was last"
        says: "It was last by the clock on the wall, but Cem did not know of your tea. If his version won, your tea would be gone and nobody would notice."
      - text: "Neither: both stay"
        right: true
        says: "Compare pair by pair. B: yours 1, Cem's 0. C: yours 0, Cem's 1. Each has something that the other lacks, so neither covers the other. They are *concurrent*, and versions that stand side by side like this are called *siblings*."
      - text: "Cem's put is refused, since his receipt is old"
        says: "A put is always taken. The old receipt only says what Cem had seen."
    reveal:
      - { put: { key: "cart:alice", value: "milk, bread, ham", as: cem, via: C } }
      - { wait: 1s }
    holds:
      see: all
      of:
        - { see: siblings, key: "cart:alice", count: 2 }
        - { see: clock, key: "cart:alice", clock: "[(A,2),(C,1)]" }

  - kind: bet
    id: receipt
    title: "One receipt for both"
    text: |
      Dan reads the cart. He gets both versions, your tea and Cem's ham, and *one* receipt.
    question: "What stands on Dan's receipt?"
    options:
      - text: "[(A,2)], what both have in common"
        says: "With that receipt Dan would replace only the old `milk, bread`. It has to cover what he has seen now."
      - text: "[(A,2),(B,1),(C,1)]"
        right: true
        says: "Take the greater number of each node. This covers your version and Cem's: whoever gives it back has seen both."
      - text: "[(A,4),(B,1),(C,1)]"
        says: "Numbers are not added up: both versions count the same two writes of A."
    reveal:
      - { get: { key: "cart:alice", as: dan, via: A, r: 3 } }
      - { wait: 300ms }
    holds: { see: answered, op: get, key: "cart:alice", versions: 2 }

  - kind: do
    id: settle
    title: "Settle it at A"
    text: |
      In *Send a request* press *Get* for `cart:alice`: two values. Choose A in *Send to* and put `milk, bread, tea, ham`.

      In the picture the two branches run together again. Nobody's shopping was lost.
    allow: [get, put]
    check:
      see: all
      of:
        - { see: put_with_context, key: "cart:alice" }
        - { see: answered, op: put, key: "cart:alice", coordinator: A }
        - { see: siblings, key: "cart:alice", count: 1 }
    otherwise: "Press *Get*, choose A in *Send to*, and put one value that holds all."
    mistakes:
      - when:
          see: all
          of:
            - { see: answered, op: put, key: "cart:alice" }
            - { see: siblings, key: "cart:alice", count: 2 }
        says: "Two versions still stand there: your put carried a receipt from before Cem's. Get first, so that your receipt covers both; then put."
        path: [ { put: { key: "cart:alice", value: "milk, bread, tea, ham", via: A } } ]
      - when: { see: answered, op: put, key: "cart:alice" }
        says: "One version is left: well settled. Only the paper's picture needs A. Press *Get* and put once more, with A in *Send to*."
        path:
          - { get: { key: "cart:alice", r: 3 } }
          - { put: { key: "cart:alice", value: "milk, bread, tea, ham", via: B } }
      - when: { see: answered, op: get, key: "cart:alice" }
        says: "You have both, and a receipt for both. Put one cart that holds everything."
        path: [ { get: { key: "cart:alice", r: 3 } } ]
    good:
      - { get: { key: "cart:alice", via: A, r: 3 } }
      - { put: { key: "cart:alice", value: "milk, bread, tea, ham", via: A } }
      - { wait: 500ms }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.4", "6.3"]
    text: |
      You have drawn figure 3 of the paper, which says D1 to D5 for v1 to v5: two versions at one node, two more from the second one that did not know of each other, and the fifth, which
      settles them. (For each time that you saved again there is one box more.)

      The tally is called a *vector clock*: a list of pairs of a node and a number. If every number of one clock is at most that of the other, the first is an ancestor and can go.
      If not, both stay, and the client, who knows what a cart is, puts them together.

      Does that happen often? In one day at Amazon 99.94 % of the reads of shopping carts saw exactly one version. More than one came from programs that wrote at the same time, hardly ever from failures.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Get `cart:alice`, press *Forget*, then put `soap` at B. How many versions are left, and what does the clock of the new one say that you had seen?"
      - "In *Inject faults* part B from the others, then put at B and at A. What do the clocks say?"
      - "When two siblings stand in the picture, settle them in *Resolve siblings* below it."
