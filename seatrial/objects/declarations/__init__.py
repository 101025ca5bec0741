"""Read what a process class declares: `fields` with their defaults and types, and the `marks` of its actions.

`usage` finds the fields that its methods may assign. Nothing here needs an instance or a system.
"""
