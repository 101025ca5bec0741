"""The checker: exhaustive search, fuzzing and proof for any model.

==============  ==============================================================
`check`         Run an exhaustive search on a `case` and return a `report`.
`search`        Search engines, checkpoints and liveness checking.
`fuzzing`       Hypothesis state machines, random simulation and shrinking.
`proof`         Proofs with Z3.
`mutation`      Mutation testing of protocol rules.
`jit`           Compilation of the search kernels with Numba.
`trace`         Counterexample files, replay and citation.
`render`        Output formats for reports and traces.
`teaching`      Interactive pages and the trace gallery.
`cli`           The command line.
==============  ==============================================================

Nothing here is specific to Raft or Kubernetes. The checker imports neither `model` nor `properties`, and
looks up scenarios through `seatrial.registry.catalogue`.
"""
