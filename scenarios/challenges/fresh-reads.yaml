# The replicas of cart:you are C, B and A, and C coordinates its requests.
dynamokv_challenge: 1
id: fresh-reads
number: 30
title: "Fresh reads on a budget"
level: easy
summary: "Choose quorums that never return stale data and still meet a latency budget."
lesson: n-r-w
text: |
  This cluster keeps three copies of each key, and its clients sometimes read stale data. Messages between nodes take 10 ms, and a node forwards each request to the key's coordinator.

  Choose settings under which every read sees every acknowledged write, even while the network is partitioned. Stay within the latency budget.
hints:
  - "A read sees a write if their quorums share a node. With N = 3, which pairs of R and W guarantee that?"
  - "A coordinator is also a replica, so a quorum of 1 needs no reply from another node. A quorum of 3 waits for the slowest replica."
  - "Quorums overlap only if they are drawn from the same nodes. Check whether fallback nodes count."
explanation: |
  With strict quorums and R + W > N, every read reaches a replica that has the latest acknowledged write. The budget decides how to split the cost between reads and writes.
scenario:
  dynamokv: 2
  name: fresh-reads
  seed: 1
  until: 6s
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
    anti_entropy: off
    gossip: off
    hints: { fallback_after: 100ms }
    timeout: 400ms
  network: { latency: 10ms }
  workload:
    clients: 4
    rate: { closed: true, think: 150ms }
    keys: { names: ["cart:you"] }
  faults:
    - { id: slow, at: 3s, for: 3s, link: { from: A, to: C, delay: 100ms } }
  hunt: { faults: [partition], max_faults: 3 }
  assert:
    - { id: fresh, kind: stale_reads }
    - { id: budget, kind: latency, op: get, p: 90, max: 25ms, window: [0s, 3s] }
fix_it:
  settings:
    - { id: r, title: "Read quorum (R)", path: cluster.quorum.r, choices: [1, 2, 3], start: 1 }
    - { id: w, title: "Write quorum (W)", path: cluster.quorum.w, choices: [1, 2, 3], start: 1 }
    - { id: quorum, title: "Kind of quorum", path: cluster.quorum.sloppy, choices: { sloppy: true, strict: false }, start: sloppy }
  guarantees:
    - { text: "No read is stale.", assertion: fresh }
  budgets:
    - { text: "90% of reads take at most 25 ms.", assertion: budget }
  runs: 30
  solution: { w: 3, quorum: strict }
variants:
  - scenario.assert.budget.op: put
    fix_it.budgets.1.text: "90% of writes take at most 25 ms."
    fix_it.solution: { r: 3, quorum: strict }
  - scenario.assert.budget: { id: budget, kind: latency, p: 90, max: 80ms, window: [3s, 6s] }
    fix_it.budgets.1.text: "While one replica is slow, 90% of all requests take at most 80 ms."
    fix_it.solution: { r: 2, w: 2, quorum: strict }
