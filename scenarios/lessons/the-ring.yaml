# Five places a node: with seven nodes each place can still be seen. cart:lena and cart:work live on B, C and A, cart:05 on C, A and D, cart:09 on C, D and A.
# Of the twelve carts Z gets 02, 03, 06, 09, 11 and 12: with other names it gets others.
dynamokv_lesson: 1
id: the-ring
number: 2
title: "The ring: who keeps what"
summary: "Where a key lives, why every node stands on the ring many times, and what moves when a node joins."
minutes: 25
paper: ["4.2", "4.3", "4.9"]
views: [ring]
scenario:
  dynamokv: 1
  name: the-ring
  summary: "Five nodes on a ring, twelve carts, and two quiet customers."
  seed: 2
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 5 }
    anti_entropy: off
    gossip: { every: 500ms, seeds: [A, B] }
    failure_detector: { kind: timeout, after: 5s }
    transfers: { strays_every: 3s }
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    clients: 2
    start: 2s
    rate: { open: 0.7/s }
    keys: { names: ["cart:01", "cart:02", "cart:03", "cart:04"] }
    mix: { get: 1 }
    retry: { max: 2, timeout: 3s }
    script:
      - { at: 100ms, id: p01, client: shop, put: { key: "cart:01", value: tea } }
      - { at: 200ms, id: p02, client: shop, put: { key: "cart:02", value: milk } }
      - { at: 300ms, id: p03, client: shop, put: { key: "cart:03", value: bread } }
      - { at: 400ms, id: p04, client: shop, put: { key: "cart:04", value: eggs } }
      - { at: 500ms, id: p05, client: shop, put: { key: "cart:05", value: ham } }
      - { at: 600ms, id: p06, client: shop, put: { key: "cart:06", value: rice } }
      - { at: 700ms, id: p07, client: shop, put: { key: "cart:07", value: salt } }
      - { at: 800ms, id: p08, client: shop, put: { key: "cart:08", value: jam } }
      - { at: 900ms, id: p09, client: shop, put: { key: "cart:09", value: nuts } }
      - { at: 1000ms, id: p10, client: shop, put: { key: "cart:10", value: beer } }
      - { at: 1100ms, id: p11, client: shop, put: { key: "cart:11", value: figs } }
      - { at: 1200ms, id: p12, client: shop, put: { key: "cart:12", value: oil } }
captions:
  - { on: { event: operation.coordinating, node: B, key: "cart:lena" }, says: "B is the first node that you meet clockwise from cart:lena, so B coordinates." }
  - { on: { event: operation.coordinating, node: A, key: "cart:05" }, says: "A, the second node on the list of cart:05, coordinates." }
  - { on: { event: operation.coordinating, node: D, key: "cart:09" }, says: "D, the second node on the list of cart:09, coordinates." }
  - { on: { event: transfer.started, node: Z }, says: "Z asks for the carts that will be its own. Until it has them all, the old homes go on answering." }
  - { on: { event: transfer.completed, node: Z }, says: "Z has everything from this node." }
  - { on: { event: change.completed }, says: "Everybody is ready: from now on the new ring counts." }
  - { on: { event: member.changed, owner: Y }, says: "Somebody has just heard of Y. Nodes tell each other, two at a time." }
