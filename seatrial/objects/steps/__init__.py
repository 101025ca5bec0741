"""The transition function of a system of objects.

`actions` lists the actions, with those of `faults` and `start`. Each is a sequence of `events`, whose
outcomes `reaction` computes. To run a method it tries `fast_path` and `actor`, which handle only the usual
outcomes, and then the slow path in `step`, which handles everything. Both must agree wherever the first gives
a result.
"""
