# The load of the ten nodes is 64 to 151 carts with strategy 1, 35 to 197 with strategy 2 and 99 to 127 with strategy 3; the mean is 111.
dynamokv_lesson: 1
id: even-load
number: 3
title: "Is the load even? Three strategies"
summary: "Why random places on the ring are uneven, and which of the paper's three ways to cut the ring is best."
minutes: 25
paper: ["6.2"]
speed: 2
views: [ring]
scenario:
  dynamokv: 1
  name: even-load
  summary: "Ten nodes, 372 carts."
  seed: 3
  until: 2h
  settle: 0
  cluster:
    nodes: [A, B, C, D, E, F, G, H, I, J]
    ring: { tokens: 8, strategy: 1, partitions: 80 }
    anti_entropy: off
    gossip: { every: 500ms, seeds: [A, B] }
    failure_detector: { kind: timeout, after: 5s }
    transfers: { strays_every: 3s }
  network:
    latency: { dist: lognormal, median: 20ms, sigma: 0.3 }
  workload:
    clients: 10
    start: 4s
    stop: 14s
    rate: { open: 100/s }
    keys: { count: 400 }
    mix: { put: 1 }
    retry: { max: 2, timeout: 3s }
captions:
  - { on: { event: transfer.started, node: X }, says: "X takes over what its many places give it." }
  - { on: { event: change.completed }, says: "The new ring counts." }
