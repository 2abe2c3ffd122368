# cart:nina lives on D, C and B; A and E stand in, in this order. Read repair and Merkle trees are off: what C missed can come by hints only.
dynamokv_lesson: 1
id: always-writeable
number: 8
title: "Always writeable: somebody stands in"
summary: "What happens to a write when a node that should keep it is dead, and how the dead node gets it later."
minutes: 20
paper: ["4.6"]
fast_track: true
speed: 1
views: [ring]
scenario:
  dynamokv: 1
  name: always-writeable
  summary: "Five nodes with hinted handoff, and two quiet customers."
  seed: 8
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    hints: { fallback_after: 400ms, replay_every: 2s }
    read_repair: off
    anti_entropy: off
    timeout: 2s
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    clients: 2
    rate: { open: 0.7/s }
    keys: { count: 4 }
    mix: { get: 1 }
    retry: { max: 2, timeout: 3s }
    script:
      - { at: 100ms, id: first, client: shop, put: { key: "cart:nina", value: milk } }
captions:
  - { on: { event: fallback.asked }, says: "A replica is silent, so the next node of the list is asked to stand in." }
  - { on: { event: hint.stored, node: A, owner: C }, says: "A keeps the cart for C, in a drawer of its own with C's name on it: a *hint*." }
  - { on: { event: hint.stored }, says: "A stand-in keeps a copy for somebody who is away, with that name on it: a *hint*." }
  - { on: { event: hint.delivered }, says: "The hint has come home. Only after the owner has said “I have it” does the stand-in throw its copy away." }
