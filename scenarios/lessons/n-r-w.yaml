# The replicas of price:milk are B, A and C. Writes through D reach them in that order, and reads through E in reverse.
# Quorums are strict and repair is off, so the result of a read depends only on R and W.
# The shoppers' traffic is timed to fall within the steps "traffic" and "thousand".
dynamokv_lesson: 1
id: n-r-w
number: 6
title: "Quorums"
summary: "See why a read can miss a write, how R + W > N prevents it, and what that costs in availability."
minutes: 20
paper: ["4.5", "6"]
fast_track: true
speed: 0.15
views: [ring]
scenario:
  dynamokv: 2
  name: n-r-w
  summary: "A price list with strict quorums, on a network with a few slow links."
  seed: 6
  until: 4h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { n: 3, r: 1, w: 1, sloppy: false }
    coordinator: entry_node
    versions: { mode: last_write_wins } # The shoppers write without reading first, which would pile up siblings.
    hints: off
    read_repair: off
    anti_entropy: off
    gossip: { every: 500ms }
    failure_detector: { kind: timeout, after: 10s }
    reaping: off
    timeout: 1200ms
  network:
    latency: 50ms
    links:
      - { from: D, to: A, latency: 300ms }
      - { from: D, to: C, latency: 800ms }
      - { from: E, to: A, latency: 110ms }
      - { from: E, to: B, latency: 300ms }
  workload:
    clients: 12
    start: 2500ms
    stop: 15s
    rate:
      open: 30/s
      changes: [ { at: 7500ms, to: 0/s }, { at: 10s, to: 30/s } ]
    keys: { names: ["price:tea", "price:jam"] }
    mix: { get: 0.7, put: 0.3 }
    script:
      - { at: 0ms, id: first, client: owner, via: B, put: { key: "price:milk", value: "$1", w: 3 } }
