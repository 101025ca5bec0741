"""The scenarios of the Raft model. Start with `scenarios.RAFT`.

Two conventions keep a HOLDS meaningful. A search must reach each witness and take each kind of action, unless
the scenario lists it in ``never`` or a parameter that ``enables`` it is 0. And each mutant must violate a
stated property, within bounds in which the correct protocol does not (`mutation_tests`).

`term_search` checks larger groups than a breadth-first search can. `recovery` follows each fuzzed run.

``README.md`` says which properties each scenario has, and how a user's mutant selects its features.
"""
