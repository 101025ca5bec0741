"""Read what a process class declares: `fields` with their defaults and types, and its actions in `marks`.

`usage` finds the fields that its methods may assign. Nothing here needs an instance or a system.
"""
