"""Lemmas about quorums and failure tolerance, proved with Z3 for every cluster size.

A lemma is a function that returns a formula, and Z3 proves it by showing that its negation is unsatisfiable.
The formulas call the model's own quorum functions on symbolic integers, so a bug in those
functions refutes a lemma. Sets of members are encoded by the sizes of their Venn regions (`venn`), which
reduces claims about sets of any size to integer arithmetic. Start with `quorum.majorities_intersect`.

A lemma with ``expected="refuted"`` states a tempting but false claim, and exists for its counterexample.
`seatrial.scenarios.proofs` collects the lemmas for ``seatrial prove``.
"""
