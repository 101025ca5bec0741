"""Search every sequence of failures and repairs, letting the system settle after each.

A whole cluster has too many interleavings to visit. But an operator mostly asks what is left once it has
reacted to a failure. So this search keeps only *settled* states, in which routine work changes nothing more,
and its steps are *incidents*: a failure or a repair, with all the work that follows. With ``--events 2``, one
sequence is "a host dies, the cluster settles, a zone is lost, the cluster settles". The goals are checked in
each settled state.

The invariant: every path is a real run of the model, and the invariants are checked at each step.
The search says nothing about a failure that strikes while the system is still settling.

`graph` expands one settled state by one incident, on a scenario's `FailureModel`. `exploration` runs the
reference engine over that graph, and `search` builds the report from the `answer`, its `table` and `traces`.
`watching` finds what a user's property reads, which decides how far states are merged.

A system may have *parts* that do not affect each other, such as unrelated workloads. Each run has all of
them, but states are merged for each part separately, so that their numbers add up instead of
multiplying.
"""

from seatrial.checker.sequences.graph import graph_of

__all__ = ["graph_of"]
