"""Pure models of replicated systems. They use no clock, randomness or I/O.

A model is a set of processes with one transition function on immutable values, ``react(process, local, event)
-> Outcome | None``. Every nondeterministic choice is an explicit action (see `seatrial.core.system`).
"""
