"""Systems in ordinary Python: a process is an object, and a message is a method call that arrives later.

This package translates such classes into the pure transition function of `seatrial.core`. The modules at this
level are what users import, and what works on a whole `System`. The groups below them, each of which imports
only those after it:

================  ==========================================================================================
`review`          Refuse, or warn of, the declarations that have no effect.
`leaves`          States as rows of integers, for the compiled engine.
`predicates`      Bind properties to processes, and evaluate them.
`steps`           Actions, messages and faults, and the two ways to run a step.
`copying`         Intern values, and record which of them a step reads.
`construction`    What `System` works out once: peers, fault budgets, and the effect of a crash.
`guard`           Refuse code whose result depends on anything but the state.
`threads`         Turn generator functions into functions that resume from a snapshot.
`declarations`    Read fields and actions from a class.
`state`           Snapshots: the canonical, hashable form of any value.
`runtime`         Rewritten bytecode, and sets whose iteration order the checker controls.
`inspection`      Read bytecode, and tell the model's code from that of libraries.
================  ==========================================================================================

``seatrial/objects/README.md`` follows one step through them.

These terms are used throughout the package:

    snapshot        The canonical, hashable form of a value. To *freeze* is to take one, and to *thaw*
                    is to build a new value from one.
    run, attempt    One call of a step or a property, with one iteration order for each set.
    choice point    A place in a run where the order of a set is decided. A *plan* decides all of them.
    slow path       The way to run a step that thaws every field, and can explain every error.
    fast path       The memoized way, which handles only the usual outcomes and otherwise falls back.
    handle          The identifier of an interned value. An int, a string or None is its own handle.
    shape, leaf     The shape of a container is its class and keys. Any other value is a leaf.
    wired field     A field that `System` fills in with other processes, because of its annotation.
"""
