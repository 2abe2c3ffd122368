# yaml-language-server: $schema=../../docs/scenario.schema.json
# A demo of the Lab. Transfers are slowed down so that they can be watched. Its captions are timed in DemoCatalog.cs.
dynamokv: 2
name: demo-join
title: "Keys move to a new node"
summary: "A new node takes over some ranges of the ring, and only the keys in those ranges move."
theme: membership
until: 10m
cluster:
  profile: plain
  ring: { tokens: 8 }
  anti_entropy: off
  gossip: { every: 200ms }
  transfers: { batch_keys: 1, keys_per_second: 1 }
network:
  latency: 60ms
workload:
  script:
    - { at: 100ms, id: w1, client: ann, via: D, put: { key: "cart:home", value: milk } }
    - { at: 110ms, id: o1, client: shop1, via: A, put: { key: "order:1", value: rice } }
    - { at: 120ms, id: o2, client: shop2, via: A, put: { key: "order:2", value: jam } }
    - { at: 130ms, id: o3, client: shop3, via: A, put: { key: "order:3", value: figs } }
    - { at: 140ms, id: o4, client: shop4, via: A, put: { key: "order:4", value: tea } }
    - { at: 150ms, id: o5, client: shop5, via: A, put: { key: "order:5", value: rice } }
    - { at: 160ms, id: o6, client: shop6, via: A, put: { key: "order:6", value: jam } }
    - { at: 170ms, id: o7, client: shop7, via: A, put: { key: "order:7", value: figs } }
    - { at: 180ms, id: o8, client: shop8, via: A, put: { key: "order:8", value: tea } }
    - { at: 190ms, id: o9, client: shop9, via: A, put: { key: "order:9", value: rice } }
    - { at: 200ms, id: o10, client: shop10, via: A, put: { key: "order:10", value: jam } }
    - { at: 210ms, id: o11, client: shop11, via: A, put: { key: "order:11", value: figs } }
    - { at: 220ms, id: o12, client: shop12, via: A, put: { key: "order:12", value: tea } }
    - { at: 230ms, id: o13, client: shop13, via: A, put: { key: "order:13", value: rice } }
    - { at: 240ms, id: o14, client: shop14, via: A, put: { key: "order:14", value: jam } }
    - { at: 250ms, id: o15, client: shop15, via: A, put: { key: "order:15", value: figs } }
    - { at: 260ms, id: o16, client: shop16, via: A, put: { key: "order:16", value: tea } }
    - { at: 270ms, id: o17, client: shop17, via: A, put: { key: "order:17", value: rice } }
    - { at: 280ms, id: o18, client: shop18, via: A, put: { key: "order:18", value: jam } }
    - { at: 290ms, id: o19, client: shop19, via: A, put: { key: "order:19", value: figs } }
    - { at: 300ms, id: o20, client: shop20, via: A, put: { key: "order:20", value: tea } }
    - { at: 310ms, id: o21, client: shop21, via: A, put: { key: "order:21", value: rice } }
    - { at: 320ms, id: o22, client: shop22, via: A, put: { key: "order:22", value: jam } }
    - { at: 330ms, id: o23, client: shop23, via: A, put: { key: "order:23", value: figs } }
    - { at: 340ms, id: o24, client: shop24, via: A, put: { key: "order:24", value: tea } }
faults:
  - { id: join, at: 1s, join: { node: F, tokens: 8 } }
