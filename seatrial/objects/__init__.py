"""Systems in ordinary Python: a process is an object, and a message is a method call that arrives later.

This package translates such classes into the pure transition function of `seatrial.core`. The modules at this
level are what users import, and what works on a whole `System`. The groups below them, each of which imports
only those after it:

================  ==========================================================================================
`leaves`          States as rows of leaves, for the compiled engine.
`predicates`      Bind properties to processes, and evaluate them.
`steps`           Actions, messages and faults, and the two ways to run a step.
`copying`         Copy and recognize everyday values quickly.
`construction`    What `System` works out once: peers, fault budgets, and the effect of a crash.
`guard`           Refuse code whose result depends on anything but the state.
`threads`         Turn generator functions into functions that resume from a snapshot.
`declarations`    Read fields and actions from a class.
`state`           Snapshots: the canonical, hashable form of any value.
`runtime`         Rewritten bytecode, and the stand-ins for sets that it uses.
`inspection`      Read bytecode, and tell the model's code from that of libraries.
================  ==========================================================================================

``docs/development/engine.md`` follows one step through them.
"""
