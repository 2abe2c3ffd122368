# An example of homework. The manual describes its format in "Assignment and submission formats".
dynamokv_assignment: 1
id: quorums-homework
title: "Homework 2: Quorums"
text: |
  Take the lesson first, and then solve the questions and the challenges in any order.

  Hand in your submission file before the next lecture.
items:
  - { lesson: n-r-w, points: 4 }
  - { questions: choose-quorums, count: 3, points: 3 }
  - { questions: preference-list, count: 2, points: 2 }
  - { challenge: stale-read, points: 4 }
  - { challenge: fresh-reads, points: 3 }
  - points: 4
    # A challenge states its solution or only its par. The link and the handout from Teach always have the par.
    challenge:
      dynamokv_challenge: 1
      id: unacknowledged-write
      title: "A write that timed out but took effect"
      level: medium
      text: |
        N is 3, R and W are 2, and quorums are strict. The key `{order:17}` holds `open`.

        Write `paid` so that the client receives no acknowledgement. Then make a read return `paid` anyway.
      hints:
        - "A coordinator stores a write before it hears from the other replicas, and it never rolls the write back."
      scenario:
        dynamokv: 2
        name: unacknowledged-write
        until: 1h
        settle: 0
        cluster:
          profile: plain
          nodes: [A, B, C]
          ring: { tokens: 8 }
          quorum: { n: 3, r: 2, w: 2, sloppy: false }
          gossip: off
          timeout: 2s
        network: { latency: 50ms }
      break_it:
        keys: ["order:17"]
        setup:
          - { put: { key: "order:17", value: open } }
        allow: [get, put, partition]
        max_moves: 8
        pace: 5s
        goals:
          - text: "No write is acknowledged."
            check: { see: not, that: { see: answered, op: put } }
          - text: "A read returns `paid`."
            check: { see: answered, op: get, value: paid }
        par: 4
