"""Small example models. Copy one with ``seatrial new my_lock --like lease-lock``.

Each module defines a scenario of the same name, and `MUTANTS`, which maps buggy subclasses to the properties
that they violate. The catalogue finds the modules by listing this directory, so every module here must be an
example, and a new one needs no registration.

Users get these files as their own code. Each therefore stands alone, and is written with the public API as a
user would write it. Start at `lease_lock`.
"""