steps:
  - kind: hook
    id: watch
    title: "A fast write"
    experiment: client-or-server-coordination
    shows: { key: "price:milk", tokens: false }
    text: |
      The owner raises `price:milk` from `$1` to `$2` through D. In lesson 2, D would forward the request to a replica. This cluster lets any node coordinate, which saves that hop.

      With W = 1, D waits for one of the three replicas. The write has succeeded, yet only B holds `$2`. The messages to A and C are still in flight.
    play:
      - { wait: 350ms }
      - { put: { key: "price:milk", value: "$2", as: owner, via: D, w: 1 } }
    picture:
      shows: ["Coordinator D, W = 1: 1 of 3 acknowledged", "Node B: up, 1 key. Holds $2", "In flight from D to A: $2. In flight from D to C: $2."]

  - kind: hook
    id: miss
    title: "A stale read"
    speed: 0.04
    shows: { key: "price:milk" }
    text: |
      Now Ann reads `price:milk` with R = 1. Coordinator E returns the first response, which comes from C: `$1`.

      This is a *stale read*: it missed a write that had already succeeded. The write reached B, the read used C, and the two do not overlap. This lesson uses last-write-wins, so the earlier price is marked stale.
    play:
      - { get: { key: "price:milk", as: ann, via: E, r: 1 } }
    picture:
      shows: ["Client ann: get price:milk, sent to E. Response: $1.", "C returned $1", "Node B: up, 1 key. Holds $2"]

  - kind: hook
    id: write-quorum
    title: "Wait for two replicas"
    speed: 0.2
    shows: { key: "price:milk" }
    text: |
      The replicas catch up. Then the owner sets `price:milk` to `$3`, this time with W = 2.

      D has counted enough acknowledgements. B and A hold `$3` and form the *write quorum*. C still holds `$2`.
    play:
      - { wait: 700ms }
      - { put: { key: "price:milk", value: "$3", as: owner, via: D, w: 2 } }
    picture:
      shows: ["W = 2: 2 of 3 acknowledged, quorum reached. B stored; A stored", "Node C: up, 1 key. Holds $2 (old)"]

  - kind: bet
    id: still-misses
    title: "Is W = 2 enough?"
    speed: 0.04
    shows: { key: "price:milk", earlier_request: false }
    text: |
      Two of the three replicas of `price:milk` hold `$3`. Ann is about to read again, still with R = 1.
    question: "Is she guaranteed to get the new price?"
    options:
      - text: "Yes, because a majority has it"
        says: "She hears from only one replica, and it can be the one outside the majority. C responded first with `$2`."
      - text: "No, she can still get `$2`"
        right: true
        says: "C responded first again. Two replicas for the write and one for the read fit into three without overlapping: R + W = N is not enough."
    reveal:
      - { get: { key: "price:milk", as: ann, via: E, r: 1 } }
    holds: { see: answered, op: get, key: "price:milk", value: "$2" }
    picture: { shows: ["Node C: up, 1 key. Holds $2 (old)", "Holds $3"], hides: ["Response: $2.", "Coordinator"] }
    picture_then: { shows: ["Client ann: get price:milk, sent to E. Response: $2.", "C returned $2"] }

  - kind: hook
    id: overlap
    title: "R + W > N"
    speed: 0.04
    shows: { key: "price:milk" }
    text: |
      Ann reads `price:milk` with R = 2. Her *read quorum* is C and A. The write quorum was B and A. They overlap at A, so she gets the newer value, `$3`.

      This is not luck. Two groups of two cannot fit into three replicas without sharing one. Quorums always overlap when *R + W > N*.
    play:
      - { get: { key: "price:milk", as: ann, via: E, r: 2 } }
    picture: { shows: ["Client ann: get price:milk, sent to E. Response: $3.", "C returned $2 (old); A returned $3"] }

  - kind: hook
    id: figure
    title: "The overlap"
    figure: quorums
    text: |
      The write quorum contains the replicas that acknowledged a write. The read quorum contains those that answered the next read.

      Choose the replicas in each quorum. Can you make the read miss the new value? Can you still do it when R + W > N?
    picture: { shows: ["The read returns the new value"] }

  - kind: hook
    id: traffic
    title: "How often does it matter?"
    speed: 1.5
    views: [plots]
    shows: { plot: staleness }
    text: |
      Twelve clients now read and change prices for five seconds, all with R = 1 and W = 1.

      One curve measures the share of stale reads. Slow links alone cause them.

      The other is a prediction by *PBS* (Probabilistically Bounded Staleness). From the message delays, this model computes how often a read reaches its replicas before the write does.
    play:
      - { wait: 6600ms }
    picture: { shows: ["Stale reads: 14 of 95.", "predicted (PBS model)"] }

  - kind: bet
    id: thousand
    title: "The same traffic, with overlap"
    speed: 1.5
    views: [plots]
    shows: { plot: staleness }
    text: |
      We switch the cluster to R = 2 and W = 2, and run five more seconds of traffic over the same slow links.
    question: "How many of the new reads will be stale?"
    options:
      - text: "About half as many as before"
        says: "Overlap is a guarantee, not a matter of odds. Every read quorum includes a replica from every write quorum, so none of the new reads is stale."
      - text: "A few, on the slowest links"
        says: "A slow link can delay a request, but it cannot keep two quorums from overlapping. None of the new reads is stale."
      - text: "None"
        right: true
        says: "After the change, the measured curve stays at zero. Since 2 + 2 > 3, every read quorum overlaps every write quorum."
    reveal:
      - { command: { node: B, stage_quorum: { n: 3, r: 2, w: 2 } } }
      - { command: { node: B, plan: commit } }
      - { wait: 7500ms }
    holds: { see: reads, at_least: 80, max_stale: 0 }
    picture: { shows: ["Stale reads: 14 of 95."] }
    picture_then: { shows: ["None of the last 93 reads was stale.", "Changed to N = 3, R = 2, W = 2"], hides: ["14 of 188"] }

  - kind: bet
    id: cheapest
    title: "Choose R and W"
    views: [ring]
    shows: { key: "price:milk" }
    text: |
      Shoppers read `price:milk` all day, but the owner rarely changes it. Ann's last read had to wait for two of the three replicas, which made it slower.
    question: "Which setting gives the fastest reads that are never stale?"
    options:
      - text: "R = 1, W = 1"
        says: "These reads are fast, but 1 + 1 is not greater than 3, so they can be stale. R = 1 needs W = 3."
      - text: "R = 1, W = 3"
        right: true
        says: "The owner's write of `$4` waited for all three replicas, so Ann can trust any one of them. The rare write pays for the frequent reads."
      - text: "R = 2, W = 2"
        says: "These quorums overlap, but every read waits for two replicas. With W = 3, one is enough."
      - text: "R = 3, W = 1"
        says: "These quorums overlap, but every read waits for the slowest replica. This setting favors writes."
    reveal:
      - { put: { key: "price:milk", value: "$4", as: owner, via: B, w: 3 } }
      - { wait: 150ms }
      - { get: { key: "price:milk", as: ann, via: E, r: 1 } }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "price:milk", quorum: 3 }
        - { see: answered, op: get, key: "price:milk", quorum: 1, value: "$4" }
    picture: { shows: ["Coordinator E, R = 2: 2 of 3 responded", "B not needed"], hides: ["W = 3"] }
    picture_then:
      shows: ["Client owner: put price:milk $4", "Client ann: get price:milk, sent to E. Response: $4.", "Coordinator E, R = 1"]
      hides: ["Holds $3"]

  - kind: hook
    id: partition
    title: "The network splits"
    views: [ring]
    shows: { key: "price:milk" }
    text: |
      A *network partition* cuts C off from the other nodes. C is still running, and clients can still reach it.

      The owner sets `price:milk` to `$5` with W = 2. B and A acknowledge the write, while C keeps `$4`.
    play:
      - { wait: 300ms }
      - { id: p1, partition: { groups: [[C], [A, B, D, E]] } }
      - { wait: 150ms }
      - { put: { key: "price:milk", value: "$5", as: owner, via: B, w: 2 } }
    picture: { shows: ["Holds $4 (old)", "C has a stale value.", "Coordinator B, W = 2: 2 of 3 acknowledged"] }

  - kind: do
    id: stale
    title: "Cause a stale read"
    speed: 0.3
    shows: { key: "price:milk" }
    text: |
      The last write used W = 2. Get `price:milk` so that it returns the old price, `$4`. Choose R and the node that receives your request.
    allow: [get]
    check: { see: answered, op: get, key: "price:milk", value: "$4" }
    says: "With R = 1, C responds on its own, with stale data. With R = 2, it would have to return an error. During a partition, C cannot be both available and up to date."
    otherwise: "Send a get for `price:milk` to the replica that missed the write, with R = 1."
    mistakes:
      - when: { see: answered, op: get, key: "price:milk", value: "$5" }
        says: "That read reached a replica with the new price. Send it to the replica that missed the write."
        path: [ { get: { key: "price:milk", via: B, r: 1 } } ]
      - when:
          see: any
          of:
            - { see: answered, op: get, outcome: failed }
            - { see: answered, op: get, outcome: unknown }
        says: "The coordinator could not reach R replicas, so it returned an error instead of stale data. Try R = 1."
        path: [ { get: { key: "price:milk", via: C, r: 2 } } ]
    good: [ { get: { key: "price:milk", via: C, r: 1 } } ]
    picture: { shows: ["C has a stale value.", "Holds $4 (old)"] }
    picture_then: { shows: ["Client you: get price:milk, sent to C. Response: $4."] }

  - kind: do
    id: price
    title: "The cost of a large quorum"
    speed: 0.3
    shows: { key: "price:milk", earlier_request: false }
    text: |
      W = 3 would make reads with R = 1 safe. Try it while C is cut off: put `$6` under `price:milk` with W = 3, and count the acknowledgements.
    allow: [get, put]
    check:
      see: any
      of:
        - { see: answered, op: put, key: "price:milk", quorum: 3, outcome: unknown }
        - { see: answered, op: put, key: "price:milk", quorum: 3, outcome: failed }
    says: "The count never reaches 3, so you get an error, and the outcome is unknown: some replicas may keep the value. One unreachable replica now blocks every write to this key. Larger quorums cost *availability*."
    otherwise: "Set W to 3 and put `$6` under `price:milk`."
    mistakes:
      - when: { see: answered, op: put, key: "price:milk" }
        says: "That put succeeded because it did not need C. Set W to 3 and put again."
        path: [ { put: { key: "price:milk", value: "$6", w: 2 } } ]
      - when: { see: answered, op: get, key: "price:milk" }
        says: "That was a read. Set W to 3 and press *Put*."
        path: [ { get: { key: "price:milk" } } ]
    good: [ { put: { key: "price:milk", value: "$6", w: 3 } } ]
    picture: { shows: ["C has a stale value.", "Holds $5"], hides: ["Coordinator"] }
    picture_then: { shows: ["W = 3: 2 of 3 acknowledged", "Holds $6"] }

  - kind: point
    id: paper
    title: "Quorums in Dynamo"
    paper: ["4.5", "6"]
    text: |
      Each Amazon service chose its own N, R and W. The common choice was 3, 2 and 2: the quorums overlap, yet this put would have been acknowledged despite the partition.

      The overlap holds only for a *strict quorum*, which always uses the same N replicas. Dynamo relaxes that rule to stay available, as lesson 8 shows.
    picture: { shows: ["W = 3: 2 of 3 acknowledged, quorum missed", "Response: timed out."], hides: [failed] }

  - kind: hook
    id: data-centers
    title: "Replicas in several data centers"
    figure: data_centers
    experiment: latency-across-data-centers
    text: |
      Replicas in separate data centers survive the loss of one. The cost is latency.

      In this example, A, B and C are in three data centers, and A coordinates a write. With W = 2, it must wait for the nearest other data center.

      Move the slider to change W.
    picture: { shows: ["East data center", "West data center", "North data center", "waits 30 ms"] }

  - kind: sandbox
    id: free
    title: "Find the limits"
    speed: 0.3
    views: [ring]
    shows: { key: "price:milk" }
    text: |
      C is still cut off. Try other quorums on `price:milk`.
    ideas:
      - "Put with W = 3, then get through B. Did the unacknowledged put take effect?"
      - "Crash A. Which values of R and W still work?"
      - "Put different prices through B and C with W = 1."
    picture: { shows: ["C has a stale value.", "Click a node"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: |
      When R + W > N, every read overlaps every acknowledged write. Smaller quorums are faster and more available, but they allow stale reads.
    terms:
      - { term: "Quorum", means: "The replicas that must respond to a request: R for a read, W for a write." }
      - { term: "Strict quorum", means: "A quorum that counts only the key's own N replicas." }
      - { term: "Stale read", means: "A read that misses a write that was acknowledged before the read began." }
      - { term: "Network partition", means: "A failure that keeps groups of running nodes from communicating." }
      - { term: "Availability", means: "The ability to complete requests, even when some nodes are unreachable." }
    picture: { shows: ["Replicas for price:milk: B, A, C."] }
