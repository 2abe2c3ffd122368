# yaml-language-server: $schema=../../docs/scenario.schema.json
# A demo of the Lab. Every key is stored on all three nodes. Its captions are timed in DemoCatalog.cs.
dynamokv: 2
name: demo-anti-entropy
title: "Anti-entropy repairs a key"
summary: "Two replicas compare their Merkle trees from the root down, and copy only the key that differs."
theme: repair
until: 10m
cluster:
  profile: plain
  nodes: 3
  ring: { strategy: 3, partitions: 3 }
  hints: off
  read_repair: off
  anti_entropy: { every: 1h, leaves: 192 }
  timeout: 500ms
  suspicion: 100ms
network:
  latency: 60ms
workload:
  script:
    - { at: 100ms, id: w1, client: ann, via: A, put: { key: "cart:home", value: milk } }
    - { at: 110ms, id: o1, client: shop1, via: A, put: { key: "order:1", value: "2 kg of rice, paid by card, to be shipped to the home address" } }
    - { at: 120ms, id: o2, client: shop2, via: A, put: { key: "order:2", value: "2 kg of jam, paid by card, to be shipped to the home address" } }
    - { at: 130ms, id: o3, client: shop3, via: A, put: { key: "order:3", value: "2 kg of figs, paid by card, to be shipped to the home address" } }
    - { at: 140ms, id: o4, client: shop4, via: A, put: { key: "order:4", value: "2 kg of tea, paid by card, to be shipped to the home address" } }
    - { at: 150ms, id: o5, client: shop5, via: A, put: { key: "order:5", value: "2 kg of rice, paid by card, to be shipped to the home address" } }
    - { at: 160ms, id: o6, client: shop6, via: A, put: { key: "order:6", value: "2 kg of jam, paid by card, to be shipped to the home address" } }
    - { at: 170ms, id: o7, client: shop7, via: A, put: { key: "order:7", value: "2 kg of figs, paid by card, to be shipped to the home address" } }
    - { at: 180ms, id: o8, client: shop8, via: A, put: { key: "order:8", value: "2 kg of tea, paid by card, to be shipped to the home address" } }
    - { at: 190ms, id: o9, client: shop9, via: A, put: { key: "order:9", value: "2 kg of rice, paid by card, to be shipped to the home address" } }
    - { at: 200ms, id: o10, client: shop10, via: A, put: { key: "order:10", value: "2 kg of jam, paid by card, to be shipped to the home address" } }
    - { at: 210ms, id: o11, client: shop11, via: A, put: { key: "order:11", value: "2 kg of figs, paid by card, to be shipped to the home address" } }
    - { at: 220ms, id: o12, client: shop12, via: A, put: { key: "order:12", value: "2 kg of tea, paid by card, to be shipped to the home address" } }
    - { at: 230ms, id: o13, client: shop13, via: A, put: { key: "order:13", value: "2 kg of rice, paid by card, to be shipped to the home address" } }
    - { at: 240ms, id: o14, client: shop14, via: A, put: { key: "order:14", value: "2 kg of jam, paid by card, to be shipped to the home address" } }
    - { at: 250ms, id: o15, client: shop15, via: A, put: { key: "order:15", value: "2 kg of figs, paid by card, to be shipped to the home address" } }
    - { at: 260ms, id: o16, client: shop16, via: A, put: { key: "order:16", value: "2 kg of tea, paid by card, to be shipped to the home address" } }
    - { at: 270ms, id: o17, client: shop17, via: A, put: { key: "order:17", value: "2 kg of rice, paid by card, to be shipped to the home address" } }
    - { at: 280ms, id: o18, client: shop18, via: A, put: { key: "order:18", value: "2 kg of jam, paid by card, to be shipped to the home address" } }
    - { at: 290ms, id: o19, client: shop19, via: A, put: { key: "order:19", value: "2 kg of figs, paid by card, to be shipped to the home address" } }
    - { at: 300ms, id: o20, client: shop20, via: A, put: { key: "order:20", value: "2 kg of tea, paid by card, to be shipped to the home address" } }
    - { at: 310ms, id: o21, client: shop21, via: A, put: { key: "order:21", value: "2 kg of rice, paid by card, to be shipped to the home address" } }
    - { at: 320ms, id: o22, client: shop22, via: A, put: { key: "order:22", value: "2 kg of jam, paid by card, to be shipped to the home address" } }
    - { at: 330ms, id: o23, client: shop23, via: A, put: { key: "order:23", value: "2 kg of figs, paid by card, to be shipped to the home address" } }
    - { at: 340ms, id: o24, client: shop24, via: A, put: { key: "order:24", value: "2 kg of tea, paid by card, to be shipped to the home address" } }
    - { at: 1100ms, id: w2, client: ann, via: A, put: { key: "cart:home", value: eggs, context: w1.context } }
faults:
  - { id: lost, at: 1s, for: 300ms, cut: { from: A, to: C } }
by_hand:
  - { at: 2500ms, command: { node: A, exchange_with: C } }
