"""A transition-for-transition port of Diego Ongaro's TLA+ specification of Raft.

The source is ``raft.tla`` in ``ongardie/raft.tla``: appendix B of his dissertation (Stanford, 2014) with
later corrections. The port exists to cross-check the search engines, which must count the same states as TLC.
To learn Raft, read `seatrial.model.raft`, which follows the paper.

`transitions` has the spontaneous actions, `handlers` the message handlers, and `group` assembles the system.
Each TLA+ action is one action kind, except ``Receive``: every branch that leaves the message in flight has a
kind of its own. The specification's quirks are preserved:

- A candidate obtains its own vote by message. Each RequestVote is a separate action, as is becoming leader.
- A message stays in flight while its receiver adopts a newer term, reverts to follower, removes one
  conflicting entry or appends an entry. Only the response consumes the request.
- The commit index can decrease: a follower copies it from any accepted message, and a leader recomputes it
  from match indexes that a delayed response can lower.
- Votes, next indexes and match indexes survive stepping down, where they are unused but still distinguish
  states. A server also has indexes for itself. A restart resets them all.
- Votes and acknowledgements from the current term are counted in any role.

The network is a multiset, and a message disappears with its last copy. This follows the 2024 correction
(``ongardie/raft.tla`` #15); before it, counts fell to zero and below, and dropped messages were receivable.

The proof's history variables (``elections``, ``allLogs``, ``voterLog``, ``mlog``) are omitted. Terms start at
1. `group.OngaroBounds` corresponds to TLC's CONSTRAINT.
"""
