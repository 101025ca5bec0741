"""Snapshots: the form in which states are stored, compared and hashed.

`snapshot` converts between live objects and the records in `values`. To *freeze* a value is to take its
snapshot, and to *thaw* one is to build a new value from it. Two snapshots are equal if the values have the
same types, contents and aliases. Classes, functions and sentinels are not copied: `survey` finds them before
the search, and `constants` names them in the model's `scope`.

The names of the records and of the constants are hashed into trace ids, so they never change.
"""
