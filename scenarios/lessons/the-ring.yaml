# Each node has one token. Clockwise from the top, the order is D, Y, B, E, C, Z, A.
# The carts are named so that their positions are spread around the ring.
dynamokv_lesson: 1
id: the-ring
number: 2
title: "Consistent hashing"
summary: "Find any key's replicas without a directory, and add a node without moving most of the data."
minutes: 20
paper: ["4.2", "4.3", "4.9"]
speed: 0.2
views: [ring]
scenario:
  dynamokv: 2
  name: the-ring
  summary: "Five nodes with one token each, and eight carts."
  seed: 2
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 1 }
    quorum: { sloppy: false }
    hints: off
    anti_entropy: off
    gossip: { every: 500ms, seeds: [A, B] }
    failure_detector: { kind: timeout, after: 3s }
    transfers: { strays_every: 2s }
  network:
    latency: 60ms
  workload:
    script:
      - { at: 0ms, id: mia, client: mia, via: B, put: { key: "cart:mia", value: milk } }
      - { at: 50ms, id: sue, client: sue, put: { key: "cart:sue", value: eggs } }
      - { at: 100ms, id: zoe, client: zoe, via: C, put: { key: "cart:zoe", value: tea } }
      - { at: 150ms, id: sam, client: sam, via: A, put: { key: "cart:sam", value: ham } }
      - { at: 200ms, id: gus, client: gus, put: { key: "cart:gus", value: rice } }
      - { at: 250ms, id: bob, client: bob, put: { key: "cart:bob", value: jam } }
      - { at: 300ms, id: tom, client: tom, put: { key: "cart:tom", value: figs } }
      - { at: 500ms, id: amy, client: amy, via: C, put: { key: "cart:amy", value: nuts } }
