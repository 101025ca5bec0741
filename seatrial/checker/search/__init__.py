"""Exhaustive state-space search.

The search is breadth first, and tries actions in a fixed order. The first path to a state is therefore a
shortest one, and always the same. After a violation the search finishes its level, so that the counts do not
depend on the violation's position in it. A step beyond a bound is pruned, and the bound is reported.

`reference` does this in plain Python and is the specification. `compiled` and `distributed` must give the
same verdict, counts and trace, and the tests compare them. `engines` selects one; a system with a quotient
always gets the reference engine. `liveness` runs afterwards, on the complete state graph.

Only an empty frontier gives HOLDS. Engines poll a `budget` for time and memory, and a search that it stops is
INCOMPLETE. A `checkpoint` is resumed only after verifying that the model still behaves as it did. Start at
`reference`, and read `verdict` for the results.

``README.md`` describes the compiled engine.
"""
