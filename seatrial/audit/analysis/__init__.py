"""Find the outcomes of a problem: how many replicas of each workload are ready once the cluster has settled.

A real cluster has far too many orders of events to search, so the answer is approached from two sides.
`bounds` over-approximates, with `abstraction`, `counting`, `room`, `nominations` and `capacity`: it may
include impossible outcomes, but never omits one. `sampling` under-approximates: each run is a real order of
steps. An answer is exact where the two meet, or where `search` exhausts the orders. `groups` splits the
problem first, so that each part stays small.

Start with `solve`, which tries these methods from the cheapest to the slowest. The limits on states and runs
trade time for precision, never for soundness. Sampling is seeded, so an audit is reproducible.
"""
