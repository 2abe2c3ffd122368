# The preference list of cart:family is A, B, C, D, E, as in the figures. Ann uses A, and Bob uses C.
# An optional slide never writes, so both versions of the lecture tell the same story.
# Emphasis defines a term, which no earlier slide may use.
# A vote's title is its question, and its text is a premise of one line, which stays on screen with the answer.
# Addresses contain slide numbers, so mark a new slide as inserted.
dynamokv_lesson: 1
id: dynamo-lecture
lecture: true
number: 99
title: "Dynamo"
summary: "One shopping cart survives slow links, crashes and a partition, and each remedy has a cost."
speed: 0.2
scenario:
  dynamokv: 2
  name: dynamo-lecture
  summary: "Five nodes store the cart that Ann and Bob share. The link from A to C is slow."
  seed: 1
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 2 }
    coordinator: any_replica
    hints: { fallback_after: 600ms, replay_every: 2s }
    failure_detector: { kind: timeout, after: 8s }
    anti_entropy: { every: 1h, leaves: 64, scrub_every: 1h }
    timeout: 2s
  network:
    latency: 50ms
    links: [ { from: A, to: C, latency: 300ms } ]
  background: # Other carts with the same replicas. They are written only to fill the Merkle trees.
    get: 0
    keys: [
      "cart:3", "cart:11", "cart:12", "cart:16", "cart:20", "cart:22", "cart:25", "cart:26", "cart:27",
      "cart:31", "cart:36", "cart:39", "cart:42", "cart:44", "cart:46", "cart:47", "cart:48", "cart:53",
      "cart:60", "cart:61", "cart:63", "cart:68", "cart:70", "cart:71", "cart:73", "cart:74", "cart:75" ]
