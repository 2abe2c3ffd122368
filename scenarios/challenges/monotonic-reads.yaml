dynamokv_challenge: 1
id: monotonic-reads
number: 90
title: "Reads that never go back"
level: hard
summary: "Guarantee monotonic reads, and stay available when a minority of the replicas is down."
lesson: siblings-and-a-final
text: |
  Every node stores the cart, and quorums are strict. Writes travel slowly, so the replicas receive each write at different times. Customers who reload the page see a new cart, and then the old one again.

  Choose settings under which a client never reads an older version than it has already read. The cluster must keep working when nodes are down.
hints:
  - "A request that needs every replica fails when one is down. Start with quorums that overlap and still tolerate the failures."
  - "R + W > N says nothing about a write that is still in flight. One read can find it on a single replica, and the next read can miss that replica."
  - "Before a read returns a version, the version must be on enough replicas for every later read to find it."
explanation: |
  With synchronous read repair, a read writes its result back to W replicas before it responds. Because R + W > N, every later read finds that version or a newer one. This is the write-back phase of the ABD algorithm, and the reason for Cassandra's blocking read repair. The price is that some reads take as long as a write.
scenario:
  dynamokv: 2
  name: monotonic-reads
  seed: 1
  until: 2s
  settle: 0
  cluster:
    profile: plain
    nodes: { count: 3 }
    ring: { tokens: 8 }
    quorum: { n: 3, sloppy: false }
    coordinator: entry_node
    hints: off
    anti_entropy: off
    gossip: off
    suspicion: 200ms
  network:
    latency: { dist: uniform, low: 2ms, high: 8ms }
    legs: { write: { dist: exponential, mean: 100ms } }
  workload:
    clients: 4
    rate: { closed: true, think: 20ms }
    keys: { names: ["cart:you"] }
    mix: { get: 0.8, put: 0.2 }
  faults:
    - { id: down, at: 0s, crash: { node: A } }
  hunt: { faults: [partition], max_faults: 3 }
  assert:
    - { id: monotonic, kind: session, guarantee: monotonic_reads }
    - { id: reads, kind: availability, op: get, min: 75% }
    - { id: writes, kind: availability, op: put, min: 75% }
fix_it:
  settings:
    - { id: r, title: "Read quorum (R)", path: cluster.quorum.r, choices: [1, 2, 3], start: 1 }
    - { id: w, title: "Write quorum (W)", path: cluster.quorum.w, choices: [1, 2, 3], start: 1 }
    - { id: repair, title: "Read repair", path: cluster.read_repair, choices: { asynchronous: async, synchronous: sync }, start: asynchronous }
  guarantees:
    - { text: "No client reads an older version than it has read before.", assertion: monotonic }
  budgets:
    - { text: "With one of the three replicas down, 75% of reads succeed.", assertion: reads }
    - { text: "With one of the three replicas down, 75% of writes succeed.", assertion: writes }
  runs: 10
  solution: { r: 2, w: 2, repair: synchronous }
variants:
  - scenario.cluster.nodes.count: 5
    scenario.cluster.quorum.n: 5
    scenario.faults.down.crash.node: [A, B]
    fix_it.settings.r.choices: [1, 3, 5]
    fix_it.settings.w.choices: [3, 4, 5]
    fix_it.settings.w.start: 5
    fix_it.budgets.1.text: "With two of the five replicas down, 75% of reads succeed."
    fix_it.budgets.2.text: "With two of the five replicas down, 75% of writes succeed."
    fix_it.solution: { r: 3, w: 3, repair: synchronous }
