# cart:you lives on C, B and A, cart:ann on A, E and B. D keeps neither: whoever asks there is answered by the first replica, not by the one that has just said "saved".
# The conditions of the model: R = W = 1, nothing mends, nobody stands in. A write takes a second on its way, a hundred times as long as in a real house.
# With five nodes, of which any may coordinate, the model gives 0.37, 0.62, 0.77, 0.91 and 0.97 fresh reads 0, 0.5, 1, 2 and 3 s after "saved"; with W = 2 it gives 0.70 at once.
# Few writes of each key: the model knows one write only, and two that are new at once make more reads stale than it says.
dynamokv_lesson: 1
id: how-stale
number: 7
title: "How stale, how soon"
summary: "How likely a read is old, how long after the write, and that this can be computed before it is measured."
minutes: 25
paper: ["PBS", "4.5"]
speed: 1
views: [ring, plots]
scenario:
  dynamokv: 1
  name: how-stale
  summary: "Five nodes in slow motion: R = W = 1, and nothing that mends."
  seed: 9
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    quorum: { n: 3, r: 1, w: 1, sloppy: false }
    coordinator: entry_node
    versions: { mode: last_write_wins } # clients write over what they have read long ago: its clocks would grow without an end
    hints: off
    read_repair: off
    anti_entropy: off
    gossip: off
    reaping: off
    timeout: 10s
  network:
    legs:
      write: { dist: exponential, mean: 1s }
      ack: { dist: exponential, mean: 100ms }
      read: { dist: exponential, mean: 100ms }
      reply: { dist: exponential, mean: 100ms }
  workload:
    clients: 12
    rate: { open: 12/s }
    keys: { count: 24 }
    mix: { get: 0.85, put: 0.15 }
    put: { context: none }
    retry: { max: 0, timeout: 12s }
  assert:
    - { id: seen, kind: stale_reads, key: "cart:you", max: 0, expect: any }
    - { id: model, kind: pbs_matches, tolerance: 5%, expect: any }
captions:
  - { on: { event: operation.settled, key: "cart:you" }, says: "One replica has answered: that is enough. The other messages are still on their way." }
  - { on: { event: versions.stored, key: "cart:you" }, says: "One more replica has your cart now." }
