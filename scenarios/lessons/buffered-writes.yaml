# cart:you lives on B, A and C, cart:zoe on E, C and A. With buffering the 99.9th percentile of puts is 20 to 70 ms, depending on the seed and the length; without it 130 to 240 ms.
dynamokv_lesson: 1
id: buffered-writes
number: 11
title: "The 99.9th percentile, and writes that wait in memory"
summary: "Why the slowest one in a thousand decides, what it gains to write to the disk later, and what that can cost."
minutes: 25
paper: ["6.1"]
speed: 4
views: [ring, plots]
scenario:
  dynamokv: 1
  name: buffered-writes
  summary: "Five nodes with slow disks that acknowledge from memory and write to the disk later."
  seed: 11
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 7 }
    buffered_writes: { flush_every: 15s, max_rows: 100000 }
    disk: { latency: { dist: lognormal, median: 8ms, sigma: 1 } }
    hints: off
    read_repair: off
    anti_entropy: off
    gossip: off
    timeout: 3s
  network:
    latency: { dist: lognormal, median: 2ms, sigma: 0.4 }
  workload:
    clients: 10
    start: 1s
    rate: { open: 10/s }
    keys: { count: 50 }
    mix: { get: 0.3, put: 0.7 }
    retry: { max: 2, timeout: 3s }
  assert:
    - { id: kept, kind: no_lost_acked_writes, expect: any }
captions:
  - { on: { event: rows.flushed }, says: "What waited in this node's memory is on its disk now." }
  - { on: { event: versions.stored, key: "cart:you" }, says: "One more replica has your cart: on its disk, or in its memory only." }
