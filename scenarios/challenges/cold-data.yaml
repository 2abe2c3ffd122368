dynamokv_challenge: 1
id: cold-data
number: 25
title: "Data that is never read"
level: easy
summary: "Keep the replicas of an archive identical, although no client reads it."
lesson: merkle-trees
text: |
  This cluster of four nodes is an archive: clients write to it, but they never read. N is 3. Sometimes the network is partitioned, or a node loses its disk and restarts empty.

  The replicas drift apart, so the archive has fewer copies than its owner believes. Choose settings that make them converge quickly enough.
hints:
  - "Each repair mechanism has a trigger. What triggers read repair, and what creates a hint?"
  - "The node acknowledged its writes before it lost its disk, so no other node holds hints for them."
  - "Only anti-entropy looks for differences. A node compares itself with one peer per round, so allow time for three rounds."
explanation: |
  Read repair needs a read, and hinted handoff needs a write that missed its replica. Neither notices data that disappears later. Only anti-entropy compares all keys, so its interval determines how long cold data stays under-replicated.
scenario:
  dynamokv: 2
  name: cold-data
  seed: 1
  until: 4s
  settle: 6s
  cluster:
    profile: plain
    nodes: { count: 4 }
    ring: { tokens: 2 }
    gossip: off
    suspicion: 500ms
    timeout: 400ms
  network: { latency: 10ms }
  workload:
    clients: 2
    rate: { closed: true, think: 200ms }
    keys: { count: 1000 }
    mix: { put: 1 }
  hunt: { faults: [partition, disk_loss], max_faults: 3, max_concurrent: 1 }
  assert:
    - { id: same, kind: converged, within: 5s }
fix_it:
  settings:
    - { id: repair, title: "Read repair", path: cluster.read_repair, choices: { asynchronous: async, synchronous: sync }, start: asynchronous }
    - id: hints
      title: "Hinted handoff"
      path: cluster.hints
      choices: { "off": off, "on": { fallback_after: 100ms, replay_every: 1s } }
      start: "off"
    - id: interval
      title: "Anti-entropy interval"
      path: cluster.anti_entropy
      choices: { never: off, 1m: { every: 1m, leaves: 64 }, 5s: { every: 5s, leaves: 64 }, 1s: { every: 1s, leaves: 64 } }
      start: never
  guarantees:
    - { text: "All replicas are identical within 5 seconds after the faults and the writes end.", assertion: same }
  runs: 14
  solution: { interval: 1s }
variants:
  - scenario.settle: 16s
    scenario.assert.same.within: 15s
    fix_it.settings.interval.choices: { never: off, 1m: { every: 1m, leaves: 64 }, 15s: { every: 15s, leaves: 64 }, 3s: { every: 3s, leaves: 64 } }
    fix_it.guarantees.1.text: "All replicas are identical within 15 seconds after the faults and the writes end."
    fix_it.solution: { interval: 3s }
