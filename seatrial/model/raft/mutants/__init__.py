"""Deliberately buggy versions of Raft, used to test that the properties detect bugs.

Each mutant is a subclass of a protocol that overrides exactly one rule, so a violation can be attributed to
that decision. Its docstring, which reports display, states the bug and its consequence. ``cites`` gives the
violated part of the paper and any known reports of the bug.

A mutant is available by name once a scenario lists it in a mutation test, with the property that it violates
and bounds that expose it (see `seatrial.scenarios.raft.mutation_tests`). Trace ids hash the mutant's name,
so it must never change.
"""
