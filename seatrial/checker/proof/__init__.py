"""Proofs with Z3: lemmas that hold for every cluster size, and inductive invariants of protocols.

A statement is proved by showing that its negation is unsatisfiable. An answer of ``unknown`` is never a
proof. `lemmas` does this for single formulas, and also checks that their premises can be met, since anything
follows from a contradiction. `plain_check` then runs the lemma's function on `samples`, because the formula
may say less than the Python that built it. A lemma that has parameters is plain Python: `_paths` runs each
of its paths on `_numbers`, and asks Z3 whether any arguments remain. `_vacuity` then looks for
contradictory premises.

`induction` proves that each step of an abstract transition system preserves each conjunct of an invariant.
Stored `hints` select the assumptions of each query. They only remove assumptions, so a wrong hint can make a
proof fail but never succeed. Such a proof is about the abstraction: `conformance` checks that the executable
model's reactions refine it, and `mutant` finds where a broken protocol leaves it.

Every query goes through `solver.solve`, so that Ctrl-C is not mistaken for ``unknown``. Start at `lemmas`.

``README.md`` has the exact rules by which a lemma is decided.
"""
