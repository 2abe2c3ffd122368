# cart:you lives on C, B and A; cart:ann on A, E and B; cart:mum on C, E and A, and the first mark after it stands alone.
dynamokv_lesson: 1
id: two-calls
number: 1
title: "Two calls: get, and put with a context"
summary: "A store with two calls, what W means, and why a put should carry what you have read."
minutes: 20
paper: ["4.1", "4.5"]
fast_track: true
speed: 0.25
views: [ring]
scenario:
  dynamokv: 1
  name: two-calls
  summary: "Five nodes, a network slow enough to watch, and two quiet customers."
  seed: 42
  until: 2h
  settle: 0
  cluster:
    ring: { tokens: 8 }
    coordinator: any_replica
    gossip: off
    anti_entropy: off
  network:
    latency: { dist: lognormal, median: 60ms, sigma: 0.4 }
  workload:
    clients: 2
    rate: { open: 1.4/s }
    keys: { names: ["cart:eva", "cart:sam", "cart:tim", "cart:tom"] }
    put: { modify: replace, values: [milk, "milk, bread", eggs, "eggs, ham", rice, tea, jam] } # they settle what they find side by side
captions:
  - { on: { event: operation.coordinating, node: C, key: "cart:you" }, says: "C is one of the three nodes that keep cart:you, so it does the work of this request itself: it coordinates." }
  - { on: { event: repair.sent }, says: "A read found a copy that was behind, and mends it on the way." }
