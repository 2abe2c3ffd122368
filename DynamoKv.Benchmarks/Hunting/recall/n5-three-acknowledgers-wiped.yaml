# Three of five replicas acknowledge writes in a partition, and all three lose their disks.
dynamokv: 2
name: n5-three-acknowledgers-wiped
until: 3s
settle: 1s
cluster:
  nodes: { count: 5 }
  ring: { tokens: 8 }
  timeout: 300ms
  suspicion: 500ms
  quorum: { n: 5, r: 3, w: 3 }
network: { latency: { dist: uniform, low: 1ms, high: 3ms }, client: 1ms }
workload: { keys: { names: [cart] }, clients: 3, rate: { open: 12/s }, mix: { put: 1 } }
hunt: { faults: [partition, disk_loss], max_faults: 4, max_concurrent: 4, max_per_kind: { disk_loss: 3 } }
assert:
  - { id: goal, kind: no_lost_acked_writes }
faults:
  - { id: f1, at: 200ms, for: 2700ms, partition: { groups: [[A, B, C], [D, E]] } }
  - { id: f2, at: 2500ms, for: 200ms, crash: { node: A, lose: disk } }
  - { id: f3, at: 2500ms, for: 200ms, crash: { node: B, lose: disk } }
  - { id: f4, at: 2500ms, for: 200ms, crash: { node: C, lose: disk } }
