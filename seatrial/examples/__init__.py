"""Small example models. Copy one with ``seatrial new my_lock --like lease-lock``.

Each module defines a scenario of the same name, and `MUTANTS`, which maps buggy subclasses to the properties
that they violate.
"""
