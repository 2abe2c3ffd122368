# The replicas of cart:you are B, A and C, and those of cart:zoe are E, C and A. The last replica makes the durable write.
# The cluster starts with W = 3, so that every put waits for a disk. The prediction lowers W to 2.
dynamokv_lesson: 1
id: buffered-writes
number: 11
title: "Tail latency and durability"
summary: "Speed up the slowest writes by buffering them in memory, and find out what that puts at risk."
minutes: 15
paper: ["6.1"]
speed: 1
views: [plots]
scenario:
  dynamokv: 2
  name: buffered-writes
  summary: "Five nodes with slow disks and write buffers."
  seed: 1
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 7 }
    quorum: { n: 3, r: 2, w: 3 }
    buffered_writes: { flush_every: 15s, max_rows: 100000 }
    disk: { latency: { dist: lognormal, median: 8ms, sigma: 1 } }
    hints: off
    read_repair: off
    anti_entropy: off
    timeout: 3s
  network:
    latency: { dist: lognormal, median: 2ms, sigma: 0.4 }
  workload:
    clients: 4
    start: 1s
    stop: 44s
    rate: { open: 6/s, changes: [ { at: 20s, to: 0/s }, { at: 24s, to: 6/s } ] }
    keys: { count: 50 }
    mix: { put: 1 }
    put: { context: none }
    retry: { policy: timeouts, max: 2, timeout: 3s }
  assert:
    - { id: kept, kind: no_lost_acked_writes, expect: any }
