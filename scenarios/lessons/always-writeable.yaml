# The preference list of cart:nina is D, C, B, A, E. Read repair and anti-entropy are off, so only hints repair a replica.
# Every message takes 200 ms, and the waits in the handoff steps stop halfway through a message.
dynamokv_lesson: 1
id: always-writeable
number: 8
title: "Sloppy quorums and hinted handoff"
summary: "Keep accepting writes while replicas are down, and deliver the missed writes when they return."
minutes: 15
paper: ["4.6"]
fast_track: true
speed: 1
views: [ring]
scenario:
  dynamokv: 2
  name: always-writeable
  summary: "Five nodes with hinted handoff and no other repair."
  seed: 8
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    hints: { fallback_after: 600ms, replay_every: 2s }
    gossip: { every: 500ms }
    failure_detector: { kind: timeout, after: 4s }
    read_repair: off
    anti_entropy: off
    timeout: 2s
  network:
    latency: 200ms
steps:
  - kind: hook
    id: watch
    title: "Every write matters"
    shows: { key: "cart:luis", tokens: false }
    text: |
      Luis has put `rice` in `cart:luis`, and all three replicas have stored it.

      A shop loses a sale whenever it rejects such a write. Yet in a large cluster, some nodes are always down.
    play:
      - { put: { key: "cart:luis", value: rice, as: luis, via: D } }
      - { wait: 100ms }
    picture: { shows: ["put cart:luis rice", "D stored; C stored; B stored"] }

  - kind: hook
    id: strict
    title: "A strict quorum fails"
    shows: { key: "cart:luis" }
    text: |
      B and C have crashed. A *strict quorum* counts only a key's own replicas, so the next write to `cart:luis` gets one acknowledgement instead of W = 2, and times out.

      Meanwhile, A and E are healthy and idle.
    play:
      - { crash: { node: B, lose: memory } }
      - { crash: { node: C, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:luis", value: "rice, oil", as: luis, via: D, sloppy: false } }
    picture: { shows: ["Node B: down", "Node C: down", "1 of 3 acknowledged, quorum missed"] }

  - kind: hook
    id: sloppy
    title: "Use the healthy nodes"
    figure: preference_list
    shows: { key: "cart:nina" }
    text: |
      All nodes are up again, and Nina has put `milk` in `cart:nina`. It is stored on D, C and B, its *primary replicas*. Its preference list continues with the *fallback nodes* A and E.

      A *sloppy quorum* uses the first three healthy nodes in that list. Crash nodes in the figure to see where a write would go.
    play:
      - { restart: { node: B } }
      - { restart: { node: C } }
      - { wait: 3s }
      - { put: { key: "cart:nina", value: milk, as: nina, via: D } }
      - { wait: 100ms }
    picture: { shows: ["Preference list of cart:nina", "fallback nodes", "first three healthy nodes: D, C, B."], hides: ["down"] }

  - kind: bet
    id: one-dies
    title: "One replica fails"
    speed: 0.5
    shows: { key: "cart:nina" }
    text: |
      Next, node C will crash, and Nina will add `tea` to `cart:nina` using a sloppy quorum.
    question: "What happens to the copy meant for C?"
    options:
      - text: "It is dropped, because two copies are enough"
        says: "D and B do satisfy W = 2. But the write would have only two copies, so the coordinator also sends it to A."
      - text: "A replaces C as a replica permanently"
        says: "Most outages are short, so moving all of C's data would be wasteful. A holds the write only until C returns."
      - text: "A holds it temporarily for C"
        right: true
        says: "C did not respond, so the coordinator sent the write to A, the first fallback node. The write has three copies again."
    reveal:
      - { crash: { node: C, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:nina", value: "milk, tea", as: nina, via: D } }
      - { wait: 700ms }
    holds: { see: hint, holder: A, target: C }
    picture: { shows: ["Node C: up", "Holds milk"], hides: ["hint for"] }
    picture_then: { shows: ["Node C: down", "Holds milk, tea (hint for C)", "A (fallback for C) stored"] }

  - kind: hook
    id: hint
    title: "The hint waits"
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      The copy of `cart:nina` on node A is labeled with its intended replica, C. Such a copy is called a *hint*.

      A stores the hint on disk, apart from its own data, and keeps it while C is down.
    play: [ { wait: 1s } ]
    picture: { shows: ["Node C: down", "Holds milk, tea (hint for C)"], hides: ["Coordinator"] }

  - kind: do
    id: comes-back
    title: "Restart the replica"
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      Node C was down when Nina added `tea` to `cart:nina`. Click C and restart it, then look at the value it holds.
    allow: [restart]
    check: { see: node, node: C, is: up }
    says: "C restarted with the old cart from its disk. It cannot tell that it missed a write."
    otherwise: "C is still down. Click it and restart it."
    mistakes:
      - when: { see: node, node: C, is: down }
        says: "C stays down until you act. Click it and restart it."
        path: [ { wait: 1s } ]
    good:
      - { restart: { node: C } }
      - { wait: 100ms }
    picture: { shows: ["Node C: down", "Holds milk, tea (hint for C)"], hides: ["Coordinator"] }
    picture_then: { shows: ["Node C: up", "Holds milk (old)", "Holds milk, tea (hint for C)"] }

  - kind: hook
    id: handoff-send
    title: "Handoff: send the hint"
    speed: 0.5
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      Node A has reached C again, and starts the *hinted handoff*. Other nodes may take longer to notice that C is back.

      The hint for `cart:nina` is now in flight from A to C, which still has the old cart.
    play: [ { wait: 700ms } ]
    picture: { shows: ["In flight from A to C: milk, tea", "Holds milk (old)"], hides: ["Coordinator"] }

  - kind: hook
    id: handoff-store
    title: "Handoff: store the write"
    speed: 0.1
    needs: { see: not, that: { see: replicas_agree, key: "cart:nina" } }
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      C has stored the new version of `cart:nina`, and its acknowledgement is on the way back to A.

      A still holds the hint. If either message were lost, A would need the hint to try again.
    play: [ { wait: 200ms } ]
    picture: { shows: ["In flight from C to A", "Holds milk, tea (hint for C)"], hides: ["(old)", "Coordinator"] }

  - kind: hook
    id: handoff-done
    title: "Handoff: delete the hint"
    speed: 0.1
    needs: { see: all, of: [ { see: hint, holder: A, target: C }, { see: event, ever: true, that: { event: versions.stored, node: C, key: "cart:nina", nth: 2 } } ] }
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      The acknowledgement has arrived, so A has deleted the hint. All three primary replicas of `cart:nina` hold `milk, tea`.

      Nina never noticed the outage, and no read was needed to repair C.
    play: [ { wait: 200ms } ]
    picture: { shows: ["Node C: up, 2 keys. Holds milk, tea"], hides: ["hint for", "In flight", "Coordinator"] }

  - kind: hook
    id: figure
    title: "The whole handoff"
    figure: hinted_handoff
    text: |
      Here is the same idea on four nodes. A, B and C are the replicas, and D is the fallback node.

      Move the slider to follow the copy that was meant for C, from the failure to the handoff.
    picture: { shows: ["hint for C"] }

  - kind: bet
    id: two-die
    title: "Two replicas fail"
    speed: 0.5
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      A write timed out earlier when two replicas were down. Now B and D will crash, and Nina will replace the contents of `cart:nina` with `honey`. W is still 2.
    question: "What happens to her write?"
    options:
      - text: "It succeeds, because hints count toward W"
        right: true
        says: "C stored the write, and A and E hold hints for the two crashed replicas. A sloppy quorum counts their acknowledgements too."
      - text: "It times out again"
        says: "That write used a strict quorum. A sloppy quorum also counts acknowledgements from the fallback nodes A and E."
      - text: "It succeeds, with a single copy on C"
        says: "One copy cannot satisfy W = 2. The fallback nodes A and E also store the write."
    reveal:
      - { crash: { node: B, lose: memory } }
      - { crash: { node: D, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:nina", value: honey, as: nina, via: C } }
      - { wait: 100ms }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "cart:nina" }
        - { see: hint, target: B }
        - { see: hint, target: D }
    picture: { shows: ["Node B: up", "Node D: up"], hides: ["honey", "Coordinator"] }
    picture_then: { shows: ["Holds honey (hint for D)", "Holds honey (hint for B)", "quorum reached"] }

  - kind: do
    id: until-no
    title: "Find the limit"
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      Three nodes were enough for `honey`. Is one? Crash E and A. Then set *Send to* to C, and put `ham` in `cart:nina`.
    allow: [crash, put]
    check:
      see: in_order
      of:
        - { see: event, that: { event: node.crashed, nth: 2 } }
        - { see: any, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: failed } ] }
    says: "With W = 2, any two nodes are enough, but one is not. C keeps the unacknowledged write, because a timeout does not undo it."
    otherwise: "Click E and A to crash both, then put `ham` in `cart:nina`."
    mistakes:
      - when: { see: any, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: failed } ] }
        says: "That write waited for a crashed node, although enough nodes are up. Set *Send to* to C and try again."
        path: [ { put: { key: "cart:nina", value: ham, via: C, sloppy: false } } ]
      - when: { see: answered, op: put }
        says: "That write still found two nodes. Restart this step, and crash both E and A before you put."
        path:
          - { crash: { node: E, lose: memory } }
          - { put: { key: "cart:nina", value: ham, via: C } }
      - when: { see: event, that: { event: node.crashed } }
        says: "When both E and A are down, put `ham` in `cart:nina`."
        path: [ { crash: { node: A, lose: memory } } ]
    good:
      - { crash: { node: E, lose: memory } }
      - { crash: { node: A, lose: memory } }
      - { put: { key: "cart:nina", value: ham, via: C } }
    picture: { shows: ["Node A: up", "Node C: up", "Node E: up"], hides: ["Coordinator"] }
    picture_then: { shows: ["1 of 3 acknowledged, quorum missed", "Node C: up, 2 keys. Holds ham"] }

  - kind: do
    id: all-back
    title: "Do hints survive a crash?"
    shows: { key: "cart:nina", earlier_request: false }
    text: |
      Only C has `ham`. A and E crashed before that write, so their hints for `cart:nina` still hold `honey`. Restart A, B, D and E, then press *Advance time* until no hints remain.
    allow: [restart]
    check:
      see: all
      of:
        - { see: node, node: A, is: up }
        - { see: node, node: B, is: up }
        - { see: node, node: C, is: up }
        - { see: node, node: D, is: up }
        - { see: node, node: E, is: up }
        - { see: not, that: { see: hint } }
    says: "The hints were on disk, so they survived. B and D now have `honey`. It is marked stale because `ham`, which timed out and which only C has, is newer."
    otherwise: "All nodes are up, but a hint remains. Press *Advance time*."
    mistakes:
      - when:
          see: any
          of:
            - { see: node, node: A, is: down }
            - { see: node, node: B, is: down }
            - { see: node, node: C, is: down }
            - { see: node, node: D, is: down }
            - { see: node, node: E, is: down }
        says: "Some nodes are still down. Click each one and restart it."
        path: [ { restart: { node: D } } ]
    good:
      - { restart: { node: A } }
      - { restart: { node: B } }
      - { restart: { node: D } }
      - { restart: { node: E } }
      - { wait: 5s }
    picture: { shows: ["Node A: down", "Node E: down", "hint for D"], hides: ["Coordinator"] }
    picture_then: { shows: ["Node B: up, 2 keys. Holds honey (old)", "Node D: up, 2 keys. Holds honey (old)"], hides: ["hint for"] }

  - kind: hook
    id: stale-read
    title: "Quorums that do not overlap"
    shows: { key: "cart:nina" }
    text: |
      A network partition has cut off B and D from the other three nodes. A new write of `jam` to `cart:nina` still succeeded, on C and the two fallback nodes.

      Nina then read her cart from B and D, and got the old `honey`. Both requests reached a quorum, but the two quorums share no node.
    play:
      - { get: { key: "cart:nina", via: C } }
      - { id: cut, partition: { groups: [[B, D], [A, C, E]] } }
      - { put: { key: "cart:nina", value: jam, via: C } }
      - { wait: 100ms }
      - { get: { key: "cart:nina", as: nina, via: D } }
    picture: { shows: ["Holds jam (hint for D)", "Holds jam (hint for B)", "Client nina: get cart:nina, sent to D. Response: honey"], hides: ["Client you"] }

  - kind: point
    id: paper
    title: "The price of availability"
    paper: ["4.6"]
    shows: { key: "cart:nina" }
    text: |
      Fallback nodes and hints keep Dynamo "always writeable" through crashes and network partitions.

      The price is that R + W > N no longer guarantees a fresh read. Until A and E deliver their hints, a read of `cart:nina` from B and D misses the acknowledged write.
    picture: { shows: ["Holds jam (hint for D)", "Holds jam (hint for B)", "Response: honey"] }

  - kind: sandbox
    id: free
    title: "Experiment"
    text: "All controls are now available."
    ideas:
      - "Heal the partition. When do B and D catch up?"
      - "Write on both sides of the partition, heal it, and read."
      - "Destroy a disk that holds a hint. What is lost?"
    picture: { shows: ["Holds jam (hint for D)", "Holds jam (hint for B)"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: "Sloppy quorums keep writes available during an outage, and hinted handoff repairs the replicas afterward."
    terms:
      - { term: "Strict quorum", means: "A quorum that counts only a key's primary replicas." }
      - { term: "Sloppy quorum", means: "A quorum that counts the first N healthy nodes in the preference list." }
      - { term: "Fallback node", means: "A node that substitutes for an unreachable primary replica." }
      - { term: "Hint", means: "A write that a fallback node stores on behalf of a primary replica." }
      - { term: "Hinted handoff", means: "Delivering hints to their replica once it is reachable again." }
    picture: { shows: ["Holds jam (hint for D)", "Holds jam (hint for B)"] }
