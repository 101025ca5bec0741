"""Log compaction and InstallSnapshot (§7, Figure 13; Ongaro's dissertation, chapter 5).

`rules` has the decisions, `handlers` applies them, and `group` assembles a cluster. `storage` hides compacted
entries from the rules and the handlers.

Differences from the paper:

- A snapshot is sent in one message, not in chunks, and is saved atomically with the truncation of the log.
- The response is an `AppendEntriesResponse` that carries the follower's commit index, as in etcd.
- A follower ignores a snapshot, or an AppendEntries, that lies behind its commit index, as in etcd.
- The state machine is the sequence of applied entries, and entries are applied as soon as they are committed.
"""
