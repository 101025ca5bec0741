"""Predict what node losses and drains do to a Kubernetes cluster, from a dump of its objects.

`dump` reads the objects into a `cluster.Cluster`. For each failure, `translation` states a `model.problem`,
and `analysis` finds its outcomes. See ``docs/guides/audit.md``.
"""
