"""What a model's code runs against.

A snapshot does not record the order of a set, so no result may depend on it. `instrument` rewrites a function
to use the stand-ins of `sets`, whose iteration is a choice point of the current `attempt`. The guard then
repeats the call in other orders. `shortcuts` avoids that for `sorted`, `any` and the like. `purity` lists the
calls that are refused, and `watchdog` ends one that does not return.
"""
