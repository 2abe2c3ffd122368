# cart:eva lives on B, C and D. In its range D and C share 37 carts; the way to the one that differs takes 264 bytes, and a copy 11,685. The picture tells that, so it comes after the bet.
dynamokv_lesson: 1
id: merkle-trees
number: 9
title: "Healing unasked: Merkle trees"
summary: "How two nodes find out what differs between thousands of carts, without sending the carts."
minutes: 25
paper: ["4.7"]
speed: 1
views: [ring]
scenario:
  dynamokv: 1
  name: merkle-trees
  summary: "Five nodes, two hundred carts; hints and read repair are off, so that only the trees can heal."
  seed: 9
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 4 }
    hints: off
    read_repair: off
    gossip: off
    anti_entropy: { every: 1h, leaves: 1024, scrub_every: 1h }
    timeout: 2s
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    clients: 8
    start: 100ms
    stop: 6s
    rate: { open: 50/s }
    keys: { count: 200 }
    mix: { put: 1 }
    put: { value_bytes: 300 }
captions:
  - { on: { event: exchange.started }, says: "Two nodes compare their trees: first the roots, then only what lies below roots that differ." }
  - { on: { event: exchange.differs }, says: "They have found a cart in which they differ." }
  - { on: { event: exchange.ended }, says: "The comparison is over. What it cost stands below the trees, at *Last comparison*." }