steps:
  - kind: hook
    id: watch
    title: "Three homes for one cart"
    lasts: 4s
    shows: { key: "cart:nina" }
    text: |
      Five nodes keep the carts of a shop, and every cart has three homes. Nina's cart is called `cart:nina`, and its homes are D, C and B, in this order. Behind them stand A and E:
      that is the *preference list* of the cart, the order in which nodes come into question.

      Look at the ring: it shows where `cart:nina` lies, and small numbers mark its three homes.

      In a large data center something fails every day. Today it will be C.

  - kind: bet
    id: one-dies
    title: "C dies, Nina saves"
    text: |
      In a moment C loses its power. Right after that Nina adds `tea` to her cart. She wants to hear “acknowledged” from two nodes: W = 2.
    question: "What becomes of the copy that C should have got?"
    options:
      - text: "Nothing is saved: the put is refused"
        says: "B and D are alive, and two are enough. A shop that says “no” whenever one node is dead would say “no” all day."
      - text: "It is left out: two copies have to do until C is back"
        says: "That would be simple, but if D broke too, one copy would be all that is left. So a stand-in is asked, and there are three copies again."
      - text: "A keeps it, with a note that it belongs to C"
        right: true
        says: "A is the next on the list. It keeps the copy apart from its own carts, with C's name on it. That is a *hint*: the small envelope at A."
      - text: "A becomes a home of this cart for good"
        says: "The ring does not change because a node is away for a while: most outages are short, and moving all of C's carts to others would be a lot of work for nothing."
    reveal:
      - { crash: { node: C, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:nina", value: "milk, tea", as: nina, via: E } }
      - { wait: 2s }
    holds: { see: hint, holder: A, target: C }

  - kind: do
    id: comes-back
    title: "C comes back"
    text: |
      Somebody has found the plug. Click C in the picture: its buttons appear below the ring. Press *Restart* there, and keep your eyes on the envelope at A.

      C starts with what is on its disk: the old cart. It does not know what it has missed. Do not read and do not write: only watch. Who tells C?
    allow: [restart, get]
    check:
      see: in_order
      of:
        - { see: event, that: { event: node.started, node: C } }
        - { see: event, that: { event: hint.delivered, node: A, owner: C, key: "cart:nina" } }
    otherwise: "C is still dead. Choose C in the list *Nodes*, then press *Restart*."
    mistakes:
      - when: { see: node, node: C, is: up }
        says: "C is up again. A tries every two seconds whether C is back: give it a moment, and ask again."
        path: [ { restart: { node: C } } ]
      - when: { see: answered, op: get }
        says: "Reading does not wake C up. Press *Restart*."
        path: [ { get: { key: "cart:nina" } } ]
    good:
      - { restart: { node: C } }
      - { wait: 6s }

  - kind: bet
    id: two-die
    title: "Two of three are gone"
    text: |
      Now it gets worse. B and D, two of the three homes of Nina's cart, die at the same time. Only C is left of them. Nina adds honey, and wants to hear “acknowledged” from two nodes.
    question: "What does Nina hear?"
    options:
      - text: "“No”: only one of the three homes is left, and W is 2"
        says: "A strict store would say so. This one counts the first three nodes that are *alive*, whoever they are: a *sloppy* quorum."
      - text: "“Acknowledged”: C has it, and A and E stand in for B and D"
        right: true
        says: "The first three living nodes of the list are C, A and E. Two of them say yes, and that is enough: a *sloppy quorum*. Each stand-in keeps a note for whom."
      - text: "“Acknowledged”, but C has the only copy"
        says: "One yes is not enough for W = 2. The stand-ins count too, so there are three copies."
      - text: "Nothing, until B or D is back"
        says: "She would wait for minutes, and buy elsewhere. After less than half a second the stand-ins are asked."
    reveal:
      - { crash: { node: B, lose: memory } }
      - { crash: { node: D, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:nina", value: "milk, tea, honey", as: nina, via: C } }
      - { wait: 2s }
    holds:
      see: all
      of:
        - { see: answered, op: put, key: "cart:nina" }
        - { see: hint, target: B }
        - { see: hint, target: D }

  - kind: do
    id: until-no
    title: "How far does it go?"
    text: |
      Go on breaking. Click a node in the picture and press *Crash* below the ring (or the key K), then put something into `cart:nina` yourself. Repeat until the store does *not* say “acknowledged”.

      Guess first how many nodes have to be alive for W = 2.
    allow: [crash, put, get]
    check:
      see: in_order
      of:
        - { see: event, that: { event: node.crashed, nth: 2 } }
        - { see: any, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: failed } ] }
    otherwise: "Crash nodes, then put something into `cart:nina`."
    mistakes:
      - when: { see: any, of: [ { see: answered, op: put, outcome: unknown }, { see: answered, op: put, outcome: failed } ] }
        says: "Nobody answered that put in time, and yet enough nodes are alive: it went to one that did not know yet who is dead. Put once more. When you hear “acknowledged”, crash one more."
        path: [ { put: { key: "cart:nina", value: ham, sloppy: false } } ]
      - when: { see: answered, op: put }
        says: "Still saved: at least two nodes are alive, and any two will do. Crash one more, and put again."
        path:
          - { crash: { node: A, lose: memory } }
          - { put: { key: "cart:nina", value: ham } }
      - when: { see: event, that: { event: node.crashed } }
        says: "A node is dead. Now put something into `cart:nina`, and see what the answer says."
        path: [ { crash: { node: A, lose: memory } } ]
    good:
      - { crash: { node: E, lose: memory } }
      - { crash: { node: A, lose: memory } }
      - { put: { key: "cart:nina", value: ham } }

  - kind: do
    id: all-back
    title: "Everybody comes home"
    text: |
      The answer to your put did not say “failed”, it said that the outcome is unknown. Whoever is still alive may have what you put on its disk, and will show it later. A write that missed its quorum is
      not undone.

      Now restart every node that is dead, and give those that stood in some seconds to hand over what they kept. Stand-ins had notes for B and D on their disks, and some of them died with it. Are the notes still there?
    allow: [restart, get]
    check:
      see: all
      of:
        - { see: node, node: A, is: up }
        - { see: node, node: B, is: up }
        - { see: node, node: C, is: up }
        - { see: node, node: D, is: up }
        - { see: node, node: E, is: up }
        - { see: not, that: { see: hint } }
    otherwise: "Everybody is up, but somebody still keeps a hint: wait a few seconds."
    mistakes:
      - when:
          see: any
          of:
            - { see: node, node: A, is: down }
            - { see: node, node: B, is: down }
            - { see: node, node: C, is: down }
            - { see: node, node: D, is: down }
            - { see: node, node: E, is: down }
        says: "Somebody is still down: look at the list *Nodes*, choose each that is down, and press *Restart*."
        path: [ { restart: { node: D } } ]
    good:
      - { restart: { node: A } }
      - { restart: { node: B } }
      - { restart: { node: D } }
      - { restart: { node: E } }
      - { wait: 15s }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.6"]
    text: |
      Dynamo does not insist on the first three nodes of the list, but takes the first three *healthy* ones: a sloppy quorum. A node that stands in keeps the copy in a separate
      place, with the name of the node that it is meant for, looks now and then whether that node is back, and hands it over. That is *hinted handoff*. So a short outage costs nobody
      a write.

      The price: R + W > N no longer promises that a read meets the last write. The two who answer a read may be others than the two who stood in for a write.

      And hints help only with outages that end. For a node that comes back with an empty disk, or whose stand-in died too, there is another way: the trees of lesson 9.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    text: |
      Everything is allowed now.
    ideas:
      - "Part the network: C and D on one side, A, B and E on the other. Put on both sides, heal, then get. What do you see, and why was nothing lost?"
      - "Crash C, put, then crash A before C is back. When does C get its cart?"
      - "Crash C and let it lose its disk. What comes back with the hints, and what does not?"
