"""The scenarios of the Kubernetes models.

`whole_cluster` has every component at once, and `whole` has its parameters, faults and verbs. It has too many
states to exhaust, so each of the `scenarios` asks one question of the smallest cluster that can answer it.
Each combines a `Spec` from `clusters` with default bounds, properties and mutation tests.
"""
