"""Log compaction and InstallSnapshot (§7, Figure 13; Ongaro's dissertation, chapter 5).

Compaction removes nothing from a server's state: the log prefix stays as the snapshot's data, so the
properties of basic Raft apply unchanged. Instead, `handlers.react` replaces that prefix with placeholders
before each step and restores it afterwards (`storage`). No rule or handler can therefore depend on a
compacted entry. Start with `rules`, which has the decisions.

Differences from the paper:

- A snapshot is sent in one message, not in chunks, and is saved atomically with the truncation of the log.
- The response is an `AppendEntriesResponse` that carries the follower's commit index, as in etcd.
- A follower ignores a snapshot, or an AppendEntries, that lies behind its commit index, as in etcd.
- The state machine is the sequence of applied entries.
"""
