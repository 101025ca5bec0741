"""etcd, the cluster's backing store: transactions, list responses and replication.

`effects` turns a request into a write, and checks its precondition in the same step, as a transaction does.
`listing` answers a read with only the fields that the reader's role uses, so that states which differ in
unread fields are equal. There are three models of the etcd cluster:

- `etcd` is the abstract one that most scenarios use. Start there. All members are one process, with at most
  one write in progress. It assumes Election Safety and Log Matching, but derives durability from the rules.
- `raft_store` puts a minimal API server on the Raft model, to check those assumptions.
- `replicated` applies a Raft log to each member's data, for whole clusters. These are too large to exhaust.
"""