steps:
  - kind: hook
    id: watch
    title: "Waiting for the disk"
    speed: 5
    shows: { plot: puts, tokens: false }
    text: |
      A write is *durable* once it is on disk, where it survives a power failure. In this cluster, every put waits for a disk write.

      The median put takes about 14 ms, but the slowest takes 169 ms. The latency of the slowest requests is called *tail latency*.
    play:
      - { put: { key: "cart:zoe", value: milk, as: zoe, via: E } }
      - { put: { key: "cart:you", value: milk, via: B } }
      - { wait: 20s }
    picture: { shows: ["median latency was 13.9 ms", "maximum was 169.4 ms"], hides: ["Latency covers"] }

  - kind: hook
    id: tail
    title: "Why the tail matters"
    experiment: mean-and-tail-latency
    lasts: 0s
    shows: { plot: puts }
    text: |
      Only one of these 100 puts took over 100 ms. But a web page may need 100 requests. If each has a 1% chance of being slow, 63% of pages are slow.

      Amazon therefore sets targets for the *99.9th percentile*: the latency that 999 of 1,000 requests stay below.
    picture: { shows: ["one of 100 requests", "maximum was 169.4 ms"] }

  - kind: bet
    id: gain
    title: "Stop waiting for the disk"
    speed: 5
    shows: { plot: puts }
    text: |
      Here, two replicas acknowledge each put from a *write buffer* in memory, and only the third writes to disk first. So far, W has been 3. Now we lower it to 2.
    question: "What happens to the slowest puts?"
    options:
      - text: "They become much faster"
        right: true
        says: "After the change to W = 2, the maximum is usually near 10 ms. The two acknowledgements from memory form a quorum, so puts no longer wait for the durable write."
      - text: "They become about one-third faster"
        says: "The gain is larger, because the replica that is no longer awaited is the slow one. Compare the maximum before and after the change."
      - text: "Nothing, because the disks are just as slow"
        says: "The disks are unchanged, but the coordinator no longer waits for the durable write. Compare the maximum before and after the change."
    reveal:
      - { command: { node: A, stage_quorum: { w: 2 } } }
      - { command: { node: A, plan: commit } }
      - { wait: 25s }
    holds:
      see: all
      of:
        - { see: waited, op: put, p: 99.9, max: 30ms, at_least: 100 }
        - { see: same_seed, with: { cluster.buffered_writes: off }, that: { see: waited, op: put, p: 99.9, min: 60ms, at_least: 100 } }
    picture: { shows: ["one of 100 requests", "maximum was 169.4 ms"] }
    picture_then: { shows: ["Across all 243 requests", "median latency was 7.6 ms", "Changed to N = 3, R = 2, W = 2"] }

  - kind: hook
    id: buffer
    title: "Acknowledged from memory"
    speed: 0.002
    views: [ring]
    shows: { key: "cart:zoe" }
    text: |
      Here is one put in slow motion. Zoe's change of `cart:zoe` to `eggs` has just been acknowledged.

      E and C hold the write in memory only. A, the third replica, has not finished writing it to disk.
    play:
      - { put: { key: "cart:zoe", value: eggs, as: zoe, via: E } }
    picture: { shows: ["Holds eggs (in memory only)", "Holds milk (old)", "E stored; C stored; A pending"] }

  - kind: hook
    id: durable
    title: "One durable write"
    needs: { see: not, that: { see: event, ever: true, that: { event: versions.stored, node: A, key: "cart:zoe", nth: 2 } } }
    speed: 0.05
    shows: { key: "cart:zoe" }
    text: |
      A moment later, A has the new version of `cart:zoe` on disk. This is the *durable write*.

      Zoe did not wait for it, but her cart would now survive even if every node lost power.
    play: [ { wait: 100ms } ]
    picture: { shows: ["E stored; C stored; A stored", "Holds eggs (in memory only)"], hides: ["(old)"] }

  - kind: hook
    id: flush
    title: "Flush the buffer"
    speed: 5
    shows: { key: "cart:zoe", earlier_request: false }
    text: |
      Within 15 seconds, each node *flushes* its buffer, saving many writes to disk in one batch.

      E and C have flushed, so all three copies of `cart:zoe` are now durable.
    play: [ { wait: 16s } ]
    picture: { shows: ["Holds eggs"], hides: ["in memory", "(old)", "Coordinator"] }

  - kind: hook
    id: figure
    title: "The trade-off"
    figure: write_buffer
    text: |
      The same puts run on three nodes with W = 2, once with a write buffer and once without. The figure also counts the copies that exist only in memory, just before a flush.

      Move the slider. The longer the buffer waits, the more a power failure erases.
    picture: { shows: ["0 copies"] }

  - kind: do
    id: in-memory
    title: "Buffer a write"
    speed: 0.05
    shows: { key: "cart:you" }
    text: |
      The last put to `cart:you` was made while W was still 3. Now put `rice` in that cart. Which replicas hold it in memory only?
    allow: [put, get]
    check: { see: all, of: [ { see: answered, op: put, key: "cart:you" }, { see: waiting, key: "cart:you" } ] }
    says: "B and A buffer your write. C, the last replica, makes the durable write."
    otherwise: "Put `rice` in `cart:you`."
    mistakes:
      - when: { see: answered, op: put, key: "cart:you" }
        says: "The buffers have already been flushed. Put another value."
        path:
          - { put: { key: "cart:you", value: rice } }
          - { wait: 20s }
      - when: { see: answered, op: put }
        says: "That was a different key. Put `rice` in `cart:you`."
        path: [ { put: { key: "cart:mine", value: rice } } ]
    good:
      - { put: { key: "cart:you", value: rice } }
      - { wait: 100ms }
    picture: { shows: ["Replicas for cart:you: B, A, C", "W = 3"], hides: ["in memory"] }
    picture_then: { shows: ["Node A: up, 44 keys. Holds rice (in memory only)", "Node B: up, 39 keys. Holds rice (in memory only)"] }

  - kind: bet
    id: one-dies
    title: "One power failure"
    shows: { key: "cart:zoe", earlier_request: false }
    text: |
      Zoe will change `cart:zoe` to `tea`. Right after the acknowledgement, E will lose power, and its write buffer with it. Then E will restart.
    question: "What does Zoe's next read return?"
    options:
      - text: "`eggs`, because the write was only in memory"
        says: "Only E lost its memory. C still has `tea` in its buffer, and A has it on disk."
      - text: "`tea`, because two other replicas have it"
        right: true
        says: "E is back to `eggs`, but C has `tea` in memory and A has it on disk. Any two replicas include one of them."
      - text: "An error, because the replicas disagree"
        says: "Replicas may disagree. The coordinator compares their versions and returns the newer one, `tea`."
    reveal:
      - { put: { key: "cart:zoe", value: tea, as: zoe, via: E } }
      - { crash: { node: E, lose: unsynced } }
      - { wait: 1s }
      - { restart: { node: E } }
      - { wait: 1s }
      - { get: { key: "cart:zoe", as: zoe, via: E } }
    holds:
      see: all
      of:
        - { see: event, that: { event: node.crashed, node: E } }
        - { see: answered, op: get, key: "cart:zoe", value: tea }
        - { see: verdict, assertion: kept, is: pass, key: "cart:zoe" }
    picture: { shows: ["Holds eggs"], hides: ["Holds tea", "Coordinator"] }
    picture_then: { shows: ["Response: tea", "E returned eggs (old)", "Holds tea (in memory only)"] }

  - kind: hook
    id: isolate
    title: "The durable replica is cut off"
    speed: 5
    shows: { key: "cart:you", earlier_request: false }
    text: |
      All buffers are flushed, and `cart:you` is safe on three disks.

      But a network partition has just isolated C, the replica that makes this key's durable writes. B and A can still form a quorum.
    play:
      - { wait: 16s }
      - { id: cut, partition: { groups: [[C], [A, B, D, E]] } }
      - { wait: 100ms }
    picture: { shows: ["Replicas for cart:you: B, A, C", "Holds rice"], hides: ["in memory", "Coordinator"] }

  - kind: do
    id: lose-it
    title: "Lose an acknowledged write"
    shows: { key: "cart:you", earlier_request: false }
    text: |
      Put `ham` in `cart:you`. Then make that acknowledged write disappear, by clicking nodes and choosing *Power off*. Finish with all nodes running and every disk intact.
    allow: [get, put, crash, restart]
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
    says: "Your write existed only in the buffers of B and A, and both lost power before they flushed."
    otherwise: "Start by putting `ham` in `cart:you`."
    mistakes:
      - when: { see: crashed, lose: disk }
        says: "You destroyed a disk. Restart this step, and only cut the power."
        path:
          - { put: { key: "cart:you", value: ham } }
          - { crash: { node: B, lose: disk } }
      - when:
          see: any
          of:
            - { see: node, node: A, is: down }
            - { see: node, node: B, is: down }
            - { see: node, node: C, is: down }
            - { see: node, node: D, is: down }
            - { see: node, node: E, is: down }
        says: "Power off every node that has your write, then restart each one to see what is on its disk."
        path:
          - { put: { key: "cart:you", value: ham } }
          - { crash: { node: A, lose: unsynced } }
      - when:
          see: in_order
          of:
            - { see: answered, op: put, key: "cart:you" }
            - { see: event, that: { event: rows.flushed } }
        says: "A buffer was flushed, so that write is durable. Put another value, and cut the power sooner."
        path:
          - { put: { key: "cart:you", value: ham } }
          - { wait: 20s }
      - when: { see: answered, op: put, key: "cart:you" }
        says: "Your write is still in memory. Power off each node that holds it."
        path: [ { put: { key: "cart:you", value: ham } } ]
    good:
      - { put: { key: "cart:you", value: ham } }
      - { wait: 500ms }
      - { crash: { node: A, lose: unsynced } }
      - { crash: { node: B, lose: unsynced } }
      - { wait: 1s }
      - { restart: { node: A } }
      - { restart: { node: B } }
      - { wait: 1s }
    picture: { shows: ["Holds rice"], hides: ["in memory", "Coordinator"] }
    picture_then: { shows: ["put cart:you ham", "Response: OK", "Holds rice"], hides: ["Holds ham"] }

  - kind: hook
    id: lost
    title: "The write is gone"
    shows: { key: "cart:you" }
    text: |
      In this run, the write of `ham` to `cart:you` was acknowledged. The partition has healed, but all three replicas hold `rice`, and a read returns `rice`.

      No repair mechanism can help, because no copy of `ham` remains.
    play:
      - { heal: { fault: cut } }
      - { wait: 2s }
      - { get: { key: "cart:you", r: 3 } }
    picture: { shows: ["Response: rice", "A returned rice; C returned rice; B returned rice"], hides: ["Holds ham", "Client you: get"] }

  - kind: point
    id: paper
    title: "Trading durability for latency"
    experiment: write-buffering
    paper: ["6.1"]
    views: [plots]
    shows: { plot: puts }
    text: |
      Dynamo offers write buffering to services that need a drop in latency like the one after the change to W = 2. A typical target was 99.9% of requests within 300 ms.

      At peak traffic, a buffer of only 1,000 objects cut the 99.9th percentile by a factor of five. The durable write reduces the risk, but does not remove it.
    picture: { shows: ["Across all 247 requests", "Changed to N = 3, R = 2, W = 2"] }

  - kind: sandbox
    id: free
    title: "Experiment"
    views: [ring]
    text: "All controls are now available."
    ideas:
      - "Put with W = 3. Can power failures still lose the write?"
      - "Slow down C's disk. Which puts are affected?"
      - "Power off all five nodes just after a put."
    picture: { shows: ["Replicas for cart:you: B, A, C"], hides: [": down"] }

  - kind: recap
    id: recap
    title: "Recap"
    views: [plots]
    shows: { plot: puts }
    text: "Acknowledging writes from memory cuts tail latency. In exchange, several failures at once can lose an acknowledged write."
    terms:
      - { term: "Tail latency", means: "The latency of the slowest requests." }
      - { term: "99.9th percentile", means: "The latency that 999 of 1,000 requests stay below." }
      - { term: "Durability", means: "The guarantee that an acknowledged write survives crashes and power failures." }
      - { term: "Write buffer", means: "Memory that holds writes until they are flushed to disk in a batch." }
      - { term: "Durable write", means: "The copy that one replica writes to disk immediately." }
    picture: { shows: ["maximum was 169.4 ms", "a network partition between C and A, B, D, E"] }