steps:
  - kind: hook
    id: watch
    title: "In slow motion"
    lasts: 5s
    text: |
      The fastest setting of all: R = 1 and W = 1. Whoever writes waits for one replica, whoever reads takes the first answer. Many large companies run their stores like this. *Eventually*
      all replicas have the value, the books say. But when is eventually?

      Here everything goes a hundred times slower than in a real data center, so that you can see it. A write needs about one second on its way to a replica, sometimes a tenth, sometimes four. An answer
      needs a tenth of a second. Nothing mends a replica that is behind: all that the next lessons tell of is switched off. Twelve customers read and write.

      Some of them hear “acknowledged” in no time at all: the node that they asked keeps a copy itself, and one is enough.

  - kind: bet
    id: at-once
    title: "At once"
    shows: { key: "cart:ann" }
    text: |
      Ann puts `tea` into `cart:ann` and hears “acknowledged”. In that very moment Bob gets `cart:ann`, at another node. The first of the three replicas to answer him decides what he sees.
    question: "If they did that a hundred times: how often would Bob see the tea?"
    options:
      - text: "A hundred times: it was saved before he asked"
        says: "Saved at *one* of three. The other two have not got it yet, and one of those may well be the first to answer Bob."
      - text: "About two times of three"
        says: "So it would be if two of the three had it for certain. But “acknowledged” was said when *one* had it."
      - text: "Little more than one time of three"
        right: true
        says: "One of the three has it for certain. Now and then a second one gets it just before Bob's question comes: that makes 37 of a hundred. So most of the time he reads nothing, although the tea is saved. The ring shows the three replicas of `cart:ann`, 1 to 3."
      - text: "Never: R = 1 is too little"
        says: "Sometimes the first to answer is the one that has it, or the message has just come in."
    reveal:
      - { put: { key: "cart:ann", value: tea, as: ann, via: A } }
      - { get: { key: "cart:ann", as: bob, via: D } }
    holds: { see: answered, op: get, key: "cart:ann", versions: 0 }

  - kind: do
    id: catch
    title: "Catch a stale read"
    speed: 0.25
    shows: { key: "cart:you" }
    text: |
      Your turn. In the form *Send a request* put something into `cart:you`, and press *Get* as soon as you hear “acknowledged”. If you were fast enough you see nothing, or the value before.

      Missed it? Put something else, and be faster. The cluster's time goes at a quarter of yours here; if that is still too fast for you, press the minus beside the speed. The log is
      the judge: a read that began after a confirmed write and did not show it.
    allow: [get, put]
    check: { see: verdict, assertion: seen, is: fail, key: "cart:you", mine: true }
    otherwise: "Nothing was put into `cart:you` yet."
    mistakes:
      - when: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: answered, op: get, key: "cart:you" } ] }
        says: "That read was fresh: too late, or lucky. Put once more, and get at once. After one second only one read in four is still stale."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { wait: 12s }
          - { get: { key: "cart:you" } }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "Saved. Now get it, quickly."
        path: [ { put: { key: "cart:you", value: milk } } ]
      - when: { see: answered, op: get }
        says: "Before anything is written nothing can be stale. Put first."
        path: [ { get: { key: "cart:you" } } ]
    good:
      - { put: { key: "cart:you", value: milk, via: D } }
      - { get: { key: "cart:you", via: D } }
      - { get: { key: "cart:you", via: D } }
      - { put: { key: "cart:you", value: "milk, tea", via: D } }
      - { get: { key: "cart:you", via: D } }
      - { get: { key: "cart:you", via: D } }

  - kind: bet
    id: predict
    title: "Can it be computed?"
    views: [plots]
    shows: { plot: staleness }
    text: |
      Four delays decide everything: the write's way to a replica, the way of its “I have it” back, the read's way to a replica, and the way of the answer back. If one knows how long each takes
      and how often, one can throw dice in place of a store: three writes, three reads, who is first?

      That model says for our delays: at once 37 % of the reads are fresh, after half a second 62 %, after one second 77 %, after two 91 %, after three 97 %.

      The customers now read and write for a minute, at all kinds of distances from the last write. A minute is long: press the plus above the plots and it is over sooner. The plot
      *Stale reads* has a line for what was measured and one for what was computed, which is called PBS. Each of their points stands for a few reads only, so both jump.
      The sentence above the lines takes all reads together.
    question: "How close does the model come to what these nodes really do?"
    options:
      - text: "Not at all: chance can't be computed"
        says: "One read can't. The share of six hundred reads can, as with dice."
      - text: "Only roughly: the model leaves too much out"
        says: "It leaves out repair and failures, and those are switched off here. What is left is all there is."
      - text: "So close that the measurement can't tell them apart"
        right: true
        says: "Most customers read long after the last write, so only some four or five reads of a hundred are stale. The sentence above the lines of *Stale reads* has both numbers: what was computed lies within what the measurement leaves open, or right beside it."
    reveal: [ { wait: 60s } ]
    holds: { see: as_predicted, reads: 300 }

  - kind: do
    id: buy
    title: "Buy freshness"
    views: [ring]
    text: |
      Freshness has a price, and you can choose where to pay it. Put something into `cart:you` so that *no* read afterwards can be stale, however fast it comes. Then get it with R = 1.

      Look at *W* in the form. And look at how long you wait for “acknowledged”.
    allow: [get, put]
    check:
      see: in_order
      of:
        - { see: answered, op: put, key: "cart:you", quorum: 3 }
        - { see: answered, op: get, key: "cart:you", quorum: 1 }
    otherwise: "Choose W = 3 and put something into `cart:you`; then choose R = 1 and get it."
    mistakes:
      - when: { see: answered, op: put, key: "cart:you", quorum: 3 }
        says: "All three have it, and you have waited for the slowest of them. Now get it with R = 1: whoever answers first has it."
        path: [ { put: { key: "cart:you", value: bread, w: 3 } } ]
      - when: { see: answered, op: put, key: "cart:you", quorum: 2 }
        says: "Two of three have it: then about seven of ten reads at once are fresh, and not all. How many have to have it so that *any* one that answers first will do?"
        path:
          - { put: { key: "cart:you", value: bread, w: 2 } }
          - { get: { key: "cart:you", r: 1 } }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "That put waited for one. Choose a larger W."
        path: [ { put: { key: "cart:you", value: bread, w: 1 } } ]
    good:
      - { put: { key: "cart:you", value: bread, w: 3 } }
      - { get: { key: "cart:you", r: 1 } }

  - kind: point
    id: paper
    title: "What the papers say"
    paper: ["4.5", "PBS"]
    text: |
      Dynamo's paper says that values become equal *eventually*, and lets each service choose R and W. It does not say how long eventually is.

      Five years later others asked just that (Bailis and others, *Probabilistically Bounded Staleness*, 2012). Their model has the four delays that you have seen and nothing else. It is called *WARS*: write,
      acknowledgement, read, and the S of response. With delays measured at large companies it showed that R = W = 1 is often fresh enough within milliseconds, and how much of that a slow disk or a distant building costs. A setting is
      then no matter of belief: “99.9 % fresh after so many milliseconds” can be put beside “so much faster”.

      The page *Experiments* compares the published numbers with these nodes.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Put with W = 2 and get at once with R = 1, ten times. How many are fresh? The model says seven."
      - "Put with W = 2 and get with R = 2. Can you get a stale read at all?"
      - "Slow the network by 500 ms. Do reads become more stale or less? Think of who is slowed."
