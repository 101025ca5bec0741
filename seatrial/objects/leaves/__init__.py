"""Present the states of a system of objects as rows of integers, for the compiled engine's leaf search.

A *leaf* is a value that is not split any further, at the end of a path through fields and containers.
`columns` converts between states and rows, which have a column for each leaf. `network` has the rest of a
state: the messages in flight and the fault counters. `steps` and `properties` run the model on one row, and
say which columns that run has read.

The ordinary search memoizes a step by the whole local state, which gains nothing if one process holds nearly
all the state. In a row, ``self.phase["a"]`` has a column of its own. A step that reads only that column runs
once for each of its values, and the engine applies the result to many rows at once.
"""
