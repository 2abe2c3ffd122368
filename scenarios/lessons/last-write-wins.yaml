# cart:party lives on D, E and C, cart:ann on A, E and B, guests on C, B and A. Any replica may coordinate, so that two clocks can meet.
dynamokv_lesson: 1
id: last-write-wins
number: 5
title: "What last-write-wins costs"
summary: "How a store that keeps only the newest write loses writes that it has confirmed, without anything being broken."
minutes: 20
paper: ["4.4", "6"]
views: [ring]
scenario:
  dynamokv: 1
  name: last-write-wins
  summary: "Five nodes that keep the last write only, and five friends who write one guest list."
  seed: 5
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    versions: { mode: last_write_wins }
    coordinator: any_replica
    gossip: off
    anti_entropy: off
  network:
    latency: { dist: lognormal, median: 60ms, sigma: 0.3 }
  workload:
    clients: 5
    rate: { open: 2/s }
    keys: { names: [guests] }
    mix: { get: 0.4, put: 0.6 }
    retry: { max: 1, timeout: 3s }
  assert:
    - { id: kept, kind: no_lost_acked_writes, expect: any }
captions:
  - { on: { event: operation.coordinating, key: guests }, says: "A friend reads the guest list, or writes it anew with one name more." }
  - { on: { event: fault.injected }, says: "From now on the clock of E is ten seconds behind. Nobody notices." }
