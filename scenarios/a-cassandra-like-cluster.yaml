# yaml-language-server: $schema=../docs/scenario.schema.json
# A starting point for users of Cassandra and ScyllaDB: replication factor 3, with reads and writes at QUORUM.
# "For users of Cassandra and ScyllaDB" in the manual explains these settings, and lists what they cannot model.
dynamokv: 2
name: a-cassandra-like-cluster
title: A Cassandra-like cluster survives a crash
summary: "With three replicas, timestamps, and reads and writes at QUORUM, no request fails and no read is stale while a replica is down. Hints then bring it up to date."
theme: quorums
until: 12s
settle: 15s
cluster:
  profile: production
  nodes: 5                                      # Hints need more nodes than N.
  quorum: { n: 3, r: 2, w: 2, pr: 2, pw: 2 }    # Only primary replicas count.
  versions: { mode: last_write_wins }
  read_repair: async                            # "sync" waits for W replicas, which their repair does not.
  hedge_after: 50ms
  anti_entropy: off
network:
  latency: { dist: exponential, mean: 3ms }
workload:
  clients: auto
  rate: { open: 30/s, arrivals: uniform }       # If two writes to a key overlap, one counts as lost.
  keys: { count: 200, placement: per_seed }
  put: { context: none }                        # Each write overwrites the value without reading it.
faults:
  - { id: crash, at: 3s, for: 5s, crash: { node: C } }
assert:
  - { id: a1, kind: availability, min: 100% }
  - { id: a2, kind: stale_reads }
  - { id: a3, kind: converged, within: 15s }
  - { id: a4, kind: no_lost_acked_writes }
repeat: 5
