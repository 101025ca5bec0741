"""The properties of the Raft model.

There are four kinds: state invariants (`safety`), step properties (`steps`), witnesses (`reachability`) and
`liveness`. Users' properties read a `view`. `proof` has an inductive invariant for clusters of any size.

A property that declares a projection (`projections`) sees defaults in all other fields, so it must read
nothing else. Scenarios that normalize terms also clear the history variables.

Stored traces record violation messages, and replay compares them. To improve the wording that users see,
change `seatrial.scenarios.raft.display`.
"""
