# Nodes meet twice a second. Eight nodes with five places each are as many marks as the picture of the ring has. With phi 8 a silence of about ten seconds counts as down.
dynamokv_lesson: 1
id: gossip
number: 10
title: "Who is in the club? Gossip, seeds, suspicion"
summary: "How news spreads without anybody in charge, who is a member, and why “unreachable” is not “gone”."
minutes: 25
paper: ["4.8"]
speed: 1
views: [ring]
scenario:
  dynamokv: 1
  name: gossip
  summary: "Seven nodes that meet in pairs twice a second, and two quiet customers."
  seed: 10
  until: 2h
  settle: 0
  cluster:
    nodes: [A, B, C, D, E, F, G]
    ring: { tokens: 5 }
    gossip: { every: 500ms, seeds: [A, B] }
    failure_detector: { kind: phi, threshold: 8 }
    anti_entropy: off
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    clients: 2
    rate: { open: 0.5/s }
    keys: { count: 6 }
    retry: { max: 2, timeout: 3s }
captions:
  - { on: { event: member.changed, owner: X }, says: "One more has heard of X, or that X has come a step further." }
  - { on: { event: peer.status, owner: C }, says: "A node has changed its mind about C. Each node judges for itself, by what it has heard itself." }
  - { on: { event: peer.status }, says: "A node has new word of another one: whether it is up or down. Each judges for itself." }
  - { on: { event: change.completed }, says: "Everybody is ready: X is a full member." }