steps:
  - kind: hook
    id: watch
    title: "Where does a cart live?"
    lasts: 5s
    shows: { key: "cart:09" }
    text: |
      Five nodes keep twelve carts, and each cart is kept three times. Nobody has a list of which cart is where. Still every node can say it at once. How?

      Every name is turned into a number, always the same one: a *hash*. The numbers lie on a circle, the *ring*. The nodes stand on the same ring,
      each at five places: the small marks in its shape and colour. (The big circles inside only say who there is.)

      Find the dot named `cart:09`. Walk clockwise from it: first comes a triangle, C, then a diamond, D, then a circle, A. These three keep the cart.

      Each small stroke outside the ring is another cart. `cart:08` lies at the top: neighbours in the shop are no neighbours on the ring.

  - kind: bet
    id: homes
    title: "Three homes"
    shows: { asks: "cart:lena" }
    text: |
      The places of a node look thrown like dice. They are called *virtual nodes*: here each real node has five.

      Now find the dot named `cart:lena`: at the upper left, a little before three squares. Walk clockwise from there: the first place you meet is a square, B. So are the second and the third. Then comes a triangle, C, and then
      a circle, A.
    question: "Which nodes keep `cart:lena`?"
    options:
      - text: "Three times B: the first three places are B's"
        says: "Three copies on one computer die together. So a walk passes over every place of a node that it has met already."
      - text: "B, C and A"
        right: true
        says: "The first three *different* nodes: this is the *preference list* of the cart. B, the first of them, *coordinates*: a put or a get that comes to a node without the cart is passed on to B, and B does the work. Below the ring stands the walk, step by step."
      - text: "Once B: the cart is its business"
        says: "Then B could not break without Lena losing her cart. N = 3 says: three nodes."
      - text: "That depends on who is asked first"
        says: "Then nobody would find it again. Everybody computes the same list from the name alone."
    reveal:
      - { put: { key: "cart:lena", value: tea, as: lena, via: D } }
      - { wait: 1s }
    holds: { see: held_by, key: "cart:lena", nodes: [A, B, C] }

  - kind: do
    id: at-b
    title: "Find a cart for B"
    text: |
      A node that keeps a cart does the work of a put itself. One that does not keep it passes the put on to the first node of the list.

      Put a cart of which B is the *first* node. You can't choose the place of a name on the ring, but you can try names: write one into *Key*, press Enter, and look which
      node gets the number 1. As soon as it is B, write something into *Value*, choose in *Send to* a node without a number, and press *Put*. The answer then
      says “B coordinated”.

      About every fourth name will do: by luck B has more of the ring than its fifth.
    allow: [put, get]
    check:
      see: any # a put that enters at a node without the cart comes to the first of the list
      of:
        - { see: answered, op: put, coordinator: B, via: A }
        - { see: answered, op: put, coordinator: B, via: C }
        - { see: answered, op: put, coordinator: B, via: D }
        - { see: answered, op: put, coordinator: B, via: E }
    says: "Your put entered at a node that does not keep the cart. That node passed it on to B, the first on the cart's list, and B did the work."
    otherwise: "No cart whose first node is B was put yet. Try other names in the field *Key*, each with Enter, and press *Put* when B has the number 1."
    mistakes:
      - when: { see: answered, op: put, coordinator: B }
        says: "B did the work because your put entered at B, and B keeps this cart: that is so for its number 1, 2 or 3. Choose in *Send to* a node without a number, and put once more."
        path: [ { put: { key: "cart:work", value: milk, via: B } } ]
      - when: { see: answered, op: put }
        says: "Another node did the work. Has B the number 1? If not, try another name: one letter more or less throws it somewhere else. If it has, choose in *Send to* a node without a number."
        path: [ { put: { key: "you", value: milk } } ]
    good: [ { put: { key: "cart:work", value: milk, via: D } } ]

  - kind: bet
    id: b-dies
    title: "C dies: who gets its work?"
    shows: { key: "cart:05" }
    text: |
      `cart:05` and `cart:09` both begin at C. In a moment C dies, and both carts are written to, at E, which keeps neither. The others need a few seconds to notice that C is silent.

      If C stood on the ring once, all its carts would go to one neighbour. That neighbour would have twice the work, on the worst day. But C stands there five times: look for the triangles, and for who comes
      after each.
    question: "Who coordinates the two carts now?"
    options:
      - text: "Nobody: they wait for C"
        says: "The second node on the list is there for exactly this. Nobody waits."
      - text: "One node takes over everything that C did"
        says: "That is how it would be with one place on the ring for each node. With five places C has five neighbours, and they are not all the same."
      - text: "For each cart the next node on its list, so C's work falls on several"
        right: true
        says: "`cart:05` goes on at A, its number 2 in the picture, and `cart:09` at D. Other carts of C go on at E. When C is back it takes its share back from all of them."
    reveal:
      - { crash: { node: C, lose: memory } }
      - { wait: 6s }
      - { put: { key: "cart:09", value: "nuts, tea", as: bob, via: E } }
      - { put: { key: "cart:05", value: "ham, tea", as: ann, via: E } }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "cart:05", coordinator: A }
        - { see: answered, op: put, key: "cart:09", coordinator: D }

  - kind: bet
    id: joins
    title: "Z joins"
    shows: { key: "cart:02" }
    text: |
      In a moment C is started again, and the shop buys a sixth computer, Z. It gets five places on the ring too, so it pushes itself between others, here and there.

      The twelve first carts are there three times each: 36 copies.
    question: "How many of the 36 copies have to move to Z?"
    options:
      - text: "All 36: with six nodes everything is dealt out anew"
        says: "So it would be if a cart lived on node number “hash modulo number of nodes”: with six instead of five almost everything would move. The ring was made to avoid just that."
      - text: "About 6: a sixth"
        right: true
        says: "Z is one of six and gets its fair share, about a sixth of the copies: exactly six of the 36. `cart:02` is one of them: in the picture Z has it now. (The panel *Nodes* counts the carts that came later too.) All others stay where they are, and no copy moves between two old nodes."
      - text: "About 18: half"
        says: "Z comes to be a home of half of the *carts*, since every cart has three homes of six. But of each such cart only one copy moves."
      - text: "None: Z begins empty and waits for new carts"
        says: "Then whoever asks Z for an old cart would get nothing. Z takes its carts over before it counts."
    reveal:
      - { restart: { node: C } }
      - { wait: 3s }
      - { join: { node: Z, tokens: 5 } }
      - { wait: 15s }
    holds:
      see: all
      of:
        - { see: came_to, node: Z, keys: ["cart:02", "cart:03", "cart:06", "cart:09", "cart:11", "cart:12", "cart:lena", "cart:work"] }
        - { see: event, that: { event: change.completed } }
        - { see: held_by, key: "cart:02", nodes: [B, C, Z] }
        - { see: event, that: { event: transfer.handed, node: A } } # its copy of cart:02 was among them

  - kind: do
    id: plan
    title: "Let Y join yourself"
    text: |
      Now you are the administrator. Scroll down to *Members*, the last panel of the page. Write `Y` into *New node* and press *Plan join*. Before anything happens you see the plan: how many copies each node
      keeps of 100 carts, before and after, and how many move.

      If you like it, press *Commit*, and scroll up again to watch the keys travel. Wait until everybody knows Y: some seconds.
    allow: [members]
    check:
      see: all
      of:
        - { see: views, agree: true, member: "Y" }
        - { see: event, that: { event: change.completed } }
    says: "Y is one of seven. The plan said what it gets: 35 copies for every 100 keys. These have 300 copies, and a fair seventh of them would be 43: places are thrown like dice, and Y had a little less luck."
    otherwise: "Y is not there yet. Write `Y` into *New node* in the panel *Members* at the end of the page, and press *Plan join*."
    mistakes:
      - when:
          see: all
          of:
            - { see: event, that: { event: placement.changed } }
            - { see: not, that: { see: node, node: "Y", is: up } }
        says: "Somebody else was let in, or out. When that change has ended, write `Y` into *New node*, and plan and commit once more."
        path:
          - { start: { node: F } }
          - { command: { node: A, stage_join: { node: F, tokens: 5 } } }
          - { command: { node: A, plan: commit } }
          - { wait: 1s }
      - when: { see: event, that: { event: placement.changed } }
        says: "The change is under way. The keys travel first, then everybody has to hear that Y is ready: a few seconds of the cluster's time."
        path:
          - { start: { node: "Y" } }
          - { command: { node: A, stage_join: { node: "Y", tokens: 5 } } }
          - { command: { node: A, plan: commit } }
          - { wait: 1s }
      - when: { see: node, node: "Y", is: up }
        says: "Y runs, and its join is planned, but nothing has changed yet: a plan is only a plan. Press *Commit*."
        path:
          - { start: { node: "Y" } }
          - { command: { node: A, stage_join: { node: "Y", tokens: 5 } } }
          - { wait: 1s }
    good:
      - { start: { node: "Y" } }
      - { command: { node: A, stage_join: { node: "Y", tokens: 5 } } }
      - { command: { node: A, plan: commit } }
      - { wait: 15s }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.2", "4.3", "4.9"]
    text: |
      Dynamo places keys by *consistent hashing*: node and key stand on one ring, and whoever comes or goes touches only its neighbours. The plain form has two faults. Places drawn by
      chance are uneven, and all nodes count as equally strong. So each node gets many places, *virtual nodes*. Then a failure spreads over all, a newcomer takes
      a little from everybody, and a stronger machine simply gets more places.

      Here each node has only five places, so that you can see them. Push *Virtual nodes*, below the ring, up to 150: beside it stand the smallest and the largest share of a node, and they come close to each
      other. *Reset* takes you back.

      The *preference list* of a key is the row of nodes that you meet clockwise, each counted once. The first N keep the key. Every node can compute it for any key, because all know
      the whole ring. So a request needs no more than one step to the right place.

      A newcomer takes over keys range by range, from those who have to give them up, and only then does it count. A person says who is a member: a crash does not change the ring.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now. Click a node in the picture, and below the ring stand the buttons that crash and restart it. The plans are in *Members*, at the end of the page.
    ideas:
      - "Plan that Z leaves, and look at the plan before you commit. Who gets its carts?"
      - "Plan two joins at once, then commit. Is that cheaper than one after the other?"
      - "Let a node join, and crash it while its keys travel. What do the others do, and what happens when it is back?"
