# Nodes gossip twice per second. With a phi threshold of 8, a node is marked as down after about 11 seconds of silence.
dynamokv_lesson: 1
id: gossip
number: 10
title: "Gossip and failure detection"
summary: "Spread membership changes without a leader, and route around nodes that stop responding."
minutes: 15
paper: ["4.8"]
speed: 1
views: [ring]
scenario:
  dynamokv: 2
  name: gossip
  summary: "Seven nodes that gossip twice per second."
  seed: 10
  until: 2h
  settle: 0
  cluster:
    profile: plain
    nodes: [A, B, C, D, E, F, G]
    ring: { tokens: 5 }
    gossip: { every: 500ms, seeds: [A, B] }
    failure_detector: { kind: phi, threshold: 8 }
    anti_entropy: off
  network:
    latency: { dist: lognormal, median: 100ms, sigma: 0.3 }
steps:
  - kind: hook
    id: watch
    title: "No node is in charge"
    lasts: 6s
    speed: 1.5
    shows: { background: true }
    text: |
      To route a request, each of these seven nodes needs the cluster's *membership*: the list of nodes and their tokens.

      A central registry could hold that list, but the whole cluster would then depend on one service. These nodes talk only to each other.
    picture: { shows: ["Ring with 7 nodes"] }

  - kind: hook
    id: round
    title: "Gossip"
    lasts: 500ms
    speed: 0.1
    shows: { tokens: false }
    text: |
      Instead, the nodes *gossip*. Twice per second, each node contacts a random peer, and the two merge what they know.

      That was one round in slow motion. Some of its messages are still in flight.
    picture: { shows: ["Cluster with 7 nodes"] }

  - kind: bet
    id: newcomer
    title: "A new node joins"
    speed: 0.25
    views: [gossip]
    text: |
      Each row of this grid shows how one node sees the others.

      An administrator is about to add node X to the cluster. The command goes only to node A.
    question: "Which nodes know about X half a second later?"
    options:
      - text: "All of them, because A broadcasts the change"
        says: "A does not broadcast. Gossip has reached only F and E, so most nodes do not know yet."
      - text: "A and the few nodes that gossip has reached"
        right: true
        says: "Only A, F and E have learned that X is joining. The nodes briefly disagree, and each one that knows helps to spread the change."
      - text: "Only A, until the administrator updates the others"
        says: "Updating one node is enough. Gossip has already carried the change to F and E."
    reveal:
      - { join: { node: X, tokens: 5 } }
      - { wait: 500ms }
    holds:
      see: all
      of:
        - { see: views, agree: false }
        - { see: event, that: { event: placement.changed, nth: 2 } } # The first node after A.
    picture: { shows: ["All nodes see each other as up."], hides: ["joining"] }
    picture_then:
      shows: ["A sees X as joining", "F sees X as joining", "E sees X as joining"]
      hides: ["B sees X as joining"]

  - kind: do
    id: agree
    title: "Let the change spread"
    views: [gossip]
    text: |
      Watch X's column. The number of nodes that know about X grows exponentially at first, like an epidemic.

      Press *Advance time* until every node sees X as up.
    allow: []
    check:
      see: all
      of:
        - { see: event, ever: true, that: { event: change.completed } }
        - { see: views, agree: true, member: X }
    says: "Every node now knows X. The number of rounds that gossip needs grows only with the logarithm of the cluster size."
    otherwise: "The join is not complete yet. Let more time pass."
    mistakes:
      - when: { see: views, agree: false }
        says: "Some nodes do not know about X yet. Let more time pass."
        path: [ { wait: 100ms } ]
      - when: { see: views, agree: true, member: X }
        says: "Every node knows that X is joining. X must still take over its ranges, and gossip must spread that too."
        path: [ { wait: 1800ms } ]
    good: [ { wait: 5s } ]
    picture: { shows: ["Three of seven nodes see X as joining.", "B sees X as not yet known"] }
    picture_then: { shows: ["All nodes see each other as up."] }

  - kind: hook
    id: figure
    title: "How fast does news spread?"
    figure: gossip
    text: |
      In this larger cluster, an operator adds a node through A. Once per second, every node starts an exchange with one peer. It also responds to other peers. At first, only A knows about the change.

      Move the slider. Every node that learns the news also spreads it, so a few seconds are enough.
    picture: { shows: ["6 of 11 nodes know"] }

  - kind: hook
    id: replicas
    title: "A member is not always reachable"
    views: [ring]
    shows: { background: false }
    text: |
      Ada writes `milk` to `cart:ada` through node A. A is not a replica, so it forwards the write to C, the first node in the preference list. C coordinates it.

      That works as long as C responds.
    play:
      - { put: { key: "cart:ada", value: milk, as: ada, via: A } }
      - { wait: 200ms }
    picture: { shows: ["Replicas for cart:ada: C, X, D.", "sent to A. Response: OK.", "Coordinator C"] }

  - kind: hook
    id: timeout
    title: "Waiting for a silent node"
    views: [flow]
    text: |
      Now C is paused. A forwards Ada's read of `cart:ada` to C anyway, and the read times out, although two replicas are healthy.

      Nodes need a *failure detector* that tells them which peers to avoid.
    play:
      - { pause: { node: C } }
      - { get: { key: "cart:ada", as: ada, via: A } }
    picture: { shows: ["C was paused", "request, A → C: delivered", "Response: timed out.", "X replica", "D replica"] }

  - kind: bet
    id: silent
    title: "Detect the failure"
    speed: 2.5
    shows: { background: true }
    views: [gossip]
    text: |
      Gossip also carries each node's *heartbeat*, a counter that keeps increasing while the node runs. C is paused, so its heartbeat has stopped. So far, only A suspects C, because of the timeout.
    question: "What will the other nodes do within 15 seconds?"
    options:
      - text: "Remove C and redistribute its data"
        says: "Most outages are short, and moving data is expensive. Only an administrator removes a member."
      - text: "Vote on whether C has failed"
        says: "No agreement is needed. Each node decides for itself, and a wrong decision only sends its requests to other nodes."
      - text: "Mark C as down, but keep it as a member"
        right: true
        says: "Each node first suspected C and then marked it as down, at its own pace. C remains in the cluster and keeps its data."
    reveal: [ { wait: 15s } ]
    holds:
      see: all
      of:
        - { see: opinion, node: A, peer: C, is: down }
        - { see: opinion, node: G, peer: C, is: down }
        - { see: views, agree: true, member: C }
    picture: { shows: ["C: no view while paused", "A sees C as suspected", "One of seven"], hides: ["as down"] }
    picture_then: { shows: ["Seven of seven nodes have marked C as down."] }

  - kind: hook
    id: phi
    title: "How long is too long?"
    figure: phi
    text: |
      A pause looks just like a crash. A short timeout raises false alarms, and a long one reacts slowly.

      These nodes use a *phi accrual detector*. Phi measures how unusual the silence is, given C's past heartbeats. A node suspects C when phi passes 4, and marks C as down at 8.

      Move the slider to see it adapt.
    picture: { shows: ["phi", "suspected after 5.5 s", "down after 11.1 s"] }

  - kind: hook
    id: bypass
    title: "Route around the failure"
    views: [ring]
    speed: 0.25
    shows: { key: "cart:ada", background: false }
    text: |
      Ada writes `tea` to `cart:ada` through A. This time, A suspects C, so it skips C and forwards to X. The write succeeds without waiting for a timeout.

      G, a fallback node, holds a hint for C.
    play:
      - { put: { key: "cart:ada", value: tea, as: ada, via: A } }
      - { wait: 100ms }
    picture: { shows: ["sent to A. Response: OK.", "Coordinator X", "Holds tea (hint for C)", "suspected by 7 of 7"] }

  - kind: do
    id: trust
    title: "Bring the node back"
    shows: { background: true, earlier_request: false }
    text: |
      The other nodes still suspect C. Click C and resume it. Then advance time until the other nodes mark it as up again.
    allow: [pause]
    check:
      see: all
      of:
        - { see: opinion, node: A, peer: C, is: up }
        - { see: opinion, node: G, peer: C, is: up }
    says: "Gossip spread C's new heartbeat, and G delivered `tea`. C never left the membership, so it did not need to rejoin."
    otherwise: "C is still paused. Click it and resume it."
    mistakes:
      - when: { see: node, node: C, is: up }
        says: "C is running, but its heartbeat has not reached every node yet. Let more time pass."
        path: [ { resume: { node: C } } ]
      - when: { see: event, that: { event: node.paused } }
        says: "You paused another node. Resume it, and resume C."
        path: [ { pause: { node: E } } ]
    good:
      - { resume: { node: C } }
      - { wait: 4s }
    picture: { shows: ["Node C: paused"], hides: ["Coordinator"] }
    picture_then: { shows: ["Node C: up, 1 key. Holds tea"], hides: ["hint for C"] }

  - kind: do
    id: wronged
    title: "Fool the detector"
    speed: 2
    views: [topology]
    text: |
      Make A mark B as down while B keeps running: partition the network so that A is alone on its side. Then advance time: the detector needs up to 15 seconds of silence.
    allow: [partition]
    check:
      see: all
      of:
        - { see: node, node: B, is: up }
        - { see: not, that: { see: event, that: { event: node.crashed, node: B } } }
        - { see: opinion, node: A, peer: B, is: down }
    says: "Every node is healthy, but heartbeats no longer cross the partition, so A marks a peer as down. A failure detector cannot distinguish a failed node from a network partition."
    otherwise: "A still receives B's heartbeats. Cut A off from the other nodes."
    mistakes:
      - when: { see: event, that: { event: fault.injected } }
        says: "Other nodes relay heartbeats, so one cut link is not enough. Make sure that no path connects A and B, then advance time."
        path:
          - { id: mine, partition: { groups: [[A], [B]] } }
          - { wait: 15s }
    good:
      - { id: alone, partition: { groups: [[A], [B, C, D, E, F, G, X]] } }
      - { wait: 15s }
    picture: { shows: ["All 8 nodes can reach each other."], hides: ["marked down"] }
    picture_then: { shows: ["The network is partitioned: A | B, C, D, E, F, G, X.", "B up", "marked down by A"] }

  - kind: point
    id: paper
    title: "Membership in Dynamo"
    paper: ["4.8"]
    views: [topology]
    text: |
      A is cut off, but it is still a member. In Dynamo, only administrators change the membership. Failure detection is local, and relies on unanswered requests rather than phi.

      Every node also gossips with well-known *seed* nodes, so that new nodes do not form separate rings.
    picture: { shows: ["The network is partitioned: A | B"] }

  - kind: hook
    id: removed
    title: "Removed by mistake"
    speed: 4
    views: [gossip]
    shows: { background: false }
    text: |
      Node A looks dead, so an administrator tells B to remove it. The other members take over its ranges.

      But A is running, and it has not heard the news. It still considers itself a member. A client that can reach only A could read stale data from it with R = 1.
    play:
      - { wait: 5s }
      - { command: { node: B, forget: { node: A } } }
      - { wait: 8s }
    picture: { shows: ["The other nodes have removed A, but A does not know that yet.", "B sees A as removed"] }

  - kind: hook
    id: returns
    title: "The removed node returns"
    speed: 2
    views: [flow]
    shows: { key: "cart:ivy" }
    text: |
      While it was cut off, node A accepted `figs` for `cart:ivy` with W = 1, and kept the write as a hint for the replica F.

      Then the partition healed, and gossip told A of its removal. It handed the hint to F, so no acknowledged write was lost. To become a member again, A must join like a new node.
    play:
      - { put: { key: "cart:ivy", value: figs, as: ivy, via: A, w: 1 } }
      - { wait: 3s }
      - { heal: { fault: alone } }
      - { wait: 12s }
    picture: { shows: ["stores a hint for F", "hinted handoff, A → F: delivered"] }

  - kind: sandbox
    id: free
    title: "Experiment"
    views: [gossip]
    text: "All controls are now available."
    ideas:
      - "Cut B off, then heal the partition. How soon is B marked as up?"
      - "Add a node during a partition. When does the other side find out?"
      - "Slow the network. Is any node marked as down?"
    picture: { shows: ["B sees"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: "Gossip spreads membership without a leader. Each node decides for itself which members are reachable."
    terms:
      - { term: "Membership", means: "The list of nodes in the cluster, whether they are up or down." }
      - { term: "Gossip", means: "A protocol in which nodes regularly exchange state with random peers." }
      - { term: "Heartbeat", means: "A counter that a running node keeps increasing." }
      - { term: "Failure detector", means: "A node's local, fallible estimate of which peers are down." }
      - { term: "Seed", means: "A well-known node that all other nodes can contact." }
    picture: { shows: ["B sees"] }
