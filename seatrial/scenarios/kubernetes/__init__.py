"""The scenarios of the Kubernetes models.

`whole_cluster` models every component at once, and the package `whole` has its parameters, faults and verbs.
That model has too many states for an exhaustive search. Each scenario in `scenarios` therefore asks one
question of the smallest cluster that can answer it. It combines a `Spec` from `clusters` with default bounds,
properties and mutation tests.
"""
