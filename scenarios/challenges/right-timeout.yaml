dynamokv_challenge: 1
id: right-timeout
number: 45
title: "Neither too short nor too long"
level: medium
summary: "Choose a timeout that gives up on a frozen node but tolerates a slow network."
lesson: gossip
text: |
  A node sometimes freezes, as in a long garbage collection pause. Its clients then wait until they time out. A client that retries sends its read to the next node.

  The node that receives a read needs one round trip to the replicas. A message normally takes 10 ms, but congestion makes it slower. Choose client settings that cope with both problems.
hints:
  - "A client cannot tell a frozen node from a slow one. A timeout alone only turns the wait into an error."
  - "If the timeout is shorter than a congested round trip, every attempt fails, however often the client retries."
  - "The deadline must leave room for one full timeout and then one normal round trip."
explanation: |
  A timeout is a failure detector, and it can be wrong in both directions. It must exceed the slowest healthy response, or the client abandons requests that would have succeeded. It must also leave time for a retry before the deadline. If no value does both, *hedged requests* help: the client sends a second request without abandoning the first.
scenario:
  dynamokv: 2
  name: right-timeout
  seed: 1
  until: 4s
  settle: 2s
  cluster:
    profile: plain
    ring: { tokens: 8 }
    quorum: { sloppy: false }
    coordinator: entry_node
    hints: off
    anti_entropy: off
    gossip: off
  network: { latency: 10ms }
  workload:
    clients: 3
    rate: { closed: true, think: 150ms }
    mix: { get: 1 }
    retry: { policy: timeouts, max: 0, timeout: 1s }
  faults:
    - { id: congestion, at: 1s, for: 2s, link: { delay: 60ms } }
  hunt: { faults: [pause], max_faults: 1, max_concurrent: 1 }
  assert:
    - { id: answered, kind: availability }
    - { id: deadline, kind: latency, p: 100, max: 300ms }
fix_it:
  settings:
    - { id: timeout, title: "Client timeout", path: workload.retry.timeout, choices: [50ms, 100ms, 200ms, 400ms, 1s], start: 1s }
    - { id: retries, title: "Retries", path: workload.retry.max, choices: [0, 1, 3], start: 0 }
  guarantees:
    - { text: "Every read succeeds when one node freezes.", assertion: answered }
    - { text: "No successful read takes more than 300 ms when one node freezes.", assertion: deadline }
  budgets:
    - { text: "Every read succeeds when each message takes 70 ms.", assertion: answered }
  runs: 15
  solution: { timeout: 200ms, retries: 1 }
variants:
  - scenario.faults.congestion.link.delay: 25ms
    scenario.assert.deadline.max: 150ms
    fix_it.guarantees.2.text: "No successful read takes more than 150 ms when one node freezes."
    fix_it.budgets.1.text: "Every read succeeds when each message takes 35 ms."
    fix_it.solution: { timeout: 100ms, retries: 1 }
  - scenario.faults.congestion.link.delay: 140ms
    scenario.assert.deadline.max: 500ms
    fix_it.guarantees.2.text: "No successful read takes more than 500 ms when one node freezes."
    fix_it.budgets.1.text: "Every read succeeds when each message takes 150 ms."
    fix_it.solution: { timeout: 400ms, retries: 1 }
