# yaml-language-server: $schema=../docs/scenario.schema.json
# Ann and Bob take turns writing through A. Each client reads right after writing and uses that context for the next write, so the context includes every write except the other client's latest one.
dynamokv: 2
name: no-sibling-explosion
title: Dotted versions prevent sibling explosion
summary: "Dotted versions keep siblings from piling up (sibling explosion). When two clients take turns writing to one key, the number of siblings never exceeds the number of writers."
theme: versions
until: 4s
cluster:
  versions: { mode: dotted }
  coordinator: any_replica
network:
  latency: 2ms
workload:
  script:
    - { at: 1000ms, id: ann-save-1, client: ann, via: A, put: { key: "cart:alice", value: ann-1 } }
    - { after: ann-save-1.ok, delay: 20ms, id: ann-read-1, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 1100ms, id: bob-save-1, client: bob, via: A, put: { key: "cart:alice", value: bob-1 } }
    - { after: bob-save-1.ok, delay: 20ms, id: bob-read-1, client: bob, via: A, get: { key: "cart:alice" } }
    - { at: 1200ms, id: ann-save-2, client: ann, via: A, put: { key: "cart:alice", value: ann-2 } }
    - { after: ann-save-2.ok, delay: 20ms, id: ann-read-2, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 1300ms, id: bob-save-2, client: bob, via: A, put: { key: "cart:alice", value: bob-2 } }
    - { after: bob-save-2.ok, delay: 20ms, id: bob-read-2, client: bob, via: A, get: { key: "cart:alice" } }
    - { at: 1400ms, id: ann-save-3, client: ann, via: A, put: { key: "cart:alice", value: ann-3 } }
    - { after: ann-save-3.ok, delay: 20ms, id: ann-read-3, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 1500ms, id: bob-save-3, client: bob, via: A, put: { key: "cart:alice", value: bob-3 } }
    - { after: bob-save-3.ok, delay: 20ms, id: bob-read-3, client: bob, via: A, get: { key: "cart:alice" } }
    - { at: 1600ms, id: ann-save-4, client: ann, via: A, put: { key: "cart:alice", value: ann-4 } }
    - { after: ann-save-4.ok, delay: 20ms, id: ann-read-4, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 1700ms, id: bob-save-4, client: bob, via: A, put: { key: "cart:alice", value: bob-4 } }
    - { after: bob-save-4.ok, delay: 20ms, id: bob-read-4, client: bob, via: A, get: { key: "cart:alice" } }
    - { at: 1800ms, id: ann-save-5, client: ann, via: A, put: { key: "cart:alice", value: ann-5 } }
    - { after: ann-save-5.ok, delay: 20ms, id: ann-read-5, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 1900ms, id: bob-save-5, client: bob, via: A, put: { key: "cart:alice", value: bob-5 } }
    - { after: bob-save-5.ok, delay: 20ms, id: bob-read-5, client: bob, via: A, get: { key: "cart:alice" } }
    - { at: 2000ms, id: ann-save-6, client: ann, via: A, put: { key: "cart:alice", value: ann-6 } }
    - { after: ann-save-6.ok, delay: 20ms, id: ann-read-6, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 2100ms, id: bob-save-6, client: bob, via: A, put: { key: "cart:alice", value: bob-6 } }
    - { after: bob-save-6.ok, delay: 20ms, id: bob-read-6, client: bob, via: A, get: { key: "cart:alice" } }
    - { at: 2200ms, id: ann-save-7, client: ann, via: A, put: { key: "cart:alice", value: ann-7 } }
    - { after: ann-save-7.ok, delay: 20ms, id: ann-read-7, client: ann, via: A, get: { key: "cart:alice" } }
    - { at: 2300ms, id: bob-save-7, client: bob, via: A, put: { key: "cart:alice", value: bob-7 } }
    - { after: bob-save-7.ok, delay: 20ms, id: bob-read-7, client: bob, via: A, get: { key: "cart:alice" } }
assert:
  - { id: a1, kind: siblings, max: 2 }
  - { id: a2, kind: no_lost_acked_writes }
  - { id: a3, kind: no_false_siblings }
  - { id: a9, kind: converged, within: 1s }
