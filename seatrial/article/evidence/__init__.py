"""Properties, scenarios, lemmas, calculations and simulations that test the article's claims.

A statement is taken literally and written as a property or a lemma of the built-in models. Some are therefore
false on purpose, and their counterexamples are the refutation: do not fix them. `readings` has protocol
variants that do what the article says where that differs from Raft, and `subjects` has the events that a
search must contain to count as evidence.

Traces store the names of these scenarios and properties, and the module path of `readings`, so they must keep
resolving. Start at `raft_properties` and `raft_scenarios`.
"""
