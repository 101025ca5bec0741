"""Raft as a key-value service: clients, sessions and reads (§8; chapter 6 of the dissertation).

The rules are in `seatrial.model.raft.variants.clients` and `seatrial.model.raft.variants.reads`. Start with
`handlers.react`, which wraps the handlers of basic Raft. After every event, it applies the newly committed
entries to the state machine, and releases the reads that a quorum or a lease has confirmed. A crash discards
the state machine and its sessions, which the server rebuilds as it relearns the commit index.

All clients form one process (`clients`). It records each operation, its result and the operations that had
returned before it began, so linearizability is a property of that process's state alone.

- A request reaches a server in the step in which it is sent, and a reply likewise. A longer delay would
  only make an operation overlap with more others, which cannot add a violation of linearizability.
- A request that arrives late, or twice, is a retry. A reply that is lost is never sent.
- AppendEntries always has entries. Heartbeats are messages of their own, as in etcd.
"""
