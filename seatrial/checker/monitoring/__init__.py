"""Observe the calls of a protocol's rules, to explain a mutant and to report which rules a search tested.

Both observers subclass the protocol, so the model needs no hooks and the engines no special case. `monitor`
calls the mutated and the correct version of a rule with the same arguments, and records where they differ.
That marks the faulty step of a trace, and tells whether a surviving mutant ever made a difference. `coverage`
records which rules of the correct protocol are called.

Observing must not change behaviour: `coverage` compares a sample of reactions with the uninstrumented system.
Engines memoize rules, so an impure one could give a wrong verdict: `monitor` repeats calls, and refuses a
rule whose results vary. Start at `monitor`.
"""
