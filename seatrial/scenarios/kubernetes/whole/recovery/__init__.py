"""Check that a whole cluster recovers, from any state of a random run.

Safety properties cannot show that a cluster is stuck. So after a random run, the check lets the cluster
settle with its remaining faults, and then repairs them one at a time. Whenever the cluster has settled, it
must meet the goals that it *owes*: those that a correct cluster would meet with the same faults. For example,
a cluster whose etcd has no quorum owes no successful write, but owes one once the quorum is back.

- `procedure` drives the check, and `settling` lets time pass.
- `expectations` decides which goals are owed, and `convergence` defines most of the goals.
- `races` has the badly timed requests that the check tries on the way.
- `coincidences` combines several faults in a cluster that has just started.
- `_failovers` strikes each successor of a leader in turn.
- `_story` writes the incidents of a failure in the verbs of `Cluster`.
- `retry` lets a replay decide whether a recorded failure still occurs.
"""
