"""Present a system of objects as rows with a column for each leaf, for the compiled engine's leaf search.

`columns` converts between states and rows. `surroundings` has the rest of a state: messages, links and fault
counters. `steps` and `properties` run the model on one row, and say which columns that run has read.

The ordinary search memoizes a step by the whole local state, which gains nothing if one process holds nearly
all the state. In a row, ``self.phase["a"]`` has a column of its own. A step that reads only that column runs
once for each of its values, and the engine applies the result to many rows at once.
"""
