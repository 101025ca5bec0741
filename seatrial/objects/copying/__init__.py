"""Copy and compare the states of processes quickly, by interning their values.

`interning` keeps one canonical object for each distinct value, which can build a copy of it. `copier` holds a
state as one such object per field, and builds the next state from the changed ones. A state in which two
references lead to one mutable object cannot be interned.

`live` keeps one copy of a field for many runs, and undoes their changes.

The other modules record what a step reads, so that it can be memoized: `footprint` by fields, `tracking` by
the items of containers, and `sets` by the members of a large set.
"""
