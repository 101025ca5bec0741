"""Find the outcomes of a problem: how many replicas of each workload are ready once the cluster has settled.

A real cluster has far too many orders of events to search, so the analysis approaches the answer from two
sides:

- `bounds` over-approximates. It may include impossible outcomes, but it never omits a possible one. It uses
  `abstraction`, `counting`, `room`, `nominations` and `capacity`.
- `sampling` under-approximates. Each of its runs is an order of steps that the model allows.

An answer is exact if the runs attain the bounds, or if `search` exhausts the orders. Before any of this,
`groups` splits the problem so that each part stays small.

Start reading at `solve`, which tries these methods from the cheapest to the slowest. The limits on states and
runs trade time for precision, but never affect soundness. Sampling is seeded, so an audit is reproducible.
"""
