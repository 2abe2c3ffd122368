# price:milk lives on B, A and C. Quorums are strict here, repair and hints are off: what a read shows depends on R and W alone.
dynamokv_lesson: 1
id: n-r-w
number: 6
title: "N, R and W: three numbers that decide"
summary: "Why a read can miss a write, when it can't, and what that costs."
minutes: 25
paper: ["4.5", "6"]
fast_track: true
speed: 1
views: [ring]
scenario:
  dynamokv: 1
  name: n-r-w
  summary: "A price board: eight customers read and write twenty prices with R = 2 and W = 2."
  seed: 6
  until: 4h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    quorum: { n: 3, r: 2, w: 2, sloppy: false }
    coordinator: entry_node
    versions: { mode: last_write_wins } # clients write over what they have read long ago: its clocks would grow without an end
    hints: off
    read_repair: off
    anti_entropy: off
    gossip: off
    reaping: off
    timeout: 1s
  network:
    latency: { dist: exponential, mean: 20ms }
  workload:
    clients: 8
    rate: { open: 60/s }
    keys: { count: 20 }
    mix: { get: 0.8, put: 0.2 }
captions:
  - { on: { event: fault.injected }, says: "Some nodes can't hear each other any more. All of them are alive." }
steps:
  - kind: hook
    id: watch
    title: "A price board"
    lasts: 3s
    text: |
      Eight customers read and change the prices of a shop, sixty times a second. Each price has N = 3 copies, on three different nodes.

      A change is “acknowledged” as soon as W copies have it. A read is answered as soon as R copies have answered, and shows the newest of what they said.

      Here R = 2 and W = 2. Copies that are not waited for come a little later. So at any moment some copies are behind. Does that hurt?

  - kind: bet
    id: thousand
    title: "A thousand reads"
    views: [ring]
    views_then: [plots]
    shows: { plot: staleness }
    text: |
      We let the board run until a thousand prices were read, which takes less than half a minute. A read is *stale* if it misses a change that somebody had been told was saved, before the read began.
    question: "With N = 3, R = 2 and W = 2: how many of a thousand reads are stale?"
    options:
      - text: "About half: a third copy is always behind"
        says: "A copy that is behind answers often, but never alone: the other answer has the change, and the newest counts."
      - text: "A handful, when the network is slow"
        says: "That would be so if one answer was enough. With two of three it is not luck that saves the read."
      - text: "None"
        right: true
        says: "At least two copies have every saved change, and every read waits for the answers of two. Of three copies, two and two can't miss each other: R + W is more than N. The view *Plots* counts them: the curve *Stale reads* stays at 0."
      - text: "All of them"
        says: "A read would have to hear only copies that are behind. Among any two of three at least one has the change."
    reveal:
      - { wait: 25s }
    holds: { see: reads, at_least: 1000, max_stale: 0 }

  - kind: bet
    id: cheapest
    title: "The cheapest that never misses"
    views: [ring]
    text: |
      The price of milk is read thousands of times and changed once a day. Every answer that a read waits for makes it slower, so few are better. But no saved change may be missed.
    question: "Which setting shows every saved price, and makes reads cheapest?"
    options:
      - text: "R = 1, W = 1"
        says: "The cheapest of all, but 1 + 1 is not more than 3: the one copy that was written and the one that is read may be different ones."
      - text: "R = 1, W = 3"
        right: true
        says: "1 + 3 is more than 3. All copies have the change before it counts as saved, so any single copy will do for a read. The rare write pays for the many reads."
      - text: "R = 2, W = 2"
        says: "It never misses, 2 + 2 is more than 3. But each of the thousands of reads waits for two answers where one could do."
      - text: "R = 3, W = 1"
        says: "It never misses either, but each read waits for all three copies, the slowest too. That is for something that is written all the time and hardly ever read."
    reveal:
      - { put: { key: "price:milk", value: "1.00", as: owner, via: B, w: 3 } }
      - { get: { key: "price:milk", as: anna, via: C, r: 1 } }
      - { get: { key: "price:milk", as: anna, via: A, r: 1 } }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "price:milk", quorum: 3 }
        - { see: answered, op: get, key: "price:milk", via: C, quorum: 1, value: "1.00" }
        - { see: answered, op: get, key: "price:milk", via: A, quorum: 1, value: "1.00" }

  - kind: do
    id: stale
    title: "Make a read that misses"
    text: |
      Now break the promise on purpose. The price of milk lives on B, A and C, and all three have `1.00`.

      First part the network: in the panel *Inject faults*, below *Nodes*, tick C alone and press *Partition*. Then, in *Send a request*, choose B in *Send to* and put `1.20` under
      `price:milk` with W = 2: B and A have it. At last choose C in *Send to*, set R to 1, and get `price:milk`.
    allow: [partition, put, get]
    check:
      see: in_order
      of:
        - { see: answered, op: put, key: "price:milk" }
        - { see: answered, op: get, key: "price:milk", quorum: 1, value: "1.00" }
    says: "You read the old price, though `1.20` was saved before you asked: a stale read. Two copies had the change, and you asked one: 2 + 1 is not more than 3, and the one that you asked was the third."
    otherwise: "Part C from the others, put a new price at B, then get it at C with R = 1."
    mistakes:
      - when: { see: answered, op: get, key: "price:milk", via: C, value: "1.20" }
        says: "C has the new price itself: it was not cut off yet when you put it. Press *Start this step again*, and part C from the others before you put."
        path:
          - { put: { key: "price:milk", value: "1.20", via: B } }
          - { wait: 500ms }
          - { id: p1, partition: { groups: [[C], [A, B, D, E]] } }
          - { get: { key: "price:milk", via: C, r: 1 } }
      - when: { see: answered, op: get, key: "price:milk", value: "1.20" }
        says: "That read saw the new price: the node where it entered can reach somebody who has it. Choose C in *Send to*, and R = 1."
        path:
          - { id: p1, partition: { groups: [[C], [A, B, D, E]] } }
          - { put: { key: "price:milk", value: "1.20", via: B } }
          - { get: { key: "price:milk", via: B, r: 1 } }
      - when:
          see: any
          of:
            - { see: answered, op: get, outcome: failed }
            - { see: answered, op: get, outcome: unknown }
        says: "C alone can't give two answers, and with R = 2 it says so. That is the promise at work: no answer rather than an old one. Set R to 1."
        path:
          - { id: p1, partition: { groups: [[C], [A, B, D, E]] } }
          - { put: { key: "price:milk", value: "1.20", via: B } }
          - { get: { key: "price:milk", via: C, r: 2 } }
      - when:
          see: all
          of:
            - { see: answered, op: put, key: "price:milk" }
            - { see: not, that: { see: event, that: { event: fault.injected } } }
        says: "The new price is saved, but nothing is cut off, so C has it too. Press *Start this step again*, and part C from the others before you put."
        path: [ { put: { key: "price:milk", value: "1.20", via: B } } ]
      - when: { see: answered, op: put, key: "price:milk" }
        says: "The new price is saved. Now read it where it is not known: at C, with R = 1."
        path:
          - { id: p1, partition: { groups: [[C], [A, B, D, E]] } }
          - { put: { key: "price:milk", value: "1.20", via: B } }
    good:
      - { id: p1, partition: { groups: [[C], [A, B, D, E]] } }
      - { put: { key: "price:milk", value: "1.20", via: B } }
      - { get: { key: "price:milk", via: C, r: 1 } }

  - kind: do
    id: price
    title: "What W = 3 costs"
    text: |
      C is still cut off. “Then always use W = 3”, says somebody, “and reads with R = 1 are right.”

      Try it: choose B in *Send to*, set W to 3, and put `1.30`. Look closely at what the answer says.
    allow: [partition, put, get]
    check:
      see: any
      of:
        - { see: answered, op: put, key: "price:milk", quorum: 3, outcome: unknown }
        - { see: answered, op: put, key: "price:milk", quorum: 3, outcome: failed }
    says: "Your put was not confirmed, though B and A were there. With W = 3 a single node that is away stops every write: that is the price of reads that ask one copy only."
    otherwise: "Put a price under `price:milk` with W = 3, and B in *Send to*."
    mistakes:
      - when: { see: answered, op: put, key: "price:milk", quorum: 3 }
        says: "Saved, by all three: C is not cut off any more. Part it from the others, and put once more."
        path:
          - { heal: { fault: p1 } }
          - { put: { key: "price:milk", value: "1.30", via: B, w: 3 } }
      - when: { see: answered, op: put, key: "price:milk" }
        says: "Saved: W was still 2, and B and A are two. Set W to 3."
        path: [ { put: { key: "price:milk", value: "1.30", via: B } } ]
      - when: { see: answered, op: get, key: "price:milk" }
        says: "You read. Set W to 3 and put."
        path: [ { get: { key: "price:milk", via: B } } ]
    good: [ { put: { key: "price:milk", value: "1.30", via: B, w: 3 } } ]

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.5", "6"]
    text: |
      If R + W is more than N, the copies that are read and the copies that were written overlap, as long as the same N nodes are meant. Nothing else is promised: a write that missed
      its quorum may still be seen later, and when others stand in for nodes that are away (lesson 8) the overlap is gone.

      Every answer waited for costs time, and the slowest of those that are needed decides. At Amazon most used N = 3, R = 2, W = 2. Some catalogues chose R = 1 and W = N: fast reads of
      something that hardly changes. And W = 1 means that a write is never refused while a single node is alive, at the price of copies that may be lost.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Heal the network: in *Inject faults*, press the sign beside the partition. Does C learn the new price by itself here? Repair is off: get with R = 3 and look at the copies in *Selection*."
      - "Crash two of A, B and C. Which R and W still work?"
      - "Set R = 1 and read at C right after a put at B, without any fault. Can you be fast enough to see the old price?"