steps:
  - kind: hook
    id: watch
    title: "Ten nodes, 372 carts"
    lasts: 3s
    shows: { owners: true }
    text: |
      A shop bought ten equal computers. If the work is not spread evenly, nine of them idle while the tenth decides how slow the shop is. So a good spread is worth money.

      Every node stands on the ring at eight places, thrown like dice: that is *strategy 1*, the first that Dynamo had. Each stretch of the ring has the colour of the node that it belongs to. In a moment the customers come and fill 372 carts,
      each of which is kept three times. How many keys each node holds stands in the list *Nodes*, on the right.

      The paper calls a node *out of balance* when its load is more than 15 % above or below the mean.

  - kind: bet
    id: uneven
    title: "How even is chance?"
    text: |
      372 carts, three copies of each, ten nodes: the mean is about 112 copies a node. In balance is who has between 95 and 128.
    question: "How many of the ten nodes will be out of balance?"
    options:
      - text: "None: eighty random places even each other out"
        says: "They do, but slowly. With eight places a node the stretches between them are still very different. With 150 places it would be better, at a price that comes later."
      - text: "One, with bad luck"
        says: "Count the keys in the list of nodes. Luck has more spread than one thinks."
      - text: "About half of them"
        right: true
        says: "Five of ten. The fullest has 151 carts, the emptiest 64: one works more than twice as hard as the other, and both cost the same. *Balance*, below the ring, names the five at *Keys stored*."
      - text: "All ten"
        says: "Some come close to the mean by chance. Half are outside."
    reveal: [ { wait: 15s } ]
    holds: { see: balance, min_outside: 5, max_efficiency: 0.8 }

  - kind: bet
    id: strategies
    title: "Three ways to cut the ring"
    text: |
      The people of Amazon tried three ways:

      *Strategy 1*: each node throws its places on the ring, and the stretches between them are its parts. Place and part are one.

      *Strategy 2*: the ring is cut into equal parts beforehand. Each node throws places, and a part belongs to whoever comes next.

      *Strategy 3*: the ring is cut into equal parts, and every node gets *as many parts* as the others.

      All three get the same room for remembering who has what. The picture goes on showing strategy 1; the other two are simulated out of sight when you have answered, which takes some seconds. The measure is *efficiency*: the mean load divided by the highest. 1 is perfect. The same customers come again with the same carts,
      once for each strategy.
    question: "Which one is the best, and which the worst?"
    options:
      - text: "1 is the best, 3 the worst: what is rigid can't adapt"
        says: "Dice do not adapt, they scatter. Strategy 3 does not throw dice at all for how much a node gets."
      - text: "3 is the best, 1 the worst: it gets better step by step"
        says: "So one would think, and so did they. But strategy 2 pays for its list of parts with fewer places to throw, and fewer throws scatter more."
      - text: "3 is the best, 2 the worst"
        right: true
        says: "Here: 3 has about 0.87, 1 about 0.73, 2 about 0.56. The paper's figure 8 has the same order. Strategy 2 was only ever meant as a step on the way from 1 to 3."
      - text: "All about the same: the carts are random anyway"
        says: "The carts are, and they scatter a little too. But where a node has twice as much of the ring it gets twice as many of them."
    reveal:
      - { put: { key: "cart:zoe", value: tea, as: zoe } }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "cart:zoe" }
        - { see: balance, min_efficiency: 0.67, max_efficiency: 0.8 }
        - { see: same_seed, with: { cluster.ring.strategy: 3 }, that: { see: balance, min_efficiency: 0.84, max_outside: 2 } }
        - { see: same_seed, with: { cluster.ring.strategy: 2, cluster.ring.tokens: 3, cluster.ring.partitions: 50 }, that: { see: balance, max_efficiency: 0.65 } }

  - kind: do
    id: heavy
    title: "A node that is too heavy"
    text: |
      The number of places is a weight: who has twice as many gets twice as much. That is meant for machines of different strength. It can also go wrong.

      Scroll down to *Members*, the last panel of the page: write `X` into *New node* and `150` into *Tokens*, as if it were a giant: the others have eight. Press *Plan join*, and look at the plan *before* you commit: what will X
      have? Then press *Commit* and see it happen. Compare the keys of X with those of the others in the list *Nodes*.
    allow: [members]
    check: { see: balance, node: X, min_times: 2 }
    otherwise: "X is not there yet. Write `X` into *New node* and `150` into *Tokens* in the panel *Members* at the end of the page, and press *Plan join*."
    mistakes:
      - when: { see: event, that: { event: placement.changed } }
        says: "The change is under way, and X takes over its carts. Give it some seconds of the cluster's time."
        path:
          - { start: { node: X } }
          - { command: { node: A, stage_join: { node: X } } }
          - { command: { node: A, plan: commit } }
          - { wait: 500ms }
      - when: { see: node, node: X, is: up }
        says: "The join is planned, and nothing has moved yet. Have you read the plan? Then press *Commit*."
        path:
          - { start: { node: X } }
          - { command: { node: A, stage_join: { node: X } } }
          - { wait: 1s }
    good:
      - { start: { node: X } }
      - { command: { node: A, stage_join: { node: X } } }
      - { command: { node: A, plan: commit } }
      - { wait: 15s }

  - kind: bet
    id: others
    title: "And if X dies?"
    text: |
      X now has about 360 keys. The mean of the eleven nodes is about 102, so X bears three and a half times the mean: it is a home of nearly every cart. It dies. The carts are written and read on.
    question: "What do the customers notice?"
    options:
      - text: "Nearly everything is gone"
        says: "Every cart that X has is on two other nodes as well: three *different* nodes keep it, however many places one of them has."
      - text: "Little: two other homes have each cart, and they answer"
        right: true
        says: "A walk on the ring counts every node only once. So even a giant is never more than one of the three homes of a cart."
      - text: "All puts fail until X is back"
        says: "W = 2: the two other homes say yes, and a stand-in keeps X's copy."
    reveal:
      - { crash: { node: X, lose: memory } }
      - { wait: 7s }
      - { put: { key: "cart:zoe", value: "tea, rice", as: zoe, via: A } }
      - { get: { key: "key-0007", as: zoe, via: A } }
    holds:
      see: all
      of:
        - { see: node, node: X, is: down }
        - { see: answered, op: put, key: "cart:zoe" }
        - { see: answered, op: get, key: key-0007, versions: 1 }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["6.2"]
    text: |
      Random places have three faults, the paper says. The load is uneven. A newcomer must get its parts from others, who have to look through their data for what falls into them, which took almost
      a day in busy times. And the trees of lesson 9 have to be computed anew, because the borders of the parts change.

      Strategy 3 cuts the ring into Q equal parts, and each of S nodes holds Q/S of them. The borders never move, so a part can be copied as one file, and its tree stays valid. Who leaves hands its
      parts out, who comes takes some. It has the best balance, and needs the least memory for it: figure 8 shows efficiency over the size of what a node has to know. The price: who takes
      which part has to be kept straight when members change.

      The page *Experiments* measures figure 8 with thirty nodes.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Restart X and plan that it leaves. Who gets its carts, and is the load as before?"
      - "Put one key thirty times. Does the number of carts of a node change? Which load does this measure not see?"
      - "Open this run in the Lab, save it as a scenario, set 150 places for all, and compare."
