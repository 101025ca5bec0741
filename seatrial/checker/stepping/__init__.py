"""Take the steps of a case one at a time, without stating its bounds.

`run` takes actions on the fuzzer's `Execution`, which checks the safety properties after every step. It
serves scripts, the search over a cluster's failures, `short_link` and `retry`.

Such a run uses a system without bounds. But fault budgets also decide which actions exist, so `bounds` starts
them high, and `run` rebuilds the system with larger ones when they are used up. A larger budget must never
disable an earlier step. A saved trace gets the smallest bounds that it needs.
"""
