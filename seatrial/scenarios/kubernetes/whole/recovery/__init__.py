"""Check that a whole cluster recovers, from any state of a random run.

`expectations` decides what is owed, `convergence` compares a settled state with that, and `procedure` lets
the cluster settle and repairs it. On the way, it tries some `races`. `retry` serves a replay.
`coincidences` combines troubles in a cluster that has just started.
"""
