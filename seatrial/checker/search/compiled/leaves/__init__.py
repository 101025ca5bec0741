"""The leaf search, for Python models in which a few processes or shared objects have most of the state.

A state is a row with a column for each leaf of each field; see `seatrial.objects.leaves`. `trees` memoizes
steps and properties by the columns that they read, and replays them for many rows at once. `expansion`
finds the successors of rows, `checks` the rows that violate a property, and `search` runs the levels.
`graph` serves liveness.
"""
