"""The properties: what must be true of the models. `seatrial.scenarios` says where each one is checked.

- `raft`, `kubernetes` and `ongaro` have predicates on states, steps and runs. A ``view`` shows a state to
  users' own predicates.
- `lemmas` has the arithmetic of quorums and availability, which Z3 proves for every cluster size.
- `raft.proof` has inductive proofs of Raft's safety.

Raft's safety properties refer to past elections and commits, which a crashed server forgets. Each server
therefore has a ``History`` that only properties read. Leader Completeness uses the term in which an entry was
committed, because a stale leader of an earlier term need not have it.

A predicate that belongs to one scenario stays beside it. The whole cluster's goals, such as
``writes-succeed``, are in `seatrial.scenarios.kubernetes.whole.goals`.

Read these three files first:

1. ``raft/safety.py`` has the safety properties of the Raft paper's Figure 3.
2. ``kubernetes/store.py`` has what etcd promises to the rest of a cluster.
3. ``lemmas/quorum.py`` shows why an even number of etcd members adds no fault tolerance.
"""
