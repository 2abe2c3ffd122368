# The replicas of cart:you are C, B and A, and its fallback nodes are D and E.
dynamokv_challenge: 1
id: always-writable-cart
number: 70
title: "A cart that always accepts items"
level: medium
summary: "Keep accepting writes during a partition without losing any of them."
lesson: always-writeable
text: |
  Customers add items to a shared cart. Each customer reads the cart, merges any siblings, adds an item and writes the cart back. N is 3.

  The shop loses items, and it turns customers away when the network is partitioned. Choose settings that fix both problems.
hints:
  - "If both sides of a partition accept writes, the writes are concurrent. What does last-write-wins do with them?"
  - "An addition needs a read and a write, so both quorums must be reachable on the smaller side."
  - "The smaller side has only one primary replica of the cart. Which other nodes could store it?"
explanation: |
  Quorums that each side can reach keep the cart writable, and version vectors keep the concurrent carts as siblings until a client merges them. This is the design of Dynamo's shopping cart.
scenario:
  dynamokv: 2
  name: always-writable-cart
  seed: 1
  until: 8s
  settle: 2s
  cluster:
    profile: plain
    ring: { tokens: 8 }
    anti_entropy: off
    gossip: { every: 500ms, fanout: 4 }
    failure_detector: { kind: timeout, after: 1500ms }
    hints: { fallback_after: 100ms, replay_every: 500ms }
  network: { latency: 10ms }
  workload:
    clients: 5
    rate: { closed: true, think: 500ms }
    keys: { names: ["cart:you"] }
    mix: { put: 1 }
    put: { modify: add_to_set }
  faults:
    - { id: split, at: 2s, for: 6s, partition: { groups: [[A, D], [B, C, E]] } }
  hunt: { faults: [crash, partition], max_faults: 4 }
  assert:
    - { id: complete, kind: set_complete }
    - { id: open, kind: availability, min: 95%, window: [5s, 8s] }
fix_it:
  settings:
    - id: versions
      title: "Conflict handling"
      path: cluster.versions.mode
      choices: { last-write-wins: last_write_wins, siblings: dotted }
      start: last-write-wins
    - { id: r, title: "Read quorum (R)", path: cluster.quorum.r, choices: [1, 2, 3], start: 2 }
    - { id: w, title: "Write quorum (W)", path: cluster.quorum.w, choices: [2, 3], start: 2 }
    - { id: quorum, title: "Kind of quorum", path: cluster.quorum.sloppy, choices: { strict: false, sloppy: true }, start: strict }
  guarantees:
    - { text: "No acknowledged item is lost when nodes crash or the network is partitioned.", assertion: complete }
  budgets:
    - { text: "Three seconds after two nodes are cut off from the other three, 95% of requests succeed.", assertion: open }
  runs: 12
  solution: { versions: siblings, quorum: sloppy }
variants:
  - scenario.faults.split.partition.groups: [[A], [B, C, D, E]]
    fix_it.settings.w.choices: [1, 2, 3]
    fix_it.budgets.1.text: "Three seconds after one replica is cut off from all other nodes, 95% of requests succeed."
    fix_it.solution: { versions: siblings, r: 1, w: 1 }
    hints.3: "A node that is alone can reach only itself, so fallback nodes do not help it."
