"""Fact-check an introductory article on Kubernetes and Raft, and answer cluster operators' questions.

No verdict is stored. A `claim` lists evidence: searches, lemmas, calculations and timed simulations.
`evaluation` runs it on the current model and computes the verdict, so a changed rule or a mutant can change
it. A `question` works the same way: evidence selects one of two versions of each sentence of its answer.

A search can come out as expected for the wrong reason, as when no write is lost because nothing fails. So
each sentence declares the events that it is about (see `subject`), and is undecided if its evidence lacks
one, or if a search stopped early.

The package registers its scenarios and lemmas through `catalogue`, as a plugin would. Start at `claim` and
`evaluation`, then read one module of `claims`.
"""