steps:
  - kind: hook
    id: watch
    title: "A shop that never closes"
    lasts: 4s
    text: |
      You look at five computers, A to E. Together they keep the shopping carts of a web shop. We call each of them a *node*.

      Nobody is in charge. A customer may talk to any node, and customers are shopping already: each sign that travels is a message from one node to another.
      The line at the bottom of the window says in plain words what happens. Time runs at a quarter of its speed here, so that you can follow.

      The shop needs only two calls. `get(key)` reads a cart, `put(key, context, value)` saves one. The *key* is the name of the cart, like `cart:you`. The *value* is what is
      in it. What the *context* is, you will find out.

      Watch for a few seconds, then go on.

  - kind: bet
    id: copies
    title: "One put, how many copies?"
    shows: { asks: "cart:ann" }
    text: |
      In a moment Ann saves her cart `cart:ann`: one call, `put`, with the value `tea`. She talks to one node. Nodes break now and then, and a cart that is lost is a customer who is lost.
    question: "When all messages have arrived: on how many of the five nodes will Ann's cart be?"
    options:
      - text: "On one"
        says: "Then a single broken computer would lose Ann's cart. The shop wants more than that."
      - text: "On two"
        says: "Two is how many Ann waits for, so it looks like two for a moment. A third copy is on its way all the same: watch the last message."
      - text: "On three"
        right: true
        says: "Three copies: that is N = 3. Ann does not wait for all of them. She hears “acknowledged” as soon as two have it: that is W = 2. In the picture the numbers 1, 2 and 3 mark the three nodes."
      - text: "On all five"
        says: "That would be safe, but a shop with five hundred nodes could not copy every cart five hundred times. Three copies have to do."
    reveal:
      - { put: { key: "cart:ann", value: tea, as: ann } }
      - { wait: 1s }
    holds: { see: held_by, key: "cart:ann", nodes: [A, B, E] }

  - kind: do
    id: save
    title: "Save a cart of your own"
    shows: { key: "cart:you" }
    text: |
      Now you. Take the form *Send a request*: write `cart:you` into the field *Key* and `milk` into the field *Value*, then press *Put*.

      The answer below the form tells you how many nodes have it, and who. Who *had not responded yet* says yes a moment later: you were not kept waiting for it.

      *W* is how many of them have to say yes before you hear “acknowledged”. With W = 2 one of the three may be slow, or dead,
      and you do not notice.
    allow: [get, put]
    check: { see: answered, op: put, key: "cart:you" }
    otherwise: "Nothing was saved under `cart:you` yet. Write `cart:you` as the key and `milk` as the value, and press *Put*."
    mistakes:
      - when: { see: answered, op: put }
        says: "You saved something, but under another name. The key is the name of the cart: write `cart:you`, in small letters, with the colon and without a space."
        path: [ { put: { key: "cart:me", value: milk } } ]
      - when: { see: answered, op: get }
        says: "You read. Reading changes nothing: `get` asks, `put` saves. Press *Put*."
        path: [ { get: { key: "cart:you" } } ]
    good: [ { put: { key: "cart:you", value: milk } } ]

  - kind: question
    id: where
    title: "Who gets it?"
    text: |
      The nodes do not ask a boss where a cart belongs. The *ring* tells them: the name of the key is turned into a place on the ring, and from there one walks clockwise. The first
      three different nodes that one meets keep the cart.

      Walk yourself: find the dot on the ring named `cart:mum`, which nobody has saved yet. The first mark that you meet clockwise has the shape and colour of a node. When you have answered, the numbers 1, 2 and 3 show
      whom one meets first, second and third.
    ask: { about: first_node, key: "cart:mum" }

  - kind: bet
    id: blind
    title: "Somebody else writes, and has not read"
    shows: { key: "cart:you" }
    text: |
      Your cart `cart:you` holds `milk`. On your phone, which knows nothing of that, you now save `bread` under the same key. The phone has not read the cart before: it sends no context.
      Such a put is called *blind*.
    question: "What will be in the cart?"
    options:
      - text: "Milk and bread"
        says: "To the store a value is just bytes. It does not know what a cart is, so it can't put two of them together. The milk is gone."
      - text: "Only bread"
        right: true
        says: "The store took the bread as the new value of the whole cart. In this store a blind put replaces what its coordinator holds, as if it had seen that. A put that says what it has seen replaces only that: lesson 4."
      - text: "Only milk"
        says: "The store never refuses a put because something is there already: it was made so that customers can always write."
      - text: "The store says “no”"
        says: "It says yes. Being able to write at any time was more important to the shop than being asked questions."
    reveal:
      - { put: { key: "cart:you", value: bread, context: none, as: phone } }
      - { wait: 500ms }
      - { get: { key: "cart:you", as: phone } }
    holds: { see: answered, op: get, key: "cart:you", versions: 1, value: bread }

  - kind: do
    id: with-context
    title: "Read first, then write"
    text: |
      Do it better. Write `cart:you` into *Key* and press *Get*. Beside the value comes a *context*: a small receipt that says which version you have seen. You need not understand it, only
      give it back.

      Now write `bread, milk` into *Value* and press *Put*. The form sends the receipt along, as every client of this store does. The store now knows: whoever writes this has
      seen the bread, so the new value may take its place.
    allow: [get, put]
    check: { see: put_with_context, key: "cart:you" }
    otherwise: "First press *Get* for `cart:you`, then put `bread, milk` under the same key."
    mistakes:
      - when: { see: blind_put, key: "cart:you" }
        says: "That put carried no context: before it, the line above the buttons said “none”. Press *Get* now, then *Put* once more, and do not press *Forget*."
        path: [ { put: { key: "cart:you", value: "bread, milk", context: none } } ]
      - when: { see: answered, op: put, key: "cart:you" }
        says: "That was saved, but you had not read before it. What your phone wrote in between you had not seen. Press *Get*, then *Put*."
        path: [ { put: { key: "cart:you", value: "bread, milk" } } ]
      - when: { see: answered, op: get, key: "cart:you" }
        says: "You have the receipt now. Use it: write `bread, milk` and press *Put*."
        path: [ { get: { key: "cart:you" } } ]
    good:
      - { get: { key: "cart:you" } }
      - { put: { key: "cart:you", value: "bread, milk" } }

  - kind: bet
    id: both
    title: "Two people, one cart"
    views: [versions]
    text: |
      The picture has changed: it shows the versions of `cart:you`, the oldest above. Below each value stands its receipt; what the letters and numbers in it mean is told in lesson 4.

      Ann and Bob share your cart. Both read it: both now hold the receipt of the newest version. Ann adds eggs and saves. A moment later Bob, who has not seen the eggs, adds ham and
      saves, with his older receipt.
    question: "What does the next get give?"
    options:
      - text: "Bob's cart: the last one wins"
        says: "Then the eggs would be lost without anybody knowing. Many stores do just that. This one sees from the receipts that Bob had not seen Ann's cart, and keeps both."
      - text: "Ann's cart: the first one wins"
        says: "Then Bob would have been told “acknowledged”, and it would not be true."
      - text: "Both carts, side by side"
        right: true
        says: "Bob's receipt says that he had seen the version before Ann's and nothing newer. So his cart replaces that one, but not Ann's. The store keeps both: in the picture they stand side by side, each with a thick frame. They are called *siblings*."
      - text: "Bob's put is refused"
        says: "A put is not refused because somebody else was faster. The difference is settled later, by who reads."
    reveal:
      - { get: { key: "cart:you", as: ann } }
      - { get: { key: "cart:you", as: bob } }
      - { put: { key: "cart:you", value: "bread, milk, eggs", as: ann, via: B } }
      - { put: { key: "cart:you", value: "bread, milk, ham", as: bob, via: C } }
      - { wait: 500ms }
      - { get: { key: "cart:you", as: ann } }
    holds: { see: answered, op: get, key: "cart:you", versions: 2 }

  - kind: do
    id: merge
    title: "Settle it"
    views: [versions]
    text: |
      Two carts stand side by side, and only a person, or a program that knows carts, can say what is meant. Read `cart:you`: you get both, and *one* receipt that covers both.

      Then put `bread, milk, eggs, ham`. Since your receipt covers both siblings, your cart takes the place of both. The store believes you: what you leave out of the new cart is gone.
    allow: [get, put]
    check:
      see: all
      of:
        - { see: put_with_context, key: "cart:you" }
        - { see: siblings, key: "cart:you", count: 1 }
    otherwise: "Press *Get* for `cart:you` and look at the two values; then put one value that holds everything."
    mistakes:
      - when: { see: blind_put, key: "cart:you" }
        says: "Without a receipt the store can't know that you have seen both carts. Here it went well by luck, because one node happened to hold both. Get first, then put."
        path: [ { put: { key: "cart:you", value: "bread, milk, eggs, ham", context: none } } ]
      - when: { see: answered, op: put, key: "cart:you" }
        says: "That was saved with an old receipt, from before the two carts. So now there is one sibling more. Get, look at what is there, then put."
        path: [ { put: { key: "cart:you", value: "bread, milk, eggs, ham" } } ]
      - when: { see: answered, op: get, key: "cart:you", versions: 2 }
        says: "You have seen both. Now put one cart that holds what is in both of them."
        path: [ { get: { key: "cart:you" } } ]
    good:
      - { get: { key: "cart:you" } }
      - { put: { key: "cart:you", value: "bread, milk, eggs, ham" } }

  - kind: point
    id: paper
    title: "What the paper says"
    paper: ["4.1", "4.5"]
    text: |
      The people at Amazon gave their store exactly these two calls. To Dynamo a value is a row of bytes without meaning. `get` returns one value, or several that disagree, together
      with a context; `put` hands the context back. The caller need not understand the context: it says which versions the caller has seen.

      Three numbers steer everything. *N* is how many nodes keep each value, *W* how many have to confirm a write, *R* how many have to answer a read. The usual choice is
      N = 3, R = 2, W = 2.

      Why no locks, and no “no”? A customer who can't put something into the cart buys it elsewhere. So the store always takes the write, and leaves it to the reader to
      settle differences.

  - kind: sandbox
    id: free
    title: "Try it yourself"
    views: [ring]
    text: |
      Everything is allowed now. Nothing you break here is real.
    ideas:
      - "Click C in the picture, press *Crash*, and put with W = 3. It is saved all the same: who answered in place of C? (Lesson 8 tells of such stand-ins.)"
      - "Crash two of the three nodes A, B and C. Can you still read `cart:you` with R = 1?"
      - "Press *Get*, then *Forget*, then put `tea`. What is in the cart now, and what was lost?"
