"""Copy and recognize states without thawing and freezing them.

`cells` gives each distinct value one object, which can build a copy. `copier` keeps a state as a list of
cells, one for each field, and turns changed cells back into a state. A state with aliases has no cells.
`footprint` loads the fields that a step uses, `tracking` single leaves of a field, and `_sets` the members of
a large set.
"""
