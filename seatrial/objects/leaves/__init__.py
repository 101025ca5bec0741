"""Present a system of objects as rows with a column for each leaf, for the compiled engine's leaf search.

`columns` converts between states and rows. `surroundings` has the rest of a state: messages, links and fault
counters. `steps` and `properties` run the model on one row, and say which columns that run has read.
"""