steps:
  - kind: hook
    id: watch
    title: "Which node has the cart?"
    shows: { key: "cart:amy", tokens: false }
    text: |
      Five nodes store eight carts. One of them, `cart:amy`, is on C, A and D. How can any node find it without a central directory?

      A *hash function* turns a key into a large number. An obvious rule would be to start at node number `hash mod 5`.
    lasts: 800ms
    picture: { shows: ["Replicas for cart:amy: C, A, D", "Cluster with 5 nodes and 8 keys"], hides: ["owns the range"] }

  - kind: hook
    id: modulo
    title: "The obvious rule fails"
    figure: modulo
    text: |
      Suppose that a sixth node, F, joins. The rule becomes `hash mod 6`, and most keys map to a different node, as in this example with 30 keys.

      Most of the data would have to move, just when the cluster is busy enough to need another node.
    play: [ { wait: 0s } ]
    picture: { shows: ["hash mod 5", "hash mod 6", "Node F has joined"], hides: ["hash ring"] }

  - kind: hook
    id: ring
    title: "Hash onto a ring"
    shows: { key: "cart:amy", tokens: true, earlier_request: false }
    text: |
      *Consistent hashing* bends the range of hash values into a *ring*. Each key sits at its hash. Each node also gets a position, called its *token*.

      To find a key's node, go clockwise to the next token. From `cart:amy`, that is C's token, so C is replica 1.
    lasts: 0s
    picture: { shows: ["Key cart:amy: C → A → D", "node C owns the range"], hides: ["Coordinator"] }

  - kind: hook
    id: ranges
    title: "Each node owns a range"
    shows: { key: "cart:amy", owners: true, earlier_request: false }
    text: |
      Each node owns the *range* of the ring that ends at its token. `cart:amy` lies in C's range.

      Every node knows all five tokens, so it can locate any key on its own.
    lasts: 0s
    picture: { shows: ["Node C owns 23.2% of the ring", "Replicas for cart:amy: C, A, D"], hides: ["Coordinator"] }

  - kind: question
    id: where
    title: "Locate a key"
    shows: { owners: false }
    text: |
      Find the key that the question names, and follow the ring clockwise to the first token. Its node heads the key's *preference list*: the nodes in the order that you meet their tokens.
    ask: { about: first_node, key: "cart:mum" }
    picture: { shows: ["cart:mum-"], hides: ["Replicas for", "Key cart:mum"] }
    picture_then: { shows: ["Replicas for cart:mum-"] }

  - kind: bet
    id: homes
    title: "Three replicas"
    shows: { asks: "cart:lena" }
    text: |
      A key needs N = 3 replicas, so it is stored on the first three nodes in its preference list. Lena is about to save `cart:lena`. Start at that key, and follow the tokens clockwise.
    question: "Which nodes will store it?"
    options:
      - text: "A, C and E"
        says: "That is counterclockwise. Going clockwise from the key, you reach D, then B, then E."
      - text: "D, B and E"
        right: true
        says: "The walk continues where hash values wrap around to zero, and reaches D, B and E. Every node computes the same list."
      - text: "A, D and B"
        says: "A's token is close, but it lies behind the key. The walk only goes clockwise, to D, B and E."
    reveal:
      - { put: { key: "cart:lena", value: tea, as: lena, via: D } }
      - { wait: 100ms }
    holds: { see: held_by, key: "cart:lena", nodes: [B, D, E] }
    picture: { shows: ["cart:lena"], hides: ["Replicas for", "Key cart:lena"] }
    picture_then: { shows: ["Replicas for cart:lena: D, B, E", "D stored; B stored; E stored"] }

  - kind: do
    id: at-b
    title: "Ask any node"
    shows: { key: "cart:mia", earlier_request: false }
    text: |
      `cart:mia` lies in B's range, but a client does not need to know that. Put `rice` under this key, and send it to A, which is not a replica. Watch which node coordinates the write.
    allow: [put]
    check:
      see: any # A and D are not replicas for B's range, so they forward the put to B.
      of:
        - { see: answered, op: put, key: "cart:mia" }
        - { see: answered, op: put, coordinator: B, via: A }
        - { see: answered, op: put, coordinator: B, via: D }
    says: "B heads this key's preference list. A client can contact any node: one that is not a replica forwards the request straight to B."
    otherwise: "Enter the value `rice` for the key `cart:mia`, choose A under *Send to*, and press *Put*."
    mistakes:
      - when: { see: answered, op: put }
        says: "That put used a different key. Enter `cart:mia`, which lies between D's token and B's token."
        path: [ { put: { key: "cart:sue", value: rice } } ]
    good: [ { put: { key: "cart:mia", value: rice, via: A } }, { wait: 100ms } ]
    picture: { shows: ["Replicas for cart:mia: B, E, C"], hides: ["Holds rice", "Coordinator"] }
    picture_then: { shows: ["put cart:mia rice without context, sent to A", "Coordinator B", "Holds rice"] }

  - kind: point
    id: zero-hop
    title: "Every node knows the whole ring"
    paper: ["3.3", "4.8"]
    shows: { key: "cart:mia" }
    text: |
      Node A sent the put for `cart:mia` straight to B, without asking another node for directions. This is *zero-hop routing*.

      In systems such as Chord, each node knows only a few others, so a lookup takes several hops. Each hop makes latency less predictable. Dynamo instead *gossips* every token to every node, which is affordable for hundreds of nodes.
    picture: { shows: ["put cart:mia rice without context, sent to A", "Coordinator B"] }

  - kind: bet
    id: b-dies
    title: "A node crashes"
    speed: 1
    shows: { key: "cart:zoe", earlier_request: false }
    text: |
      `cart:zoe` lies in C's range. C is about to crash. A few seconds later, Zoe will send a read to E, which is not one of her replicas.
    question: "Which node will coordinate the read?"
    options:
      - text: "A, which has the next token clockwise"
        right: true
        says: "A is second in the preference list, so it already has a replica. The ring itself does not change, because C is expected to return."
      - text: "None, until C restarts"
        says: "The other two replicas can still respond. E forwards the read to A, the next node in the preference list."
      - text: "E, because it received the request"
        says: "E is not a replica of this key. It forwards the read to A, the first reachable node in the preference list."
    reveal:
      - { crash: { node: C, lose: memory } }
      - { wait: 4s }
      - { get: { key: "cart:zoe", as: zoe, via: E } }
    holds: { see: answered, op: get, key: "cart:zoe", coordinator: A }
    picture: { shows: ["Replicas for cart:zoe: C, A, D", "Node C: up"], hides: ["Coordinator"] }
    picture_then: { shows: ["Node C: down", "get cart:zoe, sent to E", "Coordinator A, R = 2"] }

  - kind: bet
    id: joins
    title: "Add a sixth node"
    speed: 2
    shows: { key: "cart:sam", earlier_request: false }
    text: |
      C will restart, and a new node, Z, will join. Its token will land in A's range, between `cart:sam` and `cart:gus`. The cluster stores nine carts with three replicas each.
    question: "How many of the 27 replicas must move?"
    options:
      - text: "Most of them"
        says: "That happens with `hash mod 6`. On the ring, the other tokens stay where they are, so only four replicas move."
      - text: "None, because Z takes only new keys"
        says: "Reads for existing keys now reach Z too, so it needs their data. Four replicas move to it."
      - text: "About one sixth"
        right: true
        says: "Four replicas move, all to Z. One is B's copy of `cart:sam`. Z takes part of A's range, and every other range stays as it was."
    reveal:
      - { restart: { node: C } }
      - { wait: 2s }
      - { join: { node: Z, tokens: 1 } }
      - { wait: 9s }
      - { get: { key: "cart:sam", as: sam, via: Z } }
      - { wait: 100ms }
    holds:
      see: all
      of:
        - { see: came_to, node: Z, keys: ["cart:amy", "cart:sam", "cart:sue", "cart:zoe"] }
        - { see: event, that: { event: change.completed } }
        - { see: held_by, key: "cart:sam", nodes: [A, D, Z] }
    picture: { shows: ["Ring with 5 nodes and 9 keys", "Replicas for cart:sam: A, D, B"], hides: ["Node Z", "Coordinator"] }
    picture_then: { shows: ["Node Z: up, 4 keys. Holds ham", "Replicas for cart:sam: Z, A, D", "Coordinator Z"] }

  - kind: do
    id: plan
    title: "Add a node yourself"
    speed: 2
    shows: { owners: true, earlier_request: false }
    text: |
      Plan a join for a new node named Y, with one token. The plan shows how much data would move. Then commit it, and see where Y lands.
    allow: [members]
    check:
      see: all
      of:
        - { see: views, agree: true, member: "Y" }
        - { see: event, that: { event: change.completed } }
    says: "Y has joined. A single token lands just after D's and owns only 2% of the ring. Positions are random, so ranges can be very uneven. Lesson 3 fixes that."
    otherwise: "Enter `Y` as the new node, and press *Plan join*."
    mistakes:
      - when:
          see: all
          of:
            - { see: event, that: { event: placement.changed } }
            - { see: not, that: { see: node, node: "Y", is: up } }
        says: "That change was for a different node. When it finishes, plan and commit a join for `Y`."
        path:
          - { start: { node: F } }
          - { command: { node: A, stage_join: { node: F, tokens: 1 } } }
          - { command: { node: A, plan: commit } }
          - { wait: 500ms }
      - when: { see: event, that: { event: placement.changed } }
        says: "The join is in progress. Press *Advance time* until Y has received its data."
        path:
          - { start: { node: "Y" } }
          - { command: { node: A, stage_join: { node: "Y", tokens: 1 } } }
          - { command: { node: A, plan: commit } }
          - { wait: 500ms }
      - when: { see: node, node: "Y", is: up }
        says: "The join is only planned. Press *Commit* to start it."
        path:
          - { start: { node: "Y" } }
          - { command: { node: A, stage_join: { node: "Y", tokens: 1 } } }
          - { wait: 1s }
    good:
      - { start: { node: "Y" } }
      - { command: { node: A, stage_join: { node: "Y", tokens: 1 } } }
      - { command: { node: A, plan: commit } }
      - { wait: 9s }
    picture: { shows: ["Ring with 6 nodes"], hides: ["Node Y", "Coordinator"] }
    picture_then: { shows: ["Node Y: up", "Node Y owns 1.9%"], hides: ["Coordinator"] }

  - kind: hook
    id: figure
    title: "Which keys move?"
    figure: consistent_hashing
    text: |
      Here are the same 30 keys under both rules. Move the slider to grow the cluster, one node at a time.

      With `hash mod n`, most keys move, even between old nodes. On the ring, only the keys in the new node's range move.
    picture: { shows: ["hash mod 5"] }

  - kind: point
    id: paper
    title: "Consistent hashing in Dynamo"
    paper: ["4.2", "4.3", "4.9"]
    shows: { owners: false, earlier_request: false }
    text: |
      Amazon needed to grow its clusters one node at a time, while they served traffic. On a ring, a new node affects only its neighbors.

      Outages are usually brief, so a crash does not change the ring. Only an administrator adds or removes nodes.
    picture: { shows: ["Ring with 7 nodes"], hides: ["Node Y owns", "Coordinator"] }

  - kind: sandbox
    id: free
    title: "Explore the ring"
    speed: 1
    shows: { earlier_request: false }
    text: |
      Predict each result from the ring before you try it.
    ideas:
      - "Put `cart:a` and `cart:b`. Do similar keys land close together?"
      - "Remove Z from the cluster. Which node gets its range?"
      - "Crash two nodes with adjacent tokens. Which carts can you still read?"
    picture: { shows: ["Node Z: up"], hides: ["Coordinator"] }

  - kind: recap
    id: recap
    title: "Recap"
    shows: { earlier_request: false }
    text: |
      Any node can compute where a key is stored. When a node joins or leaves, only a small share of the data moves.
    terms:
      - { term: "Consistent hashing", means: "Placing keys and nodes on one ring, so that membership changes move few keys." }
      - { term: "Token", means: "A node's position on the ring." }
      - { term: "Range", means: "The part of the ring from one token to the next, owned by the second token's node." }
      - { term: "Preference list", means: "The nodes clockwise from a key. The first N are its replicas." }
    picture: { shows: ["Ring with 7 nodes", "Key cart:sam: Z → A → D"], hides: ["Coordinator"] }
