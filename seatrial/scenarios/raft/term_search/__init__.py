"""Search Raft term by term, with any delay, loss and duplication of messages.

Nearly all states of a Raft group differ only in the messages in flight, which puts five servers beyond an
ordinary search. This search removes those differences in three ways:

1. A message stays deliverable once it is sent. That covers every delay, loss and duplicate.
2. Each run is reordered so that all servers enter a term together. Older messages can then be dropped.
3. Only the steps that change a server's *visible part* are interleaved. That part is its term, vote and log,
   and the elections that it has won in the term. All other steps are *silent*. A *node* is a set of local
   states that one server can reach by silent steps. A state of the search is a *row*, which has one node for
   each server.

For example, the states in which a candidate has counted different sets of votes all belong to one node.
Winning the election is a visible step, and leads to another node.

The search over-approximates the *plain model*, which is the one that the ordinary search explores. Every
violation of the plain model is found, but a finding may be spurious. So it is only a *possible violation*
until a run of the plain model confirms it. If the search cannot decide, it records the reason, and ``check``
uses the ordinary search.

README.md in this folder has the soundness argument. Comments cite its assumptions as A1 to A10.

- `plan` says which searches ``check`` runs, and `grid` generates their bounds.
- `search` explores the rows, `nodes` computes the nodes, and `steps` computes the steps of one server. All
  three represent values by integers, whose types are in `numbering`.
- `assumptions` and `symmetry` check that a mutant satisfies the assumptions of the argument.
- `invariants` evaluates users' invariants. `quantifiers` and `watched` recognize the supported forms.
- `runs` turns a path of the search into runs of the plain model.
"""
