"""The leaf search, for Python models in which a few processes or shared objects have most of the state.

The ordinary compiled search calls the model once for each local state and event. That saves nothing if almost
every global state has a new local state. But a step usually reads only a few values, so this search memoizes
it by the values that it reads.

A *leaf* is a value at the end of a path through fields and containers, such as ``self.balances["a"]``. A
state is a row with a column for each leaf; see `seatrial.objects.leaves`. The rest of the state, which is its
messages, links and fault counters, is its `NetworkState`, and is stored in the row as one number. A step
that reads only ``balances["a"]`` runs once for each value of that leaf. Its result is a *patch* of new
values, which applies to every row with that value.

`trees` memoizes steps and properties by the columns that they read, and replays them for many rows at once.
`expansion` finds the successors of rows, `checks` the rows that violate a property, and `search` runs the
levels. `graph` builds the state graph for liveness.

The verdict, the counts and the trace are those of the reference search. Whatever this search cannot handle
raises UnsupportedError, and the ordinary search continues instead.
"""
