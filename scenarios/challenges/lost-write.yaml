# The replicas of cart:you are C, B and A.
dynamokv_challenge: 1
id: lost-write
number: 50
title: "Lose an acknowledged write"
level: medium
summary: "Make a write vanish for good without destroying a disk."
lesson: buffered-writes
views: [ring]
text: |
  This cluster buffers writes. One replica writes each value to disk immediately, and the others keep it in memory for up to a minute. N is 3, and W is 2.

  The key `{cart:you}` holds `milk`. Get a new write acknowledged, lose every copy of it, and prove the loss with a read. You cannot destroy a disk.
hints:
  - "The coordinator chooses another replica to write to disk. To find out which, put a value, crash the replicas, and see which one still has it. Then undo those moves."
  - "The coordinator needs two acknowledgements, but it does not wait for the replica that writes to disk."
  - "Keep the write away from that replica. Cutting its link from the coordinator is enough. Then crash the two nodes that hold the write in memory, and restart enough replicas for a read."
explanation: |
  W counts acknowledgements, not disks. Both acknowledgements came from memory, so two crashes erased the only copies. No repair can restore a version that no node holds.
scenario:
  dynamokv: 2
  name: lost-write
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { sloppy: false }
    hints: off
    anti_entropy: off
    buffered_writes: { flush_every: 1m }
    failure_detector: { kind: timeout, after: 10s }
  network: { latency: 50ms }
  assert:
    - { id: kept, kind: no_lost_acked_writes, expect: any }
    - { id: fresh, kind: stale_reads, expect: any }
break_it:
  keys: ["cart:you"]
  setup:
    - { put: { key: "cart:you", value: milk } }
    - { wait: 1m }
  allow: [get, put, crash, restart, partition]
  max_moves: 15
  goals:
    - text: "A new write to `{cart:you}` is acknowledged."
      check: { see: answered, op: put }
    - text: "No node holds that write, in memory or on disk."
      check:
        see: all
        of:
          - { see: verdict, assertion: kept, is: fail } # This assertion looks only at the disks.
          - { see: not, that: { see: waiting, key: "cart:you" } }
    - text: "A read misses the write."
      check: { see: verdict, assertion: fresh, is: fail, mine: true }
  solution:
    - { id: cut, cut: { from: C, to: [A] } }
    - { put: { key: "cart:you", value: eggs, via: C } }
    - { crash: { node: B } }
    - { crash: { node: C } }
    - { restart: { node: B } }
    - { get: { key: "cart:you", via: B } }