steps:
  - kind: hook
    id: watch
    title: "A party list"
    lasts: 5s
    shows: { key: "guests" }
    text: |
      Five friends plan a party. They keep the list of guests in one value, under the key `guests`: a friend reads the list, adds somebody, and writes it back.
      In the captions such a list is called by a short name: `c4-11` is what friend c4 wrote in its request 11.

      This store is simpler than that of lesson 1. Each value carries the time at which it was written. When two values meet, the one with the later time stays and the other is
      thrown away. That is *last write wins*. No siblings, no receipts, nothing to settle. Many stores do it like this.

      Watch for a few seconds. Nothing is broken here: no node is down, no message is lost.

  - kind: bet
    id: together
    title: "Ann and Bob"
    views: [versions]
    shows: { key: "cart:party" }
    text: |
      Ann and Bob both read `cart:party`: it says `tea`. Ann writes `tea, cake`. The store tells her “acknowledged”. A moment later Bob, who has not seen the cake, writes `tea, beer`. The store
      tells him “acknowledged” too. You see it happen once you have answered.
    question: "What does the next get give?"
    options:
      - text: "`tea, cake` and `tea, beer`, side by side"
        says: "So it was in lesson 1. This store keeps one value only, and does not even look at who had seen what."
      - text: "`tea, beer`"
        right: true
        says: "Bob's time is later. Ann's cake is gone, and nobody will tell her: her answer said “acknowledged”. In the picture click *1 older version*: it is hers, and the sign LWW stands on it."
      - text: "`tea, cake`, because Bob's put is refused"
        says: "It is not refused: the store does not know that Bob had not seen the cake. It only knows what time it was."
      - text: "`tea, cake, beer`"
        says: "The store does not know that the value is a list. To it a value is a row of bytes."
    reveal:
      - { put: { key: "cart:party", value: "tea", as: ann } }
      - { get: { key: "cart:party", as: ann } }
      - { get: { key: "cart:party", as: bob } }
      - { put: { key: "cart:party", value: "tea, cake", as: ann } }
      - { put: { key: "cart:party", value: "tea, beer", as: bob } }
      - { wait: 500ms }
      - { get: { key: "cart:party", as: ann } }
    holds:
      see: all
      of:
        - { see: answered, op: get, key: "cart:party", versions: 1, value: "tea, beer" }
        - { see: verdict, assertion: kept, is: fail, key: "cart:party" }

  - kind: do
    id: yours
    title: "Lose something yourself"
    views: [ring]
    shows: { key: "guests" }
    text: |
      Now you. Put your name into `guests`: write `guests` into *Key*, your name into *Value*, press *Put*. You hear “acknowledged”.

      Wait a few seconds of the cluster's time. A friend who had read the list before you wrote will write it back, without you. Get `guests`: it has a
      friend's short name. Had that friend read your list? The value can't tell you. Then put your name once more.

      The check can tell. It looks in the log for a put of yours that was confirmed, and for which no node has anything left: not the value, and not a
      newer one whose writer had seen it.
    allow: [get, put]
    check: { see: verdict, assertion: kept, is: fail, key: guests, mine: true }
    otherwise: "You have not put anything into `guests` yet."
    mistakes:
      - when: { see: answered, op: put, key: guests }
        says: "Saved, and it is not lost: it is still there, or whoever wrote after you had read your list. Wait a little, or put once more. Sooner or later somebody comes with an old list."
        path: [ { put: { key: guests, value: me } } ]
      - when: { see: answered, op: put }
        says: "Nobody else writes there, so nothing is lost. That is when last write wins is good enough: one writer a key. Put your name into `guests`."
        path:
          - { put: { key: "cart:mine", value: me } }
          - { wait: 5s }
      - when: { see: answered, op: get }
        says: "Reading is harmless. Put your name into `guests`."
        path: [ { get: { key: guests } } ]
    good:
      - { put: { key: guests, value: me } }
      - { wait: 4s }
      - { put: { key: guests, value: me } }
      - { wait: 4s }

  - kind: bet
    id: same-seed
    title: "The same hour, another rule"
    text: |
      A simulation can do what life can't: live the same hour again. Same customers, same delays, same puts at the same moments, everything that you did. Only one thing changes: now
      the store keeps versions with clocks, as in lessons 1 and 4, and when two do not know of each other it keeps both. The second hour is simulated out of sight; the picture goes on
      showing the first.

      Before that, Ann and Bob do it once more.
    question: "How many of the confirmed writes are lost in the second hour?"
    options:
      - text: "About half as many: some collisions can't be helped"
        says: "They can: a collision costs nothing as long as both sides are kept until somebody who has seen both settles it."
      - text: "Not one"
        right: true
        says: "Not one. Every version is there, beside the others, or was replaced by somebody who had seen it. The price: readers find siblings, and have to settle them."
      - text: "As many: the network decides that, not the rule"
        says: "The network only decides what arrives when. Who is thrown away, the rule decides."
    reveal:
      - { get: { key: "cart:party", as: ann } }
      - { get: { key: "cart:party", as: bob } }
      - { put: { key: "cart:party", value: "tea, beer, cake", as: ann } }
      - { put: { key: "cart:party", value: "tea, beer, ice", as: bob } }
      - { wait: 500ms }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "cart:party" }
        - { see: verdict, assertion: kept, is: fail, key: "cart:party" }
        - { see: same_seed, with: { cluster.versions.mode: dotted }, that: { see: verdict, assertion: kept, is: pass } }

  - kind: bet
    id: clock
    title: "Ann alone, and a clock that is wrong"
    views: [ring]
    shows: { key: "cart:ann" }
    text: |
      Perhaps it is enough that nobody else writes? Ann is alone with `cart:ann`. She writes `milk` at node A. Two seconds later she reads `milk`, adds bread, and writes `milk, bread`
      at node E. One after the other, nobody in between.

      Only: the clock of E is ten seconds behind. Such things happen, and nobody sees it.
    question: "What does Ann read a second later?"
    options:
      - text: "`milk, bread`: she wrote it last"
        says: "Last by *our* clock. But the store compares what stands on the values, and E has stamped the bread with a time before the milk."
      - text: "`milk`"
        right: true
        says: "By E's clock the bread is eight seconds older than the milk, so it loses against what it was made from. Nobody else wrote, nothing broke, and a confirmed write is gone. In *Activity*, below, stands that the write to `cart:ann` is acknowledged, twice, and last that Ann reads milk."
      - text: "An error: the times don't fit"
        says: "No node knows what time it is elsewhere. A time from another node can't be checked, only believed."
    reveal:
      - { id: lag, clock: { node: E, offset: -10s } }
      - { put: { key: "cart:ann", value: milk, as: ann, via: A } }
      - { wait: 2s }
      - { get: { key: "cart:ann", as: ann, via: A } }
      - { put: { key: "cart:ann", value: "milk, bread", as: ann, via: E } }
      - { wait: 1s }
      - { get: { key: "cart:ann", as: ann, via: A } }
    holds:
      see: all
      of:
        - { see: answered, op: get, key: "cart:ann", value: milk }
        - { see: verdict, assertion: kept, is: fail, key: "cart:ann" }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.4", "6"]
    text: |
      Dynamo lets each service choose. *Business logic reconciliation*: the store keeps versions that do not know of each other, and the program that reads them puts them together, as
      the shop does with carts. *Timestamp based reconciliation*: the last write wins, which is enough for things like a customer's session, where only one writes.

      The choice is about data, not about taste. Others have measured it: five clients that add to one set, each reading, adding and writing, lost about 70 of 100 confirmed
      additions under last write wins, with no failure at all. With versions and merging they lost none. The page *Experiments* does it again, on the nodes that you
      see here.

      Clocks make it worse: then even one writer alone can lose.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now. Get, put, and see what stays.
    ideas:
      - "Slow the network by 500 ms. Are more names lost, or fewer? Why?"
      - "Part the network so that A stands alone, put into `guests` at A and at B, and heal it. Which of the two is left?"
      - "Open this run in the Lab, save it as a scenario, change `versions` to dotted, and run it again. Count the siblings."