steps:
  - kind: hook
    id: title
    inserted: true
    title: "Dynamo: Amazon's Highly Available Key-value Store"
    text: "A paper by Giuseppe DeCandia and others, SOSP 2007. Each chapter follows the sections on the right."
    lasts: 0s

  - kind: hook
    id: problem
    title: "At Amazon's scale, some server is always down"
    text: >-
      Yet "Add to cart" must always work, because a rejected write can cost a sale.
      Amazon built the Dynamo data store for this.
    figure: outages
    play: [ { load: { rate: 0/s } } ]
    picture: { shows: ["10,000 servers over 99.9%"] }

  - kind: hook
    id: cart
    title: "Ann and Bob share one shopping cart"
    text: >-
      Ann writes it with `put`, and Bob reads it with `get`.
      One server, or *node*, stores it under a name, the *key* `cart:family`.
    views: [flow]
    shows: { key: "cart:family", tokens: false }
    play:
      - { put: { key: "cart:family", value: milk, as: ann, via: A, n: 1, w: 1 } }
      - { wait: 100ms }
      - { get: { key: "cart:family", as: bob, via: A, n: 1, r: 1 } }
      - { wait: 60ms }
    picture: { shows: ["put cart:family milk", "Response: milk"] }

  - kind: hook
    id: replicas
    title: "One copy is not enough"
    text: "Disks fail. So our *cluster* of five nodes keeps each key on *N* = 3 of them, the key's *replicas*."
    figure: replication
    positions: [0, 2]
    picture: { shows: ["3 copies"] }

  - kind: hook
    id: placement
    chapter: "Consistent hashing"
    paper: ["4.2", "4.3"]
    title: "Where does a key live?"
    text: "There are millions of carts. Every node must be able to find this one, even while the cluster grows."
    lasts: 0s

  - kind: hook
    id: modulo
    title: "With the obvious rule, a new node moves most keys"
    text: >-
      A *hash* turns a key into a number. Its remainder, `hash mod 5`, picks one of five nodes.
      A sixth node changes most remainders.
    figure: modulo
    picture: { shows: ["hash mod 5", "hash mod 6"] }

  - kind: hook
    id: ring
    title: "Consistent hashing puts nodes and keys on a ring"
    text: "Bend the range of hashes into a *ring*. Each node takes random positions on it, called *tokens*."
    figure: ring
    positions: [0, 1]
    picture: { shows: ["cart:family"] }

  - kind: bet
    id: walk
    title: "Which nodes store the cart?"
    text: "A key belongs to the next N = 3 different nodes clockwise from its position."
    figure: ring
    positions: [1, 2]
    question: "Which nodes store the cart?"
    options:
      - { text: "C, E and D", says: "Those come before the key. Clockwise, the tokens belong to A, B and C." }
      - { text: "A, B and C", right: true, says: "Every node knows the tokens, so it finds these replicas without asking." }
      - { text: "A, C and E", says: "Those are nearest, but the walk goes only clockwise." }
    reveal: # Copies the cart from A to its other replicas.
      - { command: { node: A, exchange_with: B } }
      - { wait: 1s }
      - { command: { node: B, exchange_with: C } }
      - { wait: 1s }
    holds: { see: held_by, key: "cart:family", nodes: [A, B, C] }
    picture: { hides: ["The replicas are"] }
    picture_then: { shows: ["The replicas are A, B, C"] }

  - kind: hook
    id: few-moves
    title: "On the ring, a new node moves few keys"
    text: >-
      Suppose one token per node, and one copy per key. Node F takes over only the arc before its token. All other
      keys stay.
    figure: consistent_hashing
    positions: [3]
    picture: { shows: ["hash ring"] }

  - kind: hook
    id: shares
    optional: true
    title: "Random tokens cut the ring unevenly"
    text: >-
      Each node (inside) owns the arcs of its color, which end at its tokens. With two tokens each, some own far
      more than others.
    views: [ring]
    shows: { tokens: true, owners: true, earlier_request: false }
    lasts: 0s
    picture: { shows: ["of the ring"] }

  - kind: hook
    id: placement-cost
    title: "The cost: an even load takes many tokens"
    text: >-
      The bars count all three copies of each key. Many tokens, or *virtual nodes*, even them out, but every node
      must list them all.
    shows: { owners: false, tokens: false }
    figure: virtual_nodes
    positions: [1, 3]
    picture: { shows: ["Tokens per node: 256"] }

  - kind: hook
    id: quorums
    chapter: "Quorums"
    paper: ["4.5"]
    title: "How many replicas must answer?"
    text: "The cart now has three replicas: A, B and C. Ann wants to change it, and she does not want to wait."
    lasts: 0s

  - kind: hook
    id: wait-for-all
    title: "Waiting for every replica is slow"
    text: >-
      Ann adds jam. Node A is her *coordinator*: it sends the write on, and collects the answers.
      Its link to C is slow.
    views: [flow]
    play:
      - { put: { key: "cart:family", value: "milk, jam", as: ann, via: A, w: 3 } }
    picture: { shows: ["OK after 350 ms"] }

  - kind: hook
    id: write-quorum
    title: "The coordinator can answer before the slowest replica"
    text: >-
      Ann swaps jam for rice. A waits for a *quorum* of *W* = 2 replicas, including itself. C gets the write later.
    play:
      - { put: { key: "cart:family", value: "milk, rice", as: ann, via: A, w: 2 } }
      - { wait: 250ms }
    picture: { shows: ["OK after 100 ms"] }

  - kind: bet
    id: stale
    title: "Just after Ann's OK, what does Bob read from C?"
    text: "Reads wait for *R* replicas. With W = R = 1, Ann will swap rice for figs."
    views: [ring]
    views_then: [flow]
    shows: { earlier_request: false }
    question: "Just after Ann's OK, what does Bob read from C?"
    options:
      - { text: "`milk, figs`", says: "The write is still on its way to C." }
      - { text: "`milk, rice`", right: true, says: "This read is *stale*. *Eventual consistency* promises only that replicas agree after writes stop." }
      - { text: "An error", says: "C does not know that a write is on its way, so it answers." }
    reveal:
      - { put: { key: "cart:family", value: "milk, figs", as: ann, via: A, w: 1 } }
      - { wait: 130ms }
      - { get: { key: "cart:family", as: bob, via: C, r: 1 } }
      - { wait: 180ms }
    holds: { see: answered, op: get, value: "milk, rice" }
    picture: { shows: ["Holds milk, rice"], hides: [figs] }
    picture_then: { shows: ["put cart:family milk, figs", "stale read"] }

  - kind: hook
    id: eventually
    optional: true
    title: "Stale reads stop once the write has arrived everywhere"
    text: >-
      If Bob waits long enough, any replica gives him the new cart. Eventual consistency does not say how long that
      takes.
    figure: staleness
    positions: [0, 2, 4]
    picture: { shows: ["read at C: new"] }

  - kind: hook
    id: overlap
    title: "If R + W > N, every read meets the latest write"
    text: "Small quorums can miss each other. But with three replicas, two groups of two always share one."
    figure: quorums
    positions: [33, 35, 51] # Write to A and read from C; then also write to B; then also read from B.
    play: [ { wait: 1s } ]
    picture: { shows: ["always overlap"] }

  - kind: bet
    id: tune
    optional: true
    title: "Which R keeps Bob's reads from ever being stale?"
    text: "Suppose that writes must be as fast as possible, so W = 1."
    views: [ring]
    views_then: [flow]
    shows: { earlier_request: false }
    question: "Which R keeps Bob's reads from ever being stale?"
    options:
      - { text: "R = 1", says: "The write may be on either of the other two replicas." }
      - { text: "R = 2", says: "The write may be only on the third replica." }
      - { text: "R = 3", right: true, says: "Only 3 + 1 exceeds N = 3. Now the reader waits for the slow link." }
    reveal:
      - { get: { key: "cart:family", as: bob, via: C, r: 3 } }
    holds: { see: answered, op: get, quorum: 3, value: "milk, figs" }
    picture: { shows: ["Holds milk, figs"] }
    picture_then: { shows: ["after 350 ms"] }

  - kind: hook
    id: data-centers
    optional: true
    title: "Distance makes large quorums slow"
    text: >-
      Amazon spreads replicas over data centers, so that a cart survives losing one. Each increase in W waits for a
      more distant site.
    figure: data_centers
    positions: [0, 1, 2]
    picture: { shows: ["waits 80 ms"] }

  - kind: hook
    id: quorums-cost
    title: "The cost: every request waits for a second node"
    text: "From now on, W = R = 2. Ann swaps figs for ham. C is still behind, but Bob gets the new cart from B."
    views: [flow]
    play:
      - { put: { key: "cart:family", value: "milk, ham", as: ann, via: A } }
      - { wait: 40ms }
      - { get: { key: "cart:family", as: bob, via: C } }
      - { wait: 70ms }
    picture: { shows: ["Response: milk, ham"], hides: ["stale read"] }

  - kind: hook
    id: outages
    chapter: "Sloppy quorums and hinted handoff"
    paper: ["4.6"]
    title: "What if a replica is down?"
    text: "Every request now needs two of the cart's three replicas. But some server is always down."
    lasts: 1s

  - kind: hook
    id: strict
    title: "With two replicas down, Ann gets an error"
    text: >-
      She swaps ham for oil. A *strict quorum* counts only the cart's replicas. The small box counts their answers:
      one, but W = 2.
    views: [ring]
    speed: 1
    play:
      - { crash: { node: B, lose: memory } }
      - { crash: { node: C, lose: memory } }
      - { put: { key: "cart:family", value: "milk, oil", as: ann, via: A, sloppy: false } }
    picture: { shows: ["Node B: down", "Node C: down", "quorum missed"] }

  - kind: hook
    id: not-undone
    optional: true
    title: "An error does not undo the write"
    text: "Ann saw an error, yet A keeps her new cart. She cannot know what was stored, so she must read and try again."
    lasts: 0s
    picture: { shows: ["Holds milk, oil"] }

  - kind: hook
    id: fallback
    title: "A fallback node stands in for a replica"
    text: >-
      B is back, and Ann retries. To keep three copies, D stands in for C as a *fallback*. Its temporary copy is a
      *hint*.
    shows: { earlier_request: false }
    speed: 1
    play:
      - { restart: { node: B } }
      - { wait: 2500ms }
      - { get: { key: "cart:family", as: ann, via: A, n: 1, r: 1 } }
      - { put: { key: "cart:family", value: "milk, oil", as: ann, via: A } }
      - { wait: 700ms }
    picture: { shows: ["Node C: down", "Holds milk, oil (hint for C)"] }

  - kind: hook
    id: handoff
    title: "The hint goes to the replica when it returns"
    text: "C restarts. D delivers the missed write, and then deletes its own copy. This is *hinted handoff*."
    views: [flow]
    speed: 1.5
    play:
      - { restart: { node: C } }
      - { wait: 4s }
    picture: { shows: ["hint for C"] }

  - kind: bet
    id: sloppy
    title: "What happens to Ann's write?"
    text: "B and C will crash again. Ann will remove the oil, using a *sloppy quorum* with W = 2."
    views: [ring]
    shows: { earlier_request: false }
    speed: 0.5
    needs: { see: all, of: [ { see: replicas_agree }, { see: not, that: { see: hint } } ] }
    question: "What happens to Ann's write?"
    options:
      - { text: "It succeeds", right: true, says: "It uses the first three healthy nodes. Hints count toward W, so A and D make two." }
      - { text: "It gets an error again", says: "That quorum was strict. Now hints count toward W." }
      - { text: "It waits for a replica to return", says: "The coordinator turns to D and E instead." }
    reveal:
      - { crash: { node: B, lose: memory } }
      - { crash: { node: C, lose: memory } }
      - { put: { key: "cart:family", value: milk, as: ann, via: A } }
      - { wait: 100ms }
    holds: { see: answered, op: put }
    picture: { hides: ["hint for"] }
    picture_then: { shows: ["Holds milk (hint for B)", "Holds milk (hint for C)"] }

  - kind: bet
    id: read-hints
    optional: true
    title: "What does Ann get when she reads the cart?"
    text: "Only one of the cart's replicas is up. Ann reads with a sloppy quorum, and R = 2."
    shows: { earlier_request: false }
    speed: 1
    question: "What does Ann get when she reads the cart?"
    options:
      - { text: "An error", says: "Fallback nodes count toward R too." }
      - { text: "`milk, oil`", says: "Only the two crashed nodes hold that cart." }
      - { text: "`milk`", right: true, says: "The fallback nodes answer from their hints, so Ann can keep shopping." }
    reveal:
      - { wait: 1500ms }
      - { get: { key: "cart:family", as: ann, via: A } }
      - { wait: 100ms }
    holds: { see: answered, op: get, value: milk }
    picture: { shows: ["Node B: down", "Node C: down"] }
    picture_then: { shows: ["Response: milk."] }

  - kind: hook
    id: outages-cost
    title: "The cost: reads can be stale again"
    text: >-
      B and C restart, and answer Bob before the hints arrive. The answer from A comes too late. R + W > N no longer
      helps.
    play:
      - { restart: { node: B } }
      - { restart: { node: C } }
      - { get: { key: "cart:family", as: bob, via: C } }
    picture: { shows: ["Response: milk, oil", "stale read", "hint for C"] }

  - kind: hook
    id: partitions
    chapter: "CAP"
    paper: ["2.3"]
    title: "What if the network splits?"
    text: "The hints have arrived, and Ann and Bob both see `milk`. Next, every node stays up, but the network fails."
    play:
      - { wait: 5s }
      - { get: { key: "cart:family", as: bob, via: C } }
      - { get: { key: "cart:family", as: ann, via: A } }
      - { wait: 1s }

  - kind: hook
    id: split
    title: "Ann's write cannot reach the other side"
    text: >-
      A *partition* splits the nodes into groups that cannot communicate. Ann replaces milk with tea, but C never
      hears of it.
    speed: 0.5
    play:
      - { id: split, partition: { groups: [[A, B], [C, D, E]] } }
      - { put: { key: "cart:family", value: tea, as: ann, via: A } }
      - { wait: 300ms }
    picture: { shows: ["Holds tea", "Holds milk (old)"] }

  - kind: bet
    id: refuse
    optional: true
    title: "What does Bob get from a strict read?"
    text: "Bob's side has only one replica. He will read from C with a strict quorum, and R = 2."
    shows: { earlier_request: false }
    speed: 1
    question: "What does Bob get from a strict read?"
    options:
      - { text: "`tea`", says: "No node on his side has that cart." }
      - { text: "An error", right: true, says: "C cannot reach a second replica. Bob sees no stale cart, but he cannot shop." }
      - { text: "`milk`", says: "C needs a second replica before it answers." }
    reveal:
      - { get: { key: "cart:family", as: bob, via: C, sloppy: false } }
    holds:
      see: any
      of: [ { see: answered, op: get, outcome: failed }, { see: answered, op: get, outcome: unknown } ]
    picture: { shows: ["Holds milk (old)"] }
    picture_then: { shows: ["quorum missed"] }

  - kind: hook
    id: cap
    title: "CAP: during a partition, be consistent or available, not both"
    text: >-
      *Consistent*: reads see the latest write. *Available*: every running node answers. C must refuse Bob or, as
      here with R = 1, answer wrongly.
    play:
      - { get: { key: "cart:family", as: bob, via: C, r: 1, sloppy: false } }
      - { wait: 100ms }
    picture: { shows: ["Response: milk.", "stale read"] }

  - kind: bet
    id: both-sides
    title: "What does Dynamo do with Bob's write?"
    text: "Bob will add eggs to the `milk` that he read, using a sloppy quorum with W = 2."
    shows: { earlier_request: false }
    speed: 0.5
    question: "What does Dynamo do with Bob's write?"
    options:
      - { text: "Rejects it: his cart is stale", says: "No node on his side knows about Ann's write." }
      - { text: "Rejects it: too few replicas", says: "The fallback nodes D and E count toward W." }
      - { text: "Accepts it", right: true, says: "D and E stand in for the other side. Dynamo chooses to stay available." }
    reveal:
      - { put: { key: "cart:family", value: "milk, eggs", as: bob, via: C } }
      - { wait: 100ms }
    holds: { see: answered, op: put }
    picture: { hides: [eggs] }
    picture_then: { shows: ["Holds milk, eggs (hint for A)", "Holds tea"] }

  - kind: hook
    id: choice
    optional: true
    title: "The kind of quorum makes the choice"
    text: >-
      Imagine the same partition with an empty cart. A strict quorum gives Bob an error, as a bank might prefer. A
      sloppy quorum accepts both writes.
    figure: cap
    positions: [0, 1]
    picture: { shows: ["Both sides stay available"] }

  - kind: hook
    id: partitions-cost
    title: "The cost: the replicas disagree"
    text: "Ann and Bob were both told OK. One cart now has two *versions*, and neither includes the other's change."
    lasts: 0s
    picture: { shows: ["Holds tea", "Holds milk, eggs"] }

  - kind: hook
    id: conflicts
    chapter: "Vector clocks"
    paper: ["4.4"]
    title: "Which write is newer?"
    text: "When the network heals, `tea` will meet `milk, eggs`. The replicas must decide what to keep."
    lasts: 0s

  - kind: hook
    id: timestamps
    title: "Keeping the latest timestamp loses a write"
    text: >-
      In this smaller example, Ann writes `milk`, and then Bob writes `eggs`. One is discarded. If a node's clock is
      slow, the later write can lose.
    figure: clock_skew
    positions: [0, 3]
    picture: { shows: ["but lost"] }

  - kind: bet
    id: siblings
    title: "What does Ann's next read return?"
    text: "Ann and Bob each read `milk` before writing. The network will heal, and replicas will swap versions."
    shows: { earlier_request: false }
    speed: 3
    question: "What does Ann's next read return?"
    options:
      - { text: "`tea`", says: "Ann had not read Bob's version, so hers cannot replace it." }
      - { text: "Both versions", right: true, says: "A write replaces only what its writer has read, so Dynamo keeps both, as *siblings*." }
      - { text: "`milk, eggs`", says: "Bob had not read Ann's version, so his cannot replace it." }
    reveal:
      - { heal: { fault: split } }
      - { wait: 6s }
      - { command: { node: B, exchange_with: C } }
      - { wait: 1s }
      - { get: { key: "cart:family", as: ann, via: A } }
      - { wait: 1s }
    holds: { see: answered, op: get, versions: 2 }
    picture: { shows: ["Holds tea", "Holds milk, eggs"] }
    picture_then: { shows: ["2 siblings"] }

  - kind: hook
    id: counters
    inserted: true
    title: "A vector clock counts the writes that a version includes"
    text: >-
      A *vector clock* has one counter per coordinator. Two versions are *concurrent* if each is ahead in some
      counter. This example starts from zero.
    figure: clock_growth
    positions: [0, 1, 2, 3]
    picture: { shows: ["(A,2) (C,0)", "(A,1) (C,1)", "so they are concurrent"] }

  - kind: hook
    id: clocks
    title: "The siblings have concurrent clocks"
    text: >-
      A has coordinated nine writes to the family's cart, and C has coordinated one. Each sibling is ahead in one
      counter, so neither is newer.
    views: [versions]
    lasts: 0s
    picture: { shows: [tea, "milk, eggs", "(A,9)", "(C,1)", concurrent] }

  - kind: hook
    id: compare
    optional: true
    title: "Clocks are compared counter by counter"
    text: "Take any two clocks, X and Y. In each counter, one is ahead or both are equal. A missing counter is 0."
    figure: vector_clocks
    positions: [1, 3, 5]
    picture: { shows: ["both versions are kept"] }

  - kind: hook
    id: context
    optional: true
    title: "A read tells the app what it has seen"
    text: >-
      With the siblings, Ann gets a *context*: the larger of each counter, `[(A,9),(C,1)]`. Her next write sends it
      back, to say what it replaces.
    views: [ring]
    lasts: 0s
    picture: { shows: ["2 siblings", "(A,9),(C,1)"] }

  - kind: hook
    id: merge
    title: "The application merges the siblings"
    text: >-
      Ann's app writes the merged cart with a *context*: the highest counters that she read. A adds one, so this
      version replaces both siblings.
    views: [versions]
    play:
      - { put: { key: "cart:family", value: "milk, tea, eggs", as: ann, via: A } }
      - { wait: 400ms }
    picture: { shows: ["milk, tea, eggs"] }

  - kind: hook
    id: conflicts-cost
    title: "The cost: a removed item can come back"
    text: >-
      Ann had replaced milk with `tea` (left), but Bob kept the milk (right). The merged cart has milk again.
      Clocks cannot tell what shoppers meant.
    views: [versions]
    lasts: 0s
    picture: { shows: ["milk, tea, eggs"] }

  - kind: hook
    id: repair
    chapter: "Read repair and Merkle trees"
    paper: ["4.7", "5"]
    title: "How do replicas catch up?"
    text: "Ann removes the milk again while C is down, so D keeps a hint. But a hint can be lost, too."
    play:
      - { crash: { node: C, lose: memory } }
      - { put: { key: "cart:family", value: "tea, eggs", as: ann, via: A } }
      - { wait: 1200ms }

  - kind: hook
    id: lost-hint
    title: "A lost hint leaves a replica stale"
    text: "D loses its disk, and the hint of Ann's write. C returns, and no node has a hint for it."
    views: [ring]
    speed: 0.5
    play:
      - { wait: 700ms }
      - { crash: { node: D, lose: disk } }
      - { wait: 500ms }
      - { restart: { node: C } }
      - { wait: 500ms }
    picture: { shows: ["Holds milk, tea, eggs (old)", "Node D: down", "hint for C lost"] }

  - kind: hook
    id: read-repair
    title: "A read repairs the stale replicas that it finds"
    text: "Bob reads through B, which compares the answers and sends the newer cart to C. This is *read repair*."
    views: [flow]
    play:
      - { restart: { node: D } }
      - { get: { key: "cart:family", as: bob, via: B } }
      - { wait: 101ms }
    picture: { shows: ["Response: tea, eggs"] }

  - kind: bet
    id: unread
    title: "Without a read, when does C catch up?"
    text: "Ann will remove the eggs. The message to C will be lost, and no node keeps a hint."
    views: [ring]
    views_then: [flow]
    shows: { earlier_request: false }
    speed: 0.2
    needs: { see: replicas_agree, key: "cart:family" }
    question: "Without a read, when does C catch up?"
    options:
      - { text: "When A sends it again", says: "A had its quorum, and has forgotten the request." }
      - { text: "When C asks for it", says: "C does not know that it missed a write." }
      - { text: "Never", right: true, says: "No node knows that C is stale. Replicas must compare their data in the background." }
    reveal:
      - { id: loss, cut: { from: A, to: [C] } }
      - { put: { key: "cart:family", value: tea, as: ann, via: A, sloppy: false } }
      - { wait: 250ms }
    holds: { see: all, of: [ { see: trees, left: B, right: C, keys: 1 }, { see: not, that: { see: hint } } ] }
    picture: { hides: ["(old)"] }
    picture_then: { shows: ["not delivered", "tea, eggs"] }

  - kind: hook
    id: tree
    title: "One hash can summarize many carts"
    text: >-
      A *Merkle tree* hashes each cart (k1 to k8), then each pair of hashes. Changing one cart changes one path to
      the top.
    figure: merkle_tree
    positions: [0, 4]
    play:
      - { wait: 2250ms }
      - { heal: { fault: loss } }
      - { wait: 3s }
      - { load: { rate: 20/s } }
      - { wait: 3s }
      - { load: { rate: 0/s } }
      - { wait: 2s }
    picture: { shows: ["4 of the 15 hashes changed"] }

  - kind: hook
    id: descent
    title: "Replicas follow the differing hashes to the stale cart"
    text: >-
      In *anti-entropy*, B and C compare trees in the background, and skip matching branches (=). Each bottom hash
      covers a key range, which may be empty.
    views: [merkle]
    shows: { node: B, with: C }
    lasts: 0s
    picture: { shows: ["1 key differs (cart:family)"] }

  - kind: bet
    id: transfer
    optional: true
    title: "Which cart do B and C keep?"
    text: "B has `tea` with the clock `[(A,12),(C,1)]`. C has `tea, eggs` with `[(A,11),(C,1)]`."
    views_then: [versions]
    shows: { earlier_request: false }
    speed: 1
    question: "Which cart do B and C keep?"
    options:
      - { text: "Both, as siblings", says: "Ann had seen the older cart, so there is no conflict." }
      - { text: "`tea`", right: true, says: "Ann wrote it after seeing the other version, so its clock is ahead: 12 against 11." }
      - { text: "`tea, eggs`", says: "The vector clocks decide, and that version is older." }
    reveal:
      - { command: { node: B, exchange_with: C } }
      - { wait: 1500ms }
    holds: { see: replicas_agree, key: "cart:family" }
    picture: { shows: ["1 key differs"] }
    picture_then: { shows: ["tea, clock [(A,12),(C,1)]", "tea, eggs, clock [(A,11),(C,1)]"] }

  - kind: hook
    id: repair-cost
    title: "The cost: when all carts differ, hashes only add traffic"
    text: "Every write must also update a tree. That work pays off in the usual case, when few carts differ."
    figure: merkle_cost
    positions: [0, 5]
    play:
      - { command: { node: B, exchange_with: C } }
      - { wait: 1500ms }
    picture: { shows: ["more than copying every cart"] }

  - kind: hook
    id: membership
    chapter: "Gossip"
    paper: ["4.8"]
    title: "Who is in the cluster?"
    text: "To find the cart, every node needs the list of nodes. A central list would be one more server that can fail."
    lasts: 3s

  - kind: hook
    id: newcomer
    title: "A new node joins, and most nodes do not know"
    text: "An operator adds node F, and tells only A. Each row shows what one node believes about the others."
    views: [gossip]
    play:
      - { join: { node: F, tokens: 2 } }
      - { wait: 20ms }
    picture: { shows: ["A sees F as joining", "B sees F as not yet known"] }

  - kind: hook
    id: gossip
    title: "News spreads like an epidemic"
    text: >-
      With *gossip*, each node calls one random node per second, and they swap lists. In this example, arrows show
      where each node first heard the news.
    figure: gossip
    positions: [0, 1, 2, 3, 4]
    play: [ { wait: 15s } ]
    picture: { shows: ["11 of 11"] }

  - kind: hook
    id: agreed
    optional: true
    title: "Soon, every node knows the new one"
    text: "The other five nodes now see F as up. No node was in charge, and no node had to reach all of the others."
    lasts: 0s
    picture: { shows: ["All nodes see each other as up."] }

  - kind: bet
    id: silence
    title: "What do the others do when C crashes?"
    text: "This example uses the paper's failure detector. A sends a write to C, and gets no answer."
    figure: request_timeout
    positions: [0, 1]
    question: "What do the others do when C crashes?"
    options:
      - { text: "Each marks it as down", right: true, says: "Each decides alone, after its own timeout, and a fallback takes over. C keeps its tokens." }
      - { text: "They vote on whether it failed", says: "No agreement is needed to use a fallback node." }
      - { text: "They remove it from the ring", says: "That would move its data. Only an operator removes a node." }
    reveal:
      - { crash: { node: C, lose: memory } }
      - { wait: 13s }
    holds: { see: opinion, node: A, peer: C, is: down }
    picture: { shows: ["no answer"], hides: ["marked down"] }
    picture_then: { shows: ["no answer", "C marked down", "D takes over"] }

  - kind: hook
    id: phi
    optional: true
    title: "The longer the silence, the stronger the suspicion"
    text: >-
      Unlike the paper, Cassandra gossips regular *heartbeats* and computes a suspicion level, *phi*. Only one heartbeat
      in 10,000 arrives after phi reaches 4.
    figure: phi
    positions: [0, 2]
    picture: { shows: [suspected] }

  - kind: hook
    id: membership-cost
    title: "The cost: a node's beliefs can be out of date"
    text: >-
      C is running again, but A considers it down until C answers a periodic retry. Meanwhile, writes still go to the
      fallback node.
    figure: request_timeout
    positions: [2, 3]
    play:
      - { restart: { node: C } }
      - { wait: 20ms }
    picture: { shows: ["up again", "C answers a retry"] }

  - kind: recap
    id: recap
    title: "Dynamo keeps the cart writable, and pays for it"
    text: "These costs suit a shopping cart. Would you accept them for a bank balance?"
    terms:
      - { term: "Consistent hashing", means: "An even load takes many tokens" }
      - { term: "Quorums", means: "Requests wait for a second node" }
      - { term: "Sloppy quorums and hinted handoff", means: "Reads can be stale" }
      - { term: "Staying available in a partition", means: "Replicas disagree" }
      - { term: "Vector clocks and merging", means: "Removed items can come back" }
      - { term: "Read repair and Merkle trees", means: "Hashes add work and traffic" }
      - { term: "Gossip", means: "Beliefs can be out of date" }