steps:
  - kind: hook
    id: watch
    title: "Two hundred carts"
    lasts: 10s
    text: |
      Five nodes take in two hundred carts. In the last lessons a node that had missed something got it back by hints, or because somebody read it: a read that meets an old copy
      mends it, which is called read repair. Here both are switched off. Think of a cart that nobody reads for a month, and of a stand-in that died with its hints: such things are left over.

      After six seconds the customers are gone, and it is quiet.

  - kind: bet
    id: missed
    title: "D misses one cart"
    shows: { key: "cart:eva", node: D, with: C }
    text: |
      D loses its power. Eva puts `tea` into `cart:eva`, whose homes are B, C and D. Two of them say yes, so she hears “acknowledged”. Then D starts again. Nobody reads `cart:eva`. Ten seconds
      pass.
    question: "What do D and C hold now?"
    options:
      - text: "The same: C gives D what it missed as soon as D is back"
        says: "That would be a hint, and hints are off. C does not even know that D has missed anything: it heard “acknowledged” and forgot."
      - text: "Two copies of `cart:eva` are there, D has none, and nobody knows"
        right: true
        says: "The line above the ring says it: D does not have the cart yet. The picture knows that; the nodes do not, for they have not compared."
      - text: "D notices that it was away and asks everybody for everything"
        says: "It does not know what it has missed, and asking for everything would send hundreds of carts for the sake of one."
    reveal:
      - { crash: { node: D, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:eva", value: tea, as: eva, via: A } }
      - { wait: 3s }
      - { restart: { node: D } }
      - { wait: 10s }
    holds: { see: trees, left: D, right: C, keys: 1 }

  - kind: bet
    id: price
    title: "Find the one"
    views: [ring]
    views_then: [merkle]
    shows: { key: "cart:eva", node: D, with: C }
    text: |
      D and C look at one range of the ring after the other. In the range of `cart:eva` they have 37 carts in common. One differs, and they don't know which. They could send each other all of
      them: about 11,700 bytes.

      Instead each has a tree for each range that it keeps. At its lowest level stand the *leaves*. A leaf is a *hash* of a few carts: a short number that changes when any of them changes. Above
      each two hashes stands a hash of these two, and the one at the top is the *root*. If two roots are equal, all below is equal, and nobody has to look.
    question: "How many bytes do they need to find the cart that differs?"
    options:
      - text: "About 11,700: to compare carts you have to see them"
        says: "To compare it is enough to see hashes. Equal hashes mean equal carts, and of those there are almost all."
      - text: "About 600: one hash for each of the 37 carts"
        says: "Better, but it grows with the carts: with a million of them a million hashes. The tree skips whole branches."
      - text: "About 260: the roots, and the way down to one leaf"
        right: true
        says: "264 bytes, as the line above the picture says. The red way leads from the roots to the leaf of the cart. What is the same is not looked into. With a million carts it would be a few levels more."
      - text: "16: one hash, equal or not"
        says: "That says *that* they differ, not *where*."
    reveal:
      - { command: { node: D, compare_with: C } }
      - { wait: 3s }
    holds: { see: compared, left: D, right: C, dry_run: true }

  - kind: do
    id: preview
    title: "Look, without touching"
    views: [merkle]
    shows: { node: D, with: B }
    text: |
      Do it yourself. B is the third home of `cart:eva`, and the view *Merkle* shows D and B now. Press *Preview* above the trees. A preview only looks: nothing is changed.

      Read the line that appears at the top for a moment; its numbers stay below the trees. How many carts differ, how many hashes and bytes, and how many a copy would take? The line counts all ranges that D and B share,
      with the lists of keys that they sent; the picture shows only the range of `cart:eva`.
    allow: [get, repair]
    check: { see: compared, left: D, right: B, dry_run: true, at_least: 0 }
    otherwise: "Nothing was compared yet. Choose D and B in the view *Merkle*, and press *Preview* above the trees."
    mistakes:
      - when: { see: compared, left: D, right: B, at_least: 0 }
        says: "That was *Repair*: it has not only looked, it has mended. No harm done. Press *Preview* now, and see that nothing differs any more."
        path:
          - { command: { node: D, exchange_with: B } }
          - { wait: 3s }
      - when: { see: event, that: { event: exchange.ended } }
        says: "You have compared two others. Choose D and B."
        path:
          - { command: { node: A, compare_with: E } }
          - { wait: 3s }
      - when: { see: answered, op: get }
        says: "A get asks for one cart whose name you know. The trees are for the case that nobody knows which."
        path: [ { get: { key: "cart:eva" } } ]
    good:
      - { command: { node: D, compare_with: B } }
      - { wait: 3s }

  - kind: do
    id: even-out
    title: "Heal it"
    views: [merkle]
    shows: { node: D, with: C }
    needs: { see: trees, left: D, right: C, keys: 1 }
    text: |
      The picture shows D and C again. Press *Repair*, beside *Preview*. The comparison runs again, and this time what differs travels: one cart.

      Afterwards nothing is red any more: the two roots are equal, and so is all below them.
    allow: [repair]
    check: { see: all, of: [ { see: compared, left: D, right: C, at_least: 0 }, { see: trees, left: D, right: C, keys: 0 } ] }
    otherwise: "D and C still differ. Choose them in the view *Merkle*, and press *Repair* above the trees."
    mistakes:
      - when: { see: all, of: [ { see: event, that: { event: versions.stored, node: D, key: "cart:eva" } }, { see: trees, left: D, right: C, keys: 0 } ] }
        says: "You have evened out two others, and D got its cart from B. D is whole by now. Do D and C all the same, and see what it costs when nothing differs."
        path:
          - { command: { node: D, exchange_with: B } }
          - { wait: 3s }
      - when: { see: compared, left: D, right: C, dry_run: true, at_least: 0 }
        says: "You have only looked: that was *Preview*. Press *Repair*."
        path:
          - { command: { node: D, compare_with: C } }
          - { wait: 3s }
      - when: { see: event, that: { event: exchange.ended } }
        says: "You have compared two others. Choose D and C, and press *Repair*."
        path:
          - { command: { node: D, exchange_with: E } }
          - { wait: 3s }
    good:
      - { command: { node: D, exchange_with: C } }
      - { wait: 3s }

  - kind: bet
    id: all-gone
    title: "A loses everything"
    views: [merkle]
    shows: { node: A, with: C }
    text: |
      Somebody drops the disk of A. A new one is put in, empty. A comes back and compares itself with C.
    question: "What are the trees worth now?"
    options:
      - text: "They save as much as before: a few hashes do"
        says: "A few hashes do when little differs. Here every single leaf differs, so the descent goes down everywhere."
      - text: "Nothing: all carts have to travel, and the hashes come on top"
        right: true
        says: "About 21,800 bytes were sent, and a copy of all would have been about 14,800. When everything differs a tree is only overhead. It is for the normal case, in which almost everything is equal."
      - text: "A can't be healed: its tree is gone too"
        says: "An empty node has an empty tree, and that can be compared like any other."
    reveal:
      - { crash: { node: A, lose: disk } }
      - { wait: 1s }
      - { restart: { node: A } }
      - { wait: 2s }
      - { command: { node: A, exchange_with: C } }
      - { wait: 6s }
    holds:
      see: all
      of:
        - { see: event, that: { event: exchange.ended, node: A } }
        - { see: not, that: { see: compared, left: A, right: C } }
        - { see: trees, left: A, right: C, keys: 0 }

  - kind: do
    id: whole
    title: "Make A whole"
    views: [merkle]
    shows: { node: A, with: B }
    text: |
      A has back what it shares with C. But it shares other carts with other nodes. Even A out with as many others as it takes, until every replica of every cart is the same.

      The picture shows A and B now: where something is red they still differ. Press *Repair*, then choose the next node in *with*.
    allow: [repair]
    check: { see: replicas_agree }
    otherwise: "Somewhere two replicas still differ. Look in *Merkle* for a pair whose roots are not equal, and even it out."
    mistakes:
      - when: { see: compared, left: A, right: C, at_least: 0 }
        says: "A and C are even already. What A lacks now, C never had."
        path:
          - { command: { node: A, exchange_with: C } }
          - { wait: 4s }
      - when: { see: event, that: { event: exchange.ended } }
        says: "Good, but there is more. Each pair of nodes has its own carts in common: go through them all."
        path:
          - { command: { node: A, exchange_with: E } }
          - { wait: 4s }
    good:
      - { command: { node: A, exchange_with: B } }
      - { wait: 6s }
      - { command: { node: A, exchange_with: D } }
      - { wait: 6s }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.7"]
    text: |
      Hints are for outages that pass. For what they can't catch Dynamo has *anti-entropy*: replicas compare themselves with each other all the time, in the background, without being
      asked. A *Merkle tree* makes that cheap. Its leaves are hashes of keys, every node above is a hash of its children. Equal roots: done. Different roots: only the branches that differ are
      followed. So two nodes send little when little differs.

      Each node keeps one tree for each range of keys that it replicates, and two nodes compare the ranges that they share. The price: when a node joins or leaves, ranges change,
      and many trees have to be computed anew. That is one reason why Dynamo went over to equal parts of the ring, as in lesson 3.

      Here you did by hand what the nodes otherwise do by themselves every ten seconds.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Crash D, put five carts, restart D, and preview it against each other node. How many leaves differ, and how many bytes is that?"
      - "Put the same value twice under one key. Do the hashes differ? Why should they?"
      - "Pause anti-entropy on C, then compare D with C by hand. What happens?"
