"""The scenarios, such as ``raft``: each combines a model with its bounds, properties and planted bugs.

- `catalogue` lists the scenarios by name, and `proofs` lists the lemmas and proofs.
- `raft`, `kubernetes` and `ongaro` define the scenarios of one model each. The first two also have the
  wording of their traces (``display``), and the verbs of their stories (``scripting``).

Read these three files first:

1. ``raft/scenarios.py`` defines ``raft`` and its variants.
2. ``raft/parameters.py`` has their bounds, which are also the options of ``seatrial check raft``.
3. ``kubernetes/whole_cluster.py`` defines ``kubernetes-stacked`` and ``kubernetes-external``.
"""