steps:
  - kind: hook
    id: watch
    title: "One in a thousand"
    lasts: 3s
    text: |
      A page of a large shop asks hundreds of services before it is ready. If each is slow once in a hundred times, nearly every page is slow. So the shop does not ask how long a put takes
      on average. It asks: how long do the slowest take? The *99.9th percentile* is the time that 999 of 1,000 requests stay below.

      In these five nodes the network is quick, two thousandths of a second. The disks are not: mostly eight, now and then a hundred. Each put has to be safe on a disk
      before a node says “yes”. Or does it?

  - kind: bet
    id: gain
    title: "Write it down later"
    views: [plots]
    shows: { plot: puts }
    text: |
      This cluster uses a trick of the paper. A node that gets a put keeps it in *memory* and says “yes” at once. It writes to its disk later, many carts at a time.
      Three nodes keep a copy of each cart: its *homes*. Only *one* of them writes to its disk before it answers, and a put does not wait for that one: two answers are enough.

      The same customers and the same disks were tried without the trick too: then 999 of 1,000 puts took up to 180 ms. A minute with the trick passes before your eyes now.
    question: "How long do 999 of 1,000 puts take at most with the trick?"
    options:
      - text: "180 ms as well: sooner or later everything has to go to the disk"
        says: "It has to, but nobody waits for it any more. The customer waits only until two memories have it."
      - text: "About 160 ms"
        says: "The disk is nearly all that one waits for, and most of all in the slowest requests."
      - text: "Some 20 to 70 ms"
        right: true
        says: "A third, or less. The sentence above the lines of *Put and delete latency*, in *Plots*, has it for all puts together. In the paper it was a fifth at the peak of the day, with room for a thousand carts in memory."
      - text: "Nothing: memory takes no time"
        says: "Some wait is left: a node that is just writing something safely to its disk makes others wait behind it."
    reveal: [ { wait: 60s } ]
    holds:
      see: all
      of:
        - { see: waited, op: put, p: 99.9, max: 60ms, at_least: 350 }
        - { see: same_seed, with: { cluster.buffered_writes: off }, that: { see: waited, op: put, p: 99.9, min: 120ms, at_least: 350 } }

  - kind: do
    id: in-memory
    title: "Only a memory"
    views: [ring, state]
    text: |
      In the form *Send a request* put something into `cart:you`. You hear “acknowledged”. For some seconds now the cart stands in the memory of two nodes, and on one disk only.

      The ring shows its homes, 1 to 3. Click one of them in the view *State*, below the ring, and look at *Disk* there: the line *In memory, not on disk* counts what waits.
      It falls to nothing every fifteen seconds, of the cluster's time.
    allow: [put, get]
    check: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: waiting, key: "cart:you" } ] }
    otherwise: "Nothing of `cart:you` waits in a memory. Put something, and look within fifteen seconds."
    mistakes:
      - when: { see: answered, op: put, key: "cart:you" }
        says: "Too late: it was written to the disks meanwhile. Put once more, and look at once."
        path:
          - { put: { key: "cart:you", value: milk } }
          - { wait: 40s }
      - when: { see: answered, op: put }
        says: "That was another cart. Put something into `cart:you`."
        path: [ { put: { key: "cart:mine", value: milk } } ]
    good: [ { put: { key: "cart:you", value: milk } } ]

  - kind: bet
    id: one-dies
    title: "One power failure"
    views: [ring]
    speed: 1
    shows: { key: "cart:zoe" }
    text: |
      Zoe puts `tea` into `cart:zoe`. Its homes are E, C and A. At once E loses its power, and with it all that stood in its memory only. A moment later it starts again.
    question: "Is Zoe's tea lost?"
    options:
      - text: "Yes: it was only in memory"
        says: "In *that* memory. Another home has it in memory too, and one has it on its disk."
      - text: "No: one home has it on its disk, another in its memory"
        right: true
        says: "That is why one of the three always writes at once. A single failure takes nothing that was confirmed: Zoe gets her tea."
      - text: "Only if she read it before"
        says: "Reading changes nothing about what is where."
    reveal:
      - { put: { key: "cart:zoe", value: tea, as: zoe, via: B } }
      - { crash: { node: E, lose: unsynced } }
      - { wait: 3s }
      - { restart: { node: E } }
      - { wait: 2s }
      - { get: { key: "cart:zoe", as: zoe, via: B } }
    holds:
      see: all
      of:
        - { see: event, that: { event: node.crashed, node: E } }
        - { see: verdict, assertion: kept, is: pass, key: "cart:zoe" }

  - kind: do
    id: lose-it
    title: "Find the hole"
    views: [ring]
    speed: 0.25
    shows: { key: "cart:you" }
    text: |
      There is a hole all the same. Lose a put of yours that was confirmed: put into `cart:you`, hear “acknowledged”, and bring it about that nobody has it any more, although *all* nodes are up again.
      No disk may be lost, only power: *Power off* in the box *Inject faults*, not *Lose disk*. The buttons appear there when you choose a node, in the ring or in the list *Nodes*.
      The memories are written down every fifteen seconds of the cluster's time. So that you are quick enough its time goes slowly now: one second in four of yours.

      Who has it on a disk? The last home on the list, number 3 in the ring, if the put has reached it. Who said “acknowledged” to you? The two others. So: what if the last home can't be reached
      *just before* you put (*Partition*, in the same box), and then the power of the two others fails? Then restart them.
    allow: [get, put, crash, restart, partition]
    check:
      see: all
      of:
        - { see: node, node: A, is: up }
        - { see: node, node: B, is: up }
        - { see: node, node: C, is: up }
        - { see: node, node: D, is: up }
        - { see: node, node: E, is: up }
        - { see: not, that: { see: waiting, key: "cart:you" } }
        - { see: not, that: { see: crashed, lose: disk } }
        - { see: verdict, assertion: kept, is: fail, key: "cart:you", mine: true }
    otherwise: "Nothing was put into `cart:you` in this step."
    mistakes:
      - when: { see: crashed, lose: disk }
        says: "A disk was lost: then no store could have kept it. The hole is there with every disk whole. Press *Start this step again*, and use *Power off*."
        path:
          - { put: { key: "cart:you", value: "milk, tea" } }
          - { crash: { node: B, lose: disk } }
      - when:
          see: any
          of: [ { see: node, node: A, is: down }, { see: node, node: B, is: down }, { see: node, node: C, is: down }, { see: node, node: D, is: down }, { see: node, node: E, is: down } ]
        says: "Somebody is still down. Lost is only what is gone when all are back: press *Restart*."
        path:
          - { put: { key: "cart:you", value: "milk, tea" } }
          - { crash: { node: A, lose: unsynced } }
      - when:
          see: in_order
          of:
            - { see: event, that: { event: fault.injected } }
            - { see: answered, op: put, key: "cart:you" }
            - { see: event, that: { event: rows.flushed, node: A } }
            - { see: event, that: { event: node.crashed } }
        says: "Nearly. But the memories were written down before the power failed: that was too slow. Press *Start this step again*, make the cluster slower with the minus, and be quick after the put."
        path:
          - { id: cut, partition: { groups: [[C], [A, B, D, E]] } }
          - { put: { key: "cart:you", value: "milk, tea" } }
          - { wait: 20s }
          - { crash: { node: A, lose: unsynced } }
          - { crash: { node: B, lose: unsynced } }
          - { wait: 1s }
          - { restart: { node: A } }
          - { restart: { node: B } }
          - { wait: 2s }
      - when: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: event, that: { event: node.crashed } } ] }
        says: "All are back, and the cart is still there: the last home had it on its disk. It must not get the put: part it from the others first, put, then switch the two others off."
        path:
          - { put: { key: "cart:you", value: "milk, tea" } }
          - { wait: 1s }
          - { crash: { node: A, lose: unsynced } }
          - { crash: { node: B, lose: unsynced } }
          - { restart: { node: A } }
          - { restart: { node: B } }
          - { wait: 2s }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "It is saved, and safe as long as nothing fails. Power off."
        path: [ { put: { key: "cart:you", value: "milk, tea" } } ]
    good:
      - { id: cut, partition: { groups: [[C], [A, B, D, E]] } }
      - { put: { key: "cart:you", value: "milk, tea" } }
      - { crash: { node: A, lose: unsynced } }
      - { crash: { node: B, lose: unsynced } }
      - { wait: 1s }
      - { restart: { node: A } }
      - { restart: { node: B } }
      - { heal: { fault: cut } }
      - { wait: 2s }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["6.1"]
    text: |
      Dynamo's promise to its services is about the 99.9th percentile: typically that 99.9 % of the reads and writes take no longer than 300 ms. Averages hide just those customers who have
      bought much and whose requests are therefore long.

      Some services wanted more speed than disks allow. For them a node may keep writes in memory and write them down later, from time to time. In the paper a buffer of a thousand objects cut
      the 99.9th percentile to a fifth at peak, and smoothed it. The price is plain: who crashes loses what was not written. So the coordinator picks one of the N replicas that has to write at
      once. Since it waits for W answers only, that slow one need not be waited for.

      You have found what is left of the risk: two failures, at the wrong moment. Every trade of safety for speed can be put into such a sentence.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Put with W = 3. What do you wait for now, and what does that buy?"
      - "Slow the disk of one node by 50 ms. Who notices?"
      - "Open *Plots*: how do the latencies of gets and puts differ, and why do gets not wait for disks?"
