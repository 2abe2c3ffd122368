dynamokv_challenge: 1
id: five-siblings
number: 20
title: "Five siblings"
level: easy
summary: "Make one read return five concurrent versions of a key."
lesson: versions-that-disagree
views: [versions]
text: |
  Five people share `{cart:team}`. Ann has written `milk` and holds its context. The others have not read the cart yet.

  The network and the nodes are healthy. Using only gets and puts, make one read return exactly five siblings.
hints:
  - "A put without a context replaces every version that its coordinator holds. A put with a context replaces only the versions in that context."
  - "Two writes are concurrent if neither context includes the other write. Let everyone read before anyone writes."
  - "The shortest solution needs only two clients. Make Ann's context out of date, and see what happens if she keeps writing without reading."
explanation: |
  Siblings do not require a failure. Writes with outdated contexts are enough. A client that keeps writing without reading can add a sibling with every put, so applications should read, merge and then write.
scenario:
  dynamokv: 2
  name: five-siblings
  until: 1h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 8 }
  network: { latency: 50ms }
break_it:
  keys: ["cart:team"]
  clients: [ann, bob, cy, dan, eve]
  setup:
    - { put: { key: "cart:team", value: milk, as: ann } }
  allow: [get, put]
  max_moves: 15
  goals:
    - text: "A read of `{cart:team}` returns five siblings."
      check: { see: answered, op: get, versions: 5 }
  solution:
    - { put: { key: "cart:team", value: eggs, as: bob } }
    - { put: { key: "cart:team", value: ham, as: ann } }
    - { put: { key: "cart:team", value: rice, as: ann } }
    - { put: { key: "cart:team", value: tea, as: ann } }
    - { put: { key: "cart:team", value: jam, as: ann } }
    - { get: { key: "cart:team", as: ann } }
