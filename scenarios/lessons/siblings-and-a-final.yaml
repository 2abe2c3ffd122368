# The replicas of cart:you are C, B and A, and its fallback nodes are D and E. One partition solves the riddle, and the
# steps on CAP and Raft reuse that partition.
dynamokv_lesson: 1
id: siblings-and-a-final
number: 12
title: "Conflicts, CAP and Dynamo's successors"
summary: "See deleted items return, break R + W > N, and compare Dynamo with Raft, Cassandra, Riak and DynamoDB."
minutes: 25
paper: ["4.4", "6.3"]
speed: 1
views: [versions]
scenario:
  dynamokv: 2
  name: siblings-and-a-final
  summary: "Five nodes with sloppy quorums, hinted handoff, read repair, anti-entropy and gossip."
  seed: 12
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    gossip: { every: 500ms, seeds: [A, C] }
    failure_detector: { kind: timeout, after: 2500ms }
    anti_entropy: { every: 5s }
    hints: { fallback_after: 400ms, replay_every: 2s }
    timeout: 2s
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  assert:
    - { id: overlap, kind: stale_reads, max: 0, key: "cart:you", expect: any }
    - { id: deleted, kind: no_resurrection, expect: any }
steps:
  - kind: hook
    id: watch
    title: "A shared cart"
    shows: { key: "cart:family", tokens: false }
    text: |
      Ann and Bob share `cart:family`, and both have read its only version: `milk, eggs`.

      Dynamo accepts concurrent writes and leaves the conflict to the application. This lesson shows what that costs, and what later systems chose instead.
    play:
      - { put: { key: "cart:family", value: "milk, eggs", as: ann } }
      - { get: { key: "cart:family", as: ann } }
      - { get: { key: "cart:family", as: bob } }
    picture: { shows: ["returns one version: v1.", "v1: milk, eggs, clock"] }

  - kind: hook
    id: conflict
    title: "Two concurrent edits"
    shows: { key: "cart:family" }
    text: |
      Ann removed the milk from `cart:family` (v2), while Bob added ham (v3). Neither saw the other's write, so the two versions are *siblings*.

      Keeping only one would lose an edit. The shop must merge them.
    play:
      - { put: { key: "cart:family", value: "eggs", as: ann, via: B } }
      - { put: { key: "cart:family", value: "milk, eggs, ham", as: bob, via: D } }
      - { wait: 500ms }
    picture: { shows: ["cart:family has 2 siblings", "v2: eggs, clock", "v3: milk, eggs, ham, clock"] }

  - kind: bet
    id: comes-back
    title: "Merge by union"
    shows: { key: "cart:family" }
    text: |
      The shop never wants to lose an added item, so it merges the siblings of `cart:family` by taking their union.
    question: "What does the merged cart contain?"
    options:
      - text: "`eggs, ham`"
        says: "That is what Ann and Bob intended. But the two lists do not reveal whether Ann removed the milk or Bob added it."
      - text: "`eggs`"
        says: "That would lose Bob's ham. A union keeps every item from either sibling."
      - text: "`eggs, ham, milk`"
        right: true
        says: "The merged version keeps Bob's ham, but Ann's milk is back. A union preserves additions and can undo removals."
    reveal:
      - { get: { key: "cart:family", as: shop } }
      - { put: { key: "cart:family", value: "eggs, ham, milk", as: shop } }
      - { wait: 500ms }
      - { get: { key: "cart:family", as: ann } }
    holds:
      see: all
      of:
        - { see: answered, op: get, key: "cart:family", versions: 2, value: eggs }
        - { see: answered, op: get, key: "cart:family", versions: 1, value: "eggs, ham, milk" }
    picture: { shows: ["cart:family has 2 siblings"], hides: ["eggs, ham, milk"] }
    picture_then: { shows: ["returns one version: v4.", "v4: eggs, ham, milk, clock"] }

  - kind: hook
    id: lasting-removal
    title: "A removal that lasts"
    figure: lasting_removal
    inserted: true
    text: |
      A union cannot tell a removed item from a new one. An *observed-remove set* can. In this example, each add gets a unique tag, and each copy of the cart records the tags that it has seen.

      A merge drops an item if the other copy has seen its tag and no longer holds it. Removals last, and concurrent adds survive.
    picture: { shows: ["a merge by tags keeps only the eggs"] }

  - kind: bet
    id: delete-and-put
    title: "A delete is a write"
    shows: { key: "cart:family" }
    text: |
      Next, Ann will delete `cart:family`. A delete writes a *tombstone*, a version that marks the key as deleted. Concurrently, Bob will replace the merged cart with `tea`.
    question: "Which versions will be current?"
    options:
      - text: "Both the tombstone and `tea`"
        right: true
        says: "The tombstone, labeled as deleted, and `tea` are siblings. A get still finds `tea`, so the cart exists."
      - text: "Only the tombstone"
        says: "A tombstone supersedes only the versions that Ann had read. Bob's concurrent write survives as its sibling."
      - text: "Only `tea`"
        says: "`tea` is the only value left. But Bob never saw the delete, so the tombstone remains as a sibling."
    reveal:
      - { get: { key: "cart:family", as: ann } }
      - { get: { key: "cart:family", as: bob } }
      - { delete: { key: "cart:family", as: ann, via: B } }
      - { put: { key: "cart:family", value: tea, as: bob, via: D } }
      - { wait: 500ms }
      - { get: { key: "cart:family", as: shop } }
    holds: { see: answered, op: get, key: "cart:family", versions: 1, value: tea }
    picture: { shows: ["returns one version: v4."], hides: ["deleted"] }
    picture_then: { shows: ["cart:family has 2 siblings", "v5: deleted, clock", "v6: tea, clock"] }

  - kind: do
    id: for-good
    title: "Delete the cart"
    shows: { key: "cart:family" }
    text: |
      Delete `cart:family` so that no value remains. Your delete needs a context that includes both siblings.
    allow: [get, delete]
    check:
      see: all
      of:
        - { see: answered, op: delete, key: "cart:family" }
        - { see: siblings, key: "cart:family", count: 0 }
    says: "One tombstone now supersedes both siblings. Replicas keep it, so that a stale replica cannot bring the cart back."
    otherwise: "The cart still has a value. Press *Get*, then *Delete*."
    mistakes:
      - when: { see: answered, op: get, key: "cart:family" }
        says: "Your context now includes both siblings. Press *Delete*."
        path: [ { get: { key: "cart:family" } } ]
    good:
      - { get: { key: "cart:family" } }
      - { delete: { key: "cart:family" } }
      - { wait: 500ms }
    picture: { shows: ["cart:family has 2 siblings", "v5: deleted, clock", "v6: tea, clock"] }
    picture_then: { shows: ["returns no value, because v7 is a tombstone."] }

  - kind: point
    id: paper
    title: "Conflicts at Amazon"
    paper: ["4.4", "6.3"]
    shows: { key: "cart:family" }
    text: |
      `cart:family` survived Ann's delete, and you had to delete it again. The Dynamo paper accepts that deleted items can reappear, because losing an added item is worse.

      Conflicts were rare in production. Over 24 hours, 99.94% of the shopping cart service's requests saw exactly one version.
    picture: { shows: ["v5: deleted, clock", "v6: tea, clock", "v7 is a tombstone"] }

  - kind: do
    id: final
    title: "The riddle: break R + W > N"
    views: [ring]
    shows: { key: "cart:you" }
    text: |
      N is 3, and R and W are 2, so reads and writes should overlap.

      Put `milk` in `cart:you`. Then get a write of `eggs` acknowledged, and make a read miss it. Keep R and W, and use at most four faults. You may contact any node.
    allow: [get, put, crash, restart, pause, partition]
    check:
      see: all
      of:
        - see: not
          that: { see: any, of: [ { see: answered, op: get, quorum: 1 }, { see: answered, op: put, quorum: 1 } ] }
        - { see: verdict, assertion: overlap, is: fail, because: stale, max_faults: 4 }
    says: "A sloppy quorum counts fallback nodes, so the write and the read can use entirely different nodes."
    otherwise: "Start by putting `milk` in `cart:you`."
    mistakes:
      - when: { see: any, of: [ { see: answered, op: get, quorum: 1 }, { see: answered, op: put, quorum: 1 } ] }
        says: "With R = 1 or W = 1, the quorums need not overlap anyway. Restart this step and leave both at 2."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { get: { key: "cart:you", r: 1 } }
      - when: { see: verdict, assertion: overlap, is: fail, because: stale }
        says: "That read was stale, but you used more than four faults. Restart this step. One partition is enough."
        path:
          - { crash: { node: A, lose: memory } }
          - { restart: { node: A } }
          - { crash: { node: B, lose: memory } }
          - { restart: { node: B } }
          - { crash: { node: C, lose: memory } }
          - { restart: { node: C } }
          - { crash: { node: D, lose: memory } }
          - { restart: { node: D } }
          - { wait: 2s }
          - { put: { key: "cart:you", value: milk } }
          - { wait: 1s }
          - { id: cut, partition: { groups: [[D, E], [A, B, C]] } }
          - { wait: 5s }
          - { put: { key: "cart:you", value: eggs, via: D } }
          - { wait: 500ms }
          - { get: { key: "cart:you", via: C } }
      - when: { see: any, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: failed } ] }
        says: "That write was not acknowledged. It needs two connected nodes, and they need a few seconds to detect that the others are unreachable."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { id: cut, partition: { groups: [[D], [A, B, C, E]] } }
          - { wait: 5s }
          - { put: { key: "cart:you", value: eggs, via: D } }
      - when:
          see: all
          of:
            - { see: event, that: { event: fault.injected } }
            - { see: any, of: [ { see: answered, op: get, outcome: unknown }, { see: answered, op: get, outcome: failed } ] }
        says: "That read did not reach a quorum. It needs two connected nodes, and they need a few seconds to detect the partition."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { id: cut, partition: { groups: [[D], [A, B, C, E]] } }
          - { put: { key: "cart:you", value: eggs, via: C } }
          - { get: { key: "cart:you", via: D } }
      - when: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: event, that: { event: fault.injected } } ] }
        says: "You are close. Write on one side of the partition, then read on the other side."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { id: cut, partition: { groups: [[D, E], [A, B, C]] } }
          - { wait: 5s }
          - { put: { key: "cart:you", value: eggs, via: C } }
          - { get: { key: "cart:you", via: B } }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "In a healthy cluster, the quorums overlap. Which nodes could acknowledge a write if A, B and C were unreachable?"
        path:
          - { put: { key: "cart:you", value: milk } }
          - { put: { key: "cart:you", value: eggs } }
          - { get: { key: "cart:you" } }
    good:
      - { put: { key: "cart:you", value: milk } }
      - { wait: 1s }
      - { id: cut, partition: { groups: [[D, E], [A, B, C]] } }
      - { wait: 5s }
      - { put: { key: "cart:you", value: eggs, via: D } }
      - { wait: 500ms }
      - { get: { key: "cart:you", via: C } }
    picture: { shows: ["Replicas for cart:you: C, B, A.", "drag a line to partition"], hides: ["hint for"] }
    picture_then:
      shows: ["Client you: get cart:you, sent to C. Response: milk.", "Holds eggs (hint for C)", "Holds eggs (hint for B)"]

  - kind: hook
    id: linearizability
    title: "Linearizability"
    figure: linearizability
    views: [ring]
    text: |
      In the riddle, one side of the partition acknowledged `eggs`. A later read on the other side still returned `milk`, as in the first timeline.

      That violates *linearizability*: the guarantee that a store behaves like a single copy, so that every read reflects all writes that completed before it began.
    picture: { shows: ["must return eggs", "either value"] }

  - kind: hook
    id: cap
    title: "The CAP theorem"
    speed: 0.25
    views: [ring]
    shows: { key: "cart:you" }
    text: |
      Ann now writes `tea` to `cart:you` through C. Both sides of the partition have accepted a write, and the replicas are missing the sibling `eggs`.

      The *CAP theorem* says that during a partition, a store cannot be both linearizable and *available*, meaning that every running node serves requests. Dynamo favors availability.
    play:
      - { get: { key: "cart:you", as: ann, via: C } }
      - { put: { key: "cart:you", value: tea, as: ann, via: C } }
      - { wait: 200ms }
    picture: { shows: ["Coordinator C, W = 2", "Holds tea", "Holds eggs (hint for C)"] }

  - kind: hook
    id: figure
    title: "Choose one"
    figure: cap
    text: |
      In this example, a partition separates two replicas from the third, and a client writes on each side with W = 2.

      Move the slider. A sloppy quorum accepts both writes, and the sides disagree. A strict quorum must return an error on one side.
    picture: { shows: ["Both sides stay available"] }

  - kind: hook
    id: raft
    title: "Raft makes the other choice"
    views: [ring]
    shows: { key: "cart:you" }
    text: |
      Bob writes to `cart:you` through D with a strict quorum, and gets an error. A *Raft* cluster would also refuse writes on this minority side.

      Raft is a *consensus* algorithm: an elected leader orders all writes, and a majority must store each one. Siblings never arise.
    play:
      - { put: { key: "cart:you", value: jam, as: bob, via: D, sloppy: false } }
    picture: { shows: ["Client bob: put cart:you jam without context, sent to D. Response: failed: no quorum."] }

  - kind: hook
    id: cassandra
    title: "Cassandra keeps the last write"
    views: [versions]
    shows: { key: "cart:you" }
    text: |
      The partition has healed, and `cart:you` has two siblings: `eggs` and `tea`.

      *Apache Cassandra* adopted Dynamo's ring, gossip, hints and Merkle trees, but not its vector clocks. It applies last write wins to each column, so it would keep only `tea`.
    play:
      - { heal: { fault: cut } }
      - { wait: 6s }
    picture: { shows: ["cart:you has 2 siblings", "v2: eggs, clock", "v3: tea, clock"] }

  - kind: hook
    id: riak
    title: "Riak keeps the siblings"
    views: [versions]
    shows: { key: "cart:you" }
    text: |
      Here, a client has merged the siblings of `cart:you` into `eggs, tea`.

      *Riak* follows Dynamo closely and can return siblings in the same way. It also offers conflict-free replicated data types (*CRDTs*), such as sets and counters, which the database merges automatically.
    play:
      - { get: { key: "cart:you", as: shop, via: C } }
      - { put: { key: "cart:you", value: "eggs, tea", as: shop, via: C } }
      - { wait: 500ms }
    picture: { shows: ["returns one version: v4.", "v4: eggs, tea, clock"] }

  - kind: hook
    id: dynamodb
    title: "DynamoDB elects leaders"
    speed: 0.1
    views: [ring]
    shows: { key: "cart:you" }
    text: |
      C coordinated this write to `cart:you`, but A or B could have done so.

      Despite its name, *Amazon DynamoDB* works differently. A key's replicas elect a leader using Multi-Paxos, a consensus algorithm. Only the leader serves writes and strongly consistent reads. Any replica serves eventually consistent reads.
    play:
      - { put: { key: "cart:you", value: bread, as: shop, via: C } }
      - { wait: 100ms }
    picture: { shows: ["Replicas for cart:you: C, B, A.", "Coordinator C, W = 2", "Holds bread"] }

  - kind: hook
    id: techniques
    title: "Five problems, five techniques"
    figure: techniques
    text: |
      Amazon needed a store that grows one node at a time and keeps accepting writes during failures. Each of Dynamo's techniques solves one part of that problem.

      The price is eventual consistency: a read can be stale, and the application must merge conflicts.

      Move the slider to review what each technique gains.
    picture: { shows: ["Consistent hashing", "Vector clocks", "hinted handoff", "Merkle trees", "Gossip"] }

  - kind: sandbox
    id: free
    title: "Experiment"
    text: "All controls are now available."
    ideas:
      - "Solve the riddle again using only crashes and restarts."
      - "Delete a key on one side of a partition, then heal it."
      - "Write three times on each side. How many siblings result?"
    picture: { shows: ["Replicas for cart:you: C, B, A.", "Click a node"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: "Dynamo gives up linearizability to stay available. Consensus-based stores make the opposite choice."
    terms:
      - { term: "Tombstone", means: "A version that marks a key as deleted." }
      - { term: "Linearizability", means: "Behaving like a single copy of the data." }
      - { term: "CAP theorem", means: "During a partition, no store is both linearizable and available." }
      - { term: "Consensus", means: "Agreement among nodes on one order of writes." }
    sources:
      - "DeCandia et al., Dynamo, SOSP 2007"
      - "The Raft Consensus Algorithm, raft.github.io"
      - "Apache Cassandra documentation, Dynamo"
      - "Riak KV 2.2.3 documentation, Causal Context"
      - "Elhemali et al., Amazon DynamoDB, USENIX ATC 2022"
    picture: { shows: ["Holds bread"], hides: ["stale value"] }