steps:
  - kind: hook
    id: watch
    title: "The village well"
    lasts: 6s
    text: |
      Seven nodes, and nobody in charge. No list hangs on a wall, no boss knows everything. Still each node has to know who belongs to the cluster, or it could not say where a cart lives.

      They do it as people in a village do. Twice a second each node meets *one* other, drawn by chance, and the two tell each other what they know. That is *gossip*: tick
      *Gossip and pings* below the picture, and you see it travel between the nodes.

  - kind: bet
    id: newcomer
    title: "X arrives"
    text: |
      An administrator tells node A: X is to join. Only A is told. Less than a second passes.
    question: "Who knows that X is coming?"
    options:
      - text: "Everybody: it was announced to the cluster"
        says: "There is no such place where one could announce something to the cluster. There are only nodes, and messages from one to another."
      - text: "A, and those who have met somebody who knew"
        right: true
        says: "News spreads like a rumour: one knows, then two, then about four. For a moment the nodes have different views, and the store has to work all the same. The words below the picture tell who hears of X, one after the other."
      - text: "Only A, until the administrator has told the other six"
        says: "That would be tedious with seven, and hopeless with seven hundred. Telling one is enough."
      - text: "Nobody, until X proves that it is fast enough"
        says: "Nobody is tested. A person has decided, and the decision is passed on."
    reveal:
      - { join: { node: X, tokens: 5 } }
      - { wait: 400ms }
    holds:
      see: all
      of:
        - { see: views, agree: false }
        - { see: event, that: { event: placement.changed, nth: 2 } } # the first that A has told

  - kind: do
    id: agree
    title: "Wait until all know"
    text: |
      Guess first: with eight nodes and two meetings a second each, how long until all know? One second, three, or thirty?

      The panel *Members*, at the foot of the page, shows the list as *one* node sees it. Let the cluster run, and choose one node after another in *As seen by*. It is done when everybody has X on the list *and* the change is over: X has its carts and
      counts in full. While you were reading the news has run on: perhaps it is done already. Then look at the lists, and see in *Activity* how long it took. If you want to watch it from the
      beginning, press *Start this step again*.
    allow: [get, members]
    check:
      see: all
      of:
        - { see: event, ever: true, that: { event: change.completed } }
        - { see: views, agree: true, member: X }
    otherwise: "Not everybody is ready yet. Let time pass: press the space bar if the cluster stands still."
    mistakes:
      - when: { see: views, agree: false }
        says: "There is still somebody who has not heard of X. Look for a node whose list has seven names."
        path: [ { wait: 100ms } ]
      - when: { see: views, agree: true, member: X }
        says: "All have heard of X, and X is still taking its carts over. It counts when everybody has heard that this is done: a second round of rumours."
        path: [ { wait: 1300ms } ]
    good: [ { wait: 15s } ]

  - kind: bet
    id: silent
    title: "C falls silent"
    text: |
      C stops answering. Perhaps it is dead, perhaps it only cleans up its memory, perhaps a cable is loose. From outside these look the same.
    question: "What do the others do after fifteen seconds?"
    options:
      - text: "They strike C off the list and divide its carts"
        says: "Moving all of C's carts takes long, and in a minute C may be back. A short silence must not rebuild the house."
      - text: "They pass C by, but it stays a member"
        right: true
        says: "Each node takes C for down and asks stand-ins instead. The list of members has not changed: only a person says that somebody has left for good."
      - text: "They vote whether C is dead"
        says: "Nobody has to agree. Each node judges by what it has heard itself, and being wrong costs little: it asks somebody else for a while."
      - text: "They go on asking C, and every request waits for it"
        says: "They did in the first moments. Then they learned: a silence that is unlike C counts as trouble."
    reveal:
      - { pause: { node: C } }
      - { wait: 15s }
    holds:
      see: all
      of:
        - { see: opinion, node: A, peer: C, is: down }
        - { see: opinion, node: G, peer: C, is: down }
        - { see: views, agree: true, member: C }

  - kind: do
    id: trust
    title: "C is back"
    text: |
      Click C in the picture and press *Resume* below the ring. C was never dead, it only stood still. Nobody has to be told: wait until A and G take C for up again.

      In *Members*, at the foot of the page, the column *Phi* says how odd a silence is. It grows while nothing is heard, and falls to nothing with the first word. From 8 on a node counts as down. Someone
      who calls twice a second is missed after seconds, someone who calls once a day only after a week: phi learns from each one's own rhythm.
    allow: [pause, members]
    check:
      see: all
      of:
        - { see: opinion, node: A, peer: C, is: up }
        - { see: opinion, node: G, peer: C, is: up }
    otherwise: "C still stands still. Choose it in the list *Nodes* and press *Resume*."
    mistakes:
      - when: { see: node, node: C, is: up }
        says: "C goes on, but the others have not heard of it yet: they learn it when they meet C, or somebody who has. Give them a few seconds."
        path: [ { resume: { node: C } } ]
      - when: { see: event, that: { event: node.paused } }
        says: "Now one more stands still. Press *Resume* for it, and for C."
        path: [ { pause: { node: E } } ]
    good:
      - { resume: { node: C } }
      - { wait: 8s }

  - kind: do
    id: wronged
    title: "A false suspicion"
    text: |
      B is well. Make A believe that B is *down*, although nothing at all is wrong with B: no crash, no pause.

      It takes about ten seconds of silence until A believes it.
    allow: [partition, crash, restart, pause, slow]
    check:
      see: all
      of:
        - { see: node, node: B, is: up }
        - { see: not, that: { see: event, that: { event: node.crashed, node: B } } }
        - { see: opinion, node: A, peer: B, is: down }
    otherwise: "A does not take B for down. What lies between the two, apart from the nodes themselves?"
    mistakes:
      - when: { see: event, that: { event: node.crashed, node: B } }
        says: "Then A is right: something was wrong with B. Press *Start this step again*, and make A believe it while B works on."
        path:
          - { crash: { node: B, lose: memory } }
          - { wait: 14s }
      - when: { see: node, node: B, is: paused }
        says: "Then A is right: something is wrong with B. Press *Resume*, and make A believe it while B works on."
        path:
          - { pause: { node: B } }
          - { wait: 14s }
      - when: { see: event, that: { event: fault.injected } }
        says: "Something is in the way. But if A can still hear of B through the others, it is not worried: part one of the two from *all* others (tick it at *Partition*). And then it takes about ten seconds."
        path:
          - { id: mine, partition: { groups: [[A, C, D, E, F, G, X], [B]] } }
          - { wait: 2s }
    good:
      - { id: alone, partition: { groups: [[A], [B, C, D, E, F, G, X]] } }
      - { wait: 14s }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.8"]
    text: |
      Outages are mostly short, and a node that is away for a while has not left. So Dynamo keeps two things apart. *Membership* changes only when an administrator says so, at any node;
      the change has a history and is carried on by gossip: each node meets one other at random every second and they even out what they know. *Failure detection* is
      local: a node that gets no answer from another one passes it by, and tries again now and then. No agreement is needed for that.

      One trap is left. If one person adds A to a ring and another adds B, the two might live for a while without knowing each other. So some nodes are *seeds*: everybody knows
      them from a file, and everybody meets them sooner or later, so that there can't be two clubs.

      In an early version nodes kept a common opinion of who was down. It was given up: when people say who joins and leaves for good, a local opinion does.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now. Heal what is listed under *Active faults*, or make it worse.
    ideas:
      - "Part the nodes in two halves, and plan a join in one of them. When does the other half hear of it? Heal it and watch."
      - "Slow the network by 500 ms. Is anybody taken for down? Why not?"
      - "Crash D, wait until all take it for down, and put. Who stands in? Look at *Hints*."
