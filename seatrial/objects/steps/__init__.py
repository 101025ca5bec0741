"""The transition function of a system of objects.

`actions` lists the actions, with those of `faults` and `start`. Each is a sequence of `events`, which
`reaction` answers. To run a method it tries `direct`, which is quick but knows only the usual outcomes, and
then `step`, which handles everything. Both must give the same result wherever the first gives one.
"""
