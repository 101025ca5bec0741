"""Mutants of the Kubernetes model: deliberate implementation bugs and operator errors.

Each is a subclass of `Kubernetes` that overrides one rule, and cites a bug report or the documentation that
it contradicts. Mutants show that the properties can fail: `seatrial.scenarios.kubernetes.scenarios` pairs
each with a scenario and the property that it must violate there, and ``seatrial zoo`` runs those searches.

To add one, define it in the module of its component and add that pairing. Trace ids hash a mutant's name, so
never change it.
"""
