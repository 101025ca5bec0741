"""The instrumentation under which a model's code runs.

A snapshot does not record the order of a set, so no result may depend on it. `instrument` rewrites a function
to use the subclasses in `sets`, which ask the current `attempt` for their iteration order. The call is then
repeated in other orders. `shortcuts` avoids that for `sorted`, `any` and the like, and `comprehensions` for
loops whose iterations are independent. `purity` lists the calls that are refused, and `watchdog` ends one
that does not return. `checks` keeps a message or a list of conditions from passing for true.
"""
