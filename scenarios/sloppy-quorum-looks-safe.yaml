# yaml-language-server: $schema=../docs/scenario.schema.json
# Without faults, no read is stale. To find a fault that makes one stale, run `dynamokv hunt` on this file.
dynamokv: 2
name: sloppy-quorum-looks-safe
summary: "With R + W > N and no faults, every read returns the latest acknowledged write. The quorum is sloppy, however, so a hunt finds a fault that causes a stale read."
theme: quorums
until: 5s
settle: 1s
cluster:
  quorum: { n: 3, r: 2, w: 2, sloppy: true }
network:
  latency: 2ms
workload:
  clients: 3
  rate: { open: 10/s }
  keys: { names: [cart] }
assert:
  - { id: fresh, kind: stale_reads, max: 0 }
