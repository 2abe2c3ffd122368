# Tokens cannot be added to a member, so the lesson replaces nodes that have one token with nodes that have 64.
dynamokv_lesson: 1
id: even-load
number: 3
title: "Virtual nodes and load balancing"
summary: "See why one token per node spreads load badly, and how many tokens per node balance it."
minutes: 15
paper: ["4.2", "6.2"]
speed: 2
views: [ring]
scenario:
  dynamokv: 2
  name: even-load
  summary: "Five nodes with one token each, and 60 keys."
  seed: 3
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 1, strategy: 1, partitions: 60 }
    anti_entropy: off
    gossip: { every: 500ms, seeds: [D] }
    failure_detector: { kind: timeout, after: 4s }
    transfers: { strays_every: 2s }
  network:
    latency: 10ms
  workload:
    clients: 4
    start: 200ms
    stop: 2200ms
    rate: { open: 100/s }
    keys: { count: 60 }
    mix: { put: 1 }
    put: { context: none, values: [tea] }
steps:
  - kind: hook
    id: watch
    title: "One token per node"
    shows: { owners: true }
    text: |
      These five nodes are identical machines, so each should do a fifth of the work.

      But each has one token at a random position, and random positions are not evenly spaced. D owns 32% of the ring, while E owns only 6%.
    lasts: 0s
    picture: { shows: ["Node D owns 31.8%", "Node E owns 6.2%"] }

  - kind: bet
    id: uneven
    title: "Is the data balanced?"
    speed: 0.6
    text: |
      Clients will now write about 60 keys. Hashing scatters them around the ring, and each key gets three replicas. A node's *load* is the number of keys that it stores.
    question: "How will the fullest node compare with the emptiest?"
    options:
      - text: "About the same"
        says: "Keys spread evenly over the ring, not over the nodes. Larger ranges collect more keys, so D stores 46 and C only 25."
      - text: "About twice the load"
        right: true
        says: "D stores its own range and replicates the two before it. All three are large, so D holds 46 keys, while C holds only 25."
      - text: "About five times the load"
        says: "D's range is five times as large as E's, but each node also replicates two other ranges. That narrows the gap to about two to one."
    reveal: [ { wait: 2500ms } ]
    holds: { see: balance, node: D, min_times: 1.3, min_outside: 2 }
    picture: { shows: ["Node D: up, 0 keys"], hides: ["46 keys"] }
    picture_then: { shows: ["Node D: up, 46 keys", "Node C: up, 25 keys"] }

  - kind: hook
    id: successor
    title: "It gets worse"
    text: |
      Node A leaves the cluster. Its whole range goes to the owner of the next token clockwise: D, which already had the largest range. The messages marked “?” coordinate this transfer.

      D now owns 58% of the ring. B and E replicate that range, so their load grows too. B now stores the most keys: 55, while C still has 25.
    play:
      - { command: { node: D, stage_leave: A } }
      - { command: { node: D, plan: commit } }
      - { wait: 6s }
    picture: { shows: ["Node A: up, 0 keys, not in ring", "Node D owns 57.7%", "Node B: up, 55 keys"] }

  - kind: bet
    id: virtual-nodes
    title: "Many tokens per node"
    text: |
      The fix is to give each node many tokens, called *virtual nodes*. We will replace this cluster with five new nodes, F to J, that have 64 random tokens each.
    question: "How much of the ring will the largest owner have?"
    options:
      - text: "Exactly 20%"
        says: "The tokens are still random, so the shares are only close to equal. They range from 16% to 24%."
      - text: "Still more than 30%"
        says: "A node is unlikely to be lucky 64 times. Its large and small ranges average out, and the largest share is 24%."
      - text: "A little over 20%"
        right: true
        says: "Each node's large and small ranges average out. The shares ran from 6% to 58%, and now run from 16% to 24%. More tokens would tend to narrow the gap further."
    reveal:
      - { start: { node: F } }
      - { command: { node: D, stage_join: { node: F, tokens: 64 } } }
      - { start: { node: G } }
      - { command: { node: D, stage_join: { node: G, tokens: 64 } } }
      - { start: { node: H } }
      - { command: { node: D, stage_join: { node: H, tokens: 64 } } }
      - { start: { node: I } }
      - { command: { node: D, stage_join: { node: I, tokens: 64 } } }
      - { start: { node: J } }
      - { command: { node: D, stage_join: { node: J, tokens: 64 } } }
      - { command: { node: D, stage_leave: B } }
      - { command: { node: D, stage_leave: C } }
      - { command: { node: D, stage_leave: D } }
      - { command: { node: D, stage_leave: E } }
      - { command: { node: D, plan: commit } }
      - { wait: 12s }
    holds:
      see: all
      of:
        - { see: event, that: { event: change.completed } }
        - { see: replicas, key: key-0007, nodes: [F, G, J] }
    picture: { shows: ["Node D owns 57.7%", "Node E owns 6.2%"], hides: ["Node F", "Node A"] }
    picture_then: { shows: ["Node F owns 23.7%", "Node J owns 16.0%"], hides: ["not in ring"] }

  - kind: hook
    id: neighbors
    title: "Every node is a neighbor"
    text: |
      The old nodes have left. The ring now has 320 small ranges, and each new node owns 64 of them, scattered around the ring.

      Every member borders every other member somewhere. When one fails or leaves, all the others share its work. A new node likewise takes a little from each.
    lasts: 0s
    picture: { shows: ["Ring with 5 nodes", "Node F owns 23.7% of the ring with 64 tokens"], hides: ["not in ring"] }

  - kind: hook
    id: figure
    title: "More tokens, more even load"
    experiment: nodes-out-of-balance
    figure: virtual_nodes
    text: |
      With so few keys, chance hides much of the gain: our nodes store 27 to 43. This example stores 5,000 keys on the five original nodes, with three replicas each.

      With one token, the fullest node has nearly twice the load of the emptiest. With hundreds, the loads are nearly equal. Move the slider to compare.
    picture: { shows: ["2,117 to 4,059 keys", "2,790 to 3,190 keys"] }

  - kind: do
    id: heavy
    title: "Add a bigger machine"
    text: |
      Tokens also act as a weight. A new machine is three times as powerful as the members, which have 64 tokens each. Name it `X`, plan its join with three times as many tokens, then commit the plan.
    allow: [members]
    check: { see: balance, node: X, min_times: 1.3 }
    says: "X now owns the largest share of the ring. With 192 tokens, that is about three times as much as each of the other members."
    otherwise: "Enter `X` as the new node and 192 as its tokens, then press *Plan join*."
    mistakes:
      - when: { see: event, that: { event: change.completed } }
        says: "The new node needs the name `X` and about 3 × 64 = 192 tokens. Restart this step and try again."
        path:
          - { start: { node: X } }
          - { command: { node: F, stage_join: { node: X, tokens: 8 } } }
          - { command: { node: F, plan: commit } }
          - { wait: 10s }
      - when: { see: event, that: { event: placement.changed } }
        says: "The join is in progress. Press *Advance time* while X receives its keys."
        path:
          - { start: { node: X } }
          - { command: { node: F, stage_join: { node: X, tokens: 192 } } }
          - { command: { node: F, plan: commit } }
          - { wait: 20ms }
      - when: { see: node, node: X, is: up }
        says: "The join is only planned. Press *Commit* to start it."
        path:
          - { start: { node: X } }
          - { command: { node: F, stage_join: { node: X, tokens: 192 } } }
          - { wait: 1s }
    good:
      - { start: { node: X } }
      - { command: { node: F, stage_join: { node: X, tokens: 192 } } }
      - { command: { node: F, plan: commit } }
      - { wait: 10s }
    picture: { shows: ["with 64 tokens"], hides: ["Node X"] }
    picture_then: { shows: ["Node X owns 36.6% of the ring with 192 tokens", "Node H owns 12.5%"] }

  - kind: bet
    id: others
    title: "The big machine fails"
    speed: 1
    shows: { asks: "cart:32", owners: false }
    text: |
      X owns so many tokens that the first three clockwise from `cart:32` are all its own. Zoe will save a cart under that key, and then X will crash.
    question: "Can she still read her cart?"
    options:
      - text: "Yes, two other nodes have it"
        right: true
        says: "A preference list skips tokens of nodes that it already contains. Only X's first token counts, and then H's and G's. So X held only one replica, and H and G return the cart."
      - text: "No, all three replicas were on X"
        says: "Three copies on one machine would fail together, so a preference list skips X's other tokens and continues with H and G. They still have the cart."
    reveal:
      - { put: { key: "cart:32", value: tea, as: zoe, via: F } }
      - { wait: 500ms }
      - { crash: { node: X, lose: memory } }
      - { wait: 5s }
      - { get: { key: "cart:32", as: zoe, via: F } }
    holds:
      see: all
      of:
        - { see: node, node: X, is: down }
        - { see: answered, op: get, key: "cart:32", value: tea }
    picture: { shows: ["cart:32", "Node X: up", "Tokens after the key: X, X, X"], hides: ["Replicas for cart:32", "skip"] }
    picture_then: { shows: ["Node X: down", "Response: tea.", "H returned tea; G returned tea", "X #1, X skip, X skip"] }

  - kind: bet
    id: strategies
    title: "Can we do better than random?"
    shows: { owners: true }
    figure: partition_strategies
    text: |
      The Dynamo paper compares three strategies. In the first, which your cluster uses, random tokens define the ranges. The other two cut the ring into equal, fixed *partitions*, and then assign those to nodes.
    question: "With the same amount of metadata, which balances load best?"
    options:
      - text: "1: Random tokens define the ranges"
        says: "It comes second. Random shares only approach equality, while strategy 3 makes them equal by design."
      - text: "2: Each partition goes to the next random token"
        says: "It comes last. The partitions are equal, but chance still decides how many each node gets. Strategy 3 removes that chance."
      - text: "3: Every node gets equally many partitions"
        right: true
        says: "Equal shares need no luck. In one simulated 30-node cluster, the average node has 93% of the busiest node's load, compared with 72% for strategy 1."
    reveal:
      - { restart: { node: X } }
      - { wait: 1s }
    holds:
      see: all
      of:
        - { see: node, node: X, is: up }
        - { see: same_seed, with: { cluster.ring.strategy: 3 }, that: { see: balance, min_efficiency: 0.8 } }
    picture: { shows: ["Strategy 1", "Strategy 2", "Strategy 3"], hides: ["%"] }
    picture_then: { shows: ["Strategy 1", "Strategy 2", "Strategy 3"] }

  - kind: point
    id: paper
    title: "What Amazon learned"
    experiment: three-ways-to-partition
    paper: ["4.2", "6.2"]
    shows: { earlier_request: false }
    text: |
      Dynamo started with random tokens, as shown here. But every join created new range boundaries, so nodes had to scan their data for keys to hand over. In peak season, that took almost a day.

      Amazon moved to fixed, equal partitions, which can be transferred as whole files.
    picture: { shows: ["Node F owns 14.6% of the ring with 64 tokens"], hides: ["Coordinator"] }

  - kind: hook
    id: token-cost
    title: "What do many tokens cost?"
    experiment: two-failures-by-tokens
    shows: { earlier_request: false }
    text: |
      Any two members here share a range. If both fail, that range keeps only one replica, too few for a strict quorum of two.

      Among 20 nodes with one token each, only 21% of the pairs share a range. With 150 tokens, all do. Outages become more likely but smaller, so the experiment shows similar average failure rates.
    lasts: 0s
    picture: { shows: ["with 64 tokens"], hides: ["Coordinator"] }

  - kind: sandbox
    id: free
    title: "Rebalance the ring"
    shows: { earlier_request: false }
    text: |
      In the *Cluster* tab, plan a change to see how much data it would move, then commit it.
    ideas:
      - "Remove X. Which nodes take over its ranges?"
      - "Compare the plans for a join with 1 token and with 500."
      - "Put one key many times. Can tokens spread that load?"
    picture: { shows: ["Node X: up", "Node X owns 36.6%"], hides: ["Coordinator"] }

  - kind: recap
    id: recap
    title: "Recap"
    shows: { earlier_request: false }
    text: |
      One token per node gives uneven ranges. Many tokens balance the load, spread the work of a failure, and let larger machines take more.
    terms:
      - { term: "Virtual node", means: "One of the many tokens that a physical node owns." }
      - { term: "Load balancing", means: "Spreading keys and requests across nodes in proportion to their capacity." }
      - { term: "Weight", means: "A node's number of tokens, which sets its expected share of the ring." }
      - { term: "Partition", means: "One of a fixed number of equal ranges, assigned to nodes as a unit." }
    picture:
      shows: ["Node X owns 36.6% of the ring with 192 tokens", "Node H owns 12.5% of the ring with 64 tokens"]
      hides: ["Coordinator"]
