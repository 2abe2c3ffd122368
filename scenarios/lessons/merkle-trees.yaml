# The replicas of cart:eva are B, C and D. Its range has 37 carts, and finding the one that differs takes
# 264 bytes of hashes. The Merkle view shows that cost, so it opens only after the prediction.
dynamokv_lesson: 1
id: merkle-trees
number: 9
title: "Anti-entropy with Merkle trees"
summary: "Find the few keys on which two replicas differ, without sending all of their data."
minutes: 15
paper: ["4.7"]
speed: 1
views: [ring]
scenario:
  dynamokv: 2
  name: merkle-trees
  summary: "Five nodes with many carts. Hints and read repair are off, so only anti-entropy repairs a replica."
  seed: 9
  until: 2h
  settle: 0
  cluster:
    profile: plain
    ring: { tokens: 4 }
    hints: off
    read_repair: off
    gossip: off
    anti_entropy: { every: 1h, leaves: 1024, scrub_every: 1h }
    timeout: 2s
  network:
    latency: { dist: lognormal, median: 50ms, sigma: 0.3 }
  workload:
    clients: 8
    start: 100ms
    stop: 6s
    rate: { open: 50/s }
    keys: { count: 200 }
    mix: { put: 1 }
    put: { value_bytes: 300 }
steps:
  - kind: hook
    id: watch
    title: "Data that is rarely read"
    speed: 2
    shows: { key: "cart:eva", tokens: false }
    text: |
      This cluster stores 140 carts. The picture shows one of them, `cart:eva`, on B, C and D.

      Read repair fixes only keys that clients read, and hints can be lost. Both are turned off here, to see what happens when neither helps.
    play:
      - { wait: 7s }
      - { put: { key: "cart:eva", value: milk, as: eva, via: B } }
      - { wait: 500ms }
    picture: { shows: ["Replicas for cart:eva: B, C, D", "140 keys", "Holds milk"] }

  - kind: bet
    id: missed
    title: "A missed write"
    speed: 2
    shows: { key: "cart:eva", node: D, with: C }
    text: |
      Node D will crash, and Eva will change `cart:eva` to `tea` on B and C. Then D will restart. No client reads the cart.
    question: "What does D hold a few seconds later?"
    options:
      - text: "`tea`, because C resends the write"
        says: "That would require a hint. Without one, no node remembers that D missed the write."
      - text: "`milk`, and no node notices"
        right: true
        says: "D is stale and will stay that way. The picture shows the difference, but the nodes have no record of it."
      - text: "`tea`, because D requests the writes it missed"
        says: "D cannot know which keys changed while it was down, so it still holds `milk`."
    reveal:
      - { crash: { node: D, lose: memory } }
      - { wait: 300ms }
      - { put: { key: "cart:eva", value: tea, as: eva, via: B } }
      - { wait: 3s }
      - { restart: { node: D } }
      - { wait: 5s }
    holds: { see: trees, left: D, right: C, keys: 1 }
    picture: { shows: ["Node D: up, 108 keys. Holds milk"], hides: ["(old)"] }
    picture_then: { shows: ["Node D: up, 108 keys. Holds milk (old)", "Holds tea"] }

  - kind: hook
    id: full-copy
    title: "Comparing everything is expensive"
    lasts: 0s
    shows: { key: "cart:eva", earlier_request: false }
    text: |
      To discover that `cart:eva` is stale on D, replicas must compare their data. This is called *anti-entropy*.

      C could send D every cart that they share. That would transfer dozens of carts to fix one, and far more in a real cluster.
    picture: { shows: ["Node D: up, 108 keys. Holds milk (old)"], hides: ["Coordinator"] }

  - kind: hook
    id: tree
    title: "A tree of hashes"
    lasts: 0s
    views: [merkle]
    shows: { node: B, with: C }
    text: |
      Instead, each replica keeps a *Merkle tree* per key range. Each *leaf* hashes a few carts, and each parent hashes its two children. The picture omits the deepest levels.

      B and C have the same *root hash*, so one comparison shows that all 37 carts in this range match.
    picture: { shows: ["Replicas B and C are in sync", "37 keys"], hides: ["264"] }

  - kind: bet
    id: price
    title: "Find the stale cart"
    views: [ring]
    views_then: [merkle]
    shows: { key: "cart:eva", node: D, with: C, earlier_request: false }
    text: |
      Now D and C compare their trees. In the range of `cart:eva`, they have 37 carts in common. One differs. Sending all 37 would take over 11,000 bytes.
    question: "How many bytes of hashes does it take to locate the difference?"
    options:
      - text: "16: only the two root hashes"
        says: "The root hash shows that something differs, but not where. The nodes must descend to a leaf."
      - text: "About 260: one path from root to leaf"
        right: true
        says: "264 bytes, or about 2% of a full copy. The hashes that differ lead from the root to the leaf that contains `cart:eva`."
      - text: "About 600: a key and hash for every cart"
        says: "That cost would grow with every cart. A tree lets the nodes skip whole groups of matching carts."
    reveal:
      - { command: { node: D, compare_with: C } }
      - { wait: 1500ms }
    holds: { see: compared, left: D, right: C, dry_run: true }
    picture: { shows: ["Holds milk (old)"], hides: ["bytes", "Coordinator"] }
    picture_then: { shows: ["Replicas D and C: 1 key differs (cart:eva)", "264 bytes"] }

  - kind: hook
    id: descent
    title: "Follow the difference"
    lasts: 0s
    views: [merkle]
    shows: { key: "cart:eva", node: D, with: C }
    text: |
      The roots of D and C differ, so the nodes compare the two children. They skip the matching child and descend into the one that differs, until they reach the leaf with `cart:eva`.

      Each level halves the search, so doubling the number of leaves adds only one level.
    picture: { shows: ["Replicas D and C: 1 key differs (cart:eva)", "root, different", "level 1, position 1, equal"] }

  - kind: hook
    id: figure
    title: "One key, one path"
    figure: merkle_tree
    text: |
      This small tree has one key in each leaf. Select any keys to change them, and select them again to undo that.

      A changed key changes its leaf's hash, and every hash from there to the root. All other hashes stay the same, so a comparison can skip them.
    picture: { shows: ["4 of the 15 hashes changed"] }

  - kind: do
    id: preview
    title: "Compare another pair"
    views: [merkle]
    shows: { node: D, with: B }
    text: |
      The picture now compares D with B, the third replica. You can see the difference, but these two nodes have not found it yet. Press *Preview* to make them exchange hashes without changing any data.
    allow: [repair]
    check: { see: compared, left: D, right: B, dry_run: true, at_least: 0 }
    says: "The nodes followed the differing hashes to `cart:eva`, and D still holds `milk`. D can get the missed write from either replica."
    otherwise: "Press *Preview* to compare D with B."
    mistakes:
      - when: { see: compared, left: D, right: B, at_least: 0 }
        says: "That was *Repair*, which also copied the cart. Press *Preview* to confirm that the trees now match."
        path:
          - { command: { node: D, exchange_with: B } }
          - { wait: 1500ms }
      - when: { see: event, that: { event: exchange.ended } }
        says: "That was a different pair of nodes. Compare D with B."
        path:
          - { command: { node: A, compare_with: E } }
          - { wait: 1500ms }
    good:
      - { command: { node: D, compare_with: B } }
      - { wait: 1500ms }
    picture: { shows: ["Replicas D and B: 1 key differs (cart:eva)"] }
    picture_then: { shows: ["Replicas D and B: 1 key differs (cart:eva)", "D: milk"] }

  - kind: do
    id: even-out
    title: "Repair the replica"
    views: [merkle]
    shows: { node: D, with: C }
    needs: { see: trees, left: D, right: C, keys: 1 }
    text: |
      Press *Repair* to synchronize D and C. They will descend their trees again, and transfer only the cart that differs.
    allow: [repair]
    check: { see: all, of: [ { see: compared, left: D, right: C, at_least: 0 }, { see: trees, left: D, right: C, keys: 0 } ] }
    says: "One cart was transferred, and D and C are in sync."
    otherwise: "D and C still differ. Press *Repair*."
    mistakes:
      - when: { see: all, of: [ { see: event, that: { event: versions.stored, node: D, key: "cart:eva" } }, { see: trees, left: D, right: C, keys: 0 } ] }
        says: "D got the cart from B, which also works. Now repair D and C to see that nothing is left to transfer."
        path:
          - { command: { node: D, exchange_with: B } }
          - { wait: 1500ms }
      - when: { see: compared, left: D, right: C, dry_run: true, at_least: 0 }
        says: "*Preview* does not change any data. Press *Repair*."
        path:
          - { command: { node: D, compare_with: C } }
          - { wait: 1500ms }
      - when: { see: event, that: { event: exchange.ended } }
        says: "That was a different pair of nodes. Repair D and C."
        path:
          - { command: { node: D, exchange_with: E } }
          - { wait: 1500ms }
    good:
      - { command: { node: D, exchange_with: C } }
      - { wait: 1500ms }
    picture: { shows: ["Replicas D and C: 1 key differs (cart:eva)"] }
    picture_then: { shows: ["Replicas D and C are in sync"] }

  - kind: bet
    id: all-gone
    title: "A lost disk"
    views: [merkle]
    shows: { node: A, with: C }
    text: |
      The trees of A and C start out equal. Then A will lose its disk, restart with no data, and compare its trees with C's.
    question: "How many of their shared carts can the comparison skip?"
    options:
      - text: "Almost all of them, as before"
        says: "Only matching subtrees can be skipped. A is empty, so every subtree that contains a cart differs."
      - text: "About half of them"
        says: "Each level halves the search only when one child matches. Here, every subtree that contains a cart differs."
      - text: "None of them"
        right: true
        says: "Every branch that contains a cart differs. The nodes send 2,904 bytes of hashes, and must then copy the range's 7,545 bytes anyway. The two costs add up, so the tree loses to a plain copy."
    reveal:
      - { crash: { node: A, lose: disk } }
      - { wait: 1s }
      - { restart: { node: A } }
      - { wait: 2s }
      - { command: { node: A, compare_with: C } }
      - { wait: 1500ms }
    holds:
      see: all
      of:
        - { see: event, that: { event: exchange.ended, node: A } }
        - { see: trees, left: A, right: C, keys: 46 }
    picture: { shows: ["Replicas A and C are in sync"], hides: ["A empty"] }
    picture_then: { shows: ["46 keys differ", "A empty", "2,904 + 7,545 bytes"] }

  - kind: hook
    id: rebuild
    title: "When the tree does not help"
    views: [merkle]
    figure: merkle_cost
    text: |
      The empty node must now fetch all 46 carts that it shares with its peer, so the hashes saved nothing. The figure shows the same effect in a separate example, with 100 carts of 300 bytes each.

      Move the slider. A Merkle tree saves work only when replicas share enough data.
    play:
      - { command: { node: A, exchange_with: C } }
      - { wait: 1500ms }
    picture: { shows: ["bytes more than copying every cart"] }

  - kind: do
    id: whole
    title: "Finish the recovery"
    views: [merkle]
    shows: { node: A, with: B }
    text: |
      One peer can restore only the ranges that it shares with A. To restore the ranges that A shares with B, repair that pair too.
    allow: [repair]
    check: { see: replicas_agree }
    says: "A has all of its carts back, and every replica in the cluster agrees."
    otherwise: "A is still missing carts. Press *Repair* to synchronize it with B."
    mistakes:
      - when: { see: compared, left: A, right: C, at_least: 0 }
        says: "A and C are already in sync. The remaining carts are in ranges that C does not store."
        path:
          - { command: { node: A, exchange_with: C } }
          - { wait: 1500ms }
      - when: { see: event, that: { event: exchange.ended } }
        says: "A is still missing carts. Use *Repair*, not *Preview*, on A and B."
        path:
          - { command: { node: A, compare_with: B } }
          - { wait: 1500ms }
    good:
      - { command: { node: A, exchange_with: B } }
      - { wait: 1500ms }
    picture: { shows: ["Replicas A and B: 46 keys differ"] }
    picture_then: { shows: ["Replicas A and B are in sync"] }

  - kind: point
    id: paper
    title: "Anti-entropy in Dynamo"
    paper: ["4.7"]
    views: [merkle]
    shows: { node: A, with: B }
    text: |
      You synchronized A and B by hand. Dynamo runs anti-entropy in the background, with one Merkle tree per key range.

      The paper notes a drawback: when a node joins or leaves, many ranges change and their trees must be rebuilt. Fixed, equal-sized partitions avoid this.
    picture: { shows: ["Replicas A and B are in sync"] }

  - kind: sandbox
    id: free
    title: "Experiment"
    text: "All controls are now available."
    ideas:
      - "Crash D, write five carts, restart D, and compare."
      - "Delete a cart while D is down, then repair D."
      - "Repair two replicas that match. How many bytes are sent?"
    picture: { shows: ["Replicas A and B are in sync"] }

  - kind: recap
    id: recap
    title: "Recap"
    text: "Anti-entropy repairs what hints and read repair miss. Merkle trees make it cheap when replicas differ in only a few keys."
    terms:
      - { term: "Anti-entropy", means: "A background process that compares replicas and repairs their differences." }
      - { term: "Merkle tree", means: "A tree in which each parent is a hash of its children." }
      - { term: "Leaf", means: "A hash of the keys and versions in a small part of a range." }
      - { term: "Root hash", means: "The hash at the top of the tree. Equal roots mean that the whole range matches." }
    picture: { shows: ["Replicas A and B are in sync"] }
