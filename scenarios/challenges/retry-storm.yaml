dynamokv_challenge: 1
id: retry-storm
number: 95
title: "The overload that never ends"
level: hard
summary: "Rescue a cluster that stays overloaded long after a traffic spike."
lesson: buffered-writes
text: |
  Each of the three nodes takes 100 ms to serve a request, and every read involves all three. Clients send 6 reads per second, and retry when they time out. A small burst of extra reads arrives after one second, and a large spike after four seconds.

  The spike lasts only a second, but the cluster never recovers from it. Make the cluster recover, even if a node also freezes for a moment. Do not fail reads during the small burst.
hints:
  - "A node serves a request even if its client has given up. With one retry per read, how does the load compare with the capacity?"
  - "Backoff delays the retries, but they still arrive. The loop ends only when requests finish before their clients time out."
  - "A read waits in two queues in turn: the coordinator's and a replica's. The wait in two full queues must be shorter than the timeout, but a tiny queue rejects the burst."
explanation: |
  This is a *metastable failure*. Long queues cause timeouts, timeouts cause retries, and retries keep the queues long after the spike has ended. A bounded queue breaks the loop by *load shedding*: the node rejects excess requests immediately, and finishes the rest while their clients are still waiting. A retry budget is the corresponding defense in the client.
scenario:
  dynamokv: 2
  name: retry-storm
  seed: 1
  until: 6s
  settle: 12s
  cluster:
    profile: plain
    nodes: { count: 3 }
    ring: { tokens: 8 }
    quorum: { sloppy: false }
    coordinator: entry_node
    hints: off
    anti_entropy: off
    gossip: off
    service: { time: 100ms }
    timeout: 3s
  network: { latency: 5ms }
  workload:
    clients: 100
    stop: 16s
    rate:
      open: 6/s
      arrivals: uniform
      changes:
        - { at: 1s, to: 100/s }
        - { at: 1080ms, to: 6/s }
        - { at: 4s, to: 30/s }
        - { at: 5s, to: 6/s }
    mix: { get: 1 }
    retry: { policy: timeouts, max: 3, timeout: 1s }
  hunt: { faults: [pause], max_faults: 1 }
  assert:
    - { id: recovers, kind: availability, min: 90%, window: [12s, 15s] }
    - { id: burst, kind: availability, window: [0s, 3s] }
fix_it:
  settings:
    - { id: retries, title: "Retries", path: workload.retry.max, choices: [1, 3], start: 3 }
    - { id: backoff, title: "Backoff before a retry", path: workload.retry.backoff, choices: [0ms, 100ms], start: 0ms }
    - { id: queue, title: "Queue limit per node", path: cluster.service.queue, choices: [1, 4, 10, 30, 1000], start: 1000 }
  guarantees:
    - { text: "With a client timeout of 1 second, 90% of reads succeed again 7 seconds after the spike.", assertion: recovers }
  budgets:
    - { text: "Every read succeeds during the small burst.", assertion: burst }
  runs: 6
  solution: { queue: 4 }
variants:
  - scenario.workload.retry.timeout: 2500ms
    scenario.workload.rate.changes.2.at: 1180ms
    scenario.workload.rate.changes.3.to: 50/s
    fix_it.guarantees.1.text: "With a client timeout of 2.5 seconds, 90% of reads succeed again 7 seconds after the spike."
    fix_it.solution: { queue: 10 }
