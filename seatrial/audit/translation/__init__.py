"""Translate a cluster and a failure into a `seatrial.audit.model.problem.Problem`.

An audit examines many failures of one cluster, so `index` computes the facts that they share only once. For
each failure, `situation` finds the state of the nodes and the *movers*: the pods that may be evicted, created
or bound. The entry point is `replicas.translate`. It makes a replica of each mover, and uses `specs` to
resolve their constraints to sets of nodes and to counters.

Pods that cannot move appear only in the counters and the free resources. The number of replicas therefore
depends on the failure, not on the size of the cluster.

`admission` and `webhooks` decide which new pods are refused. `doubts` finds what is unsupported or missing
from the dump.
"""
