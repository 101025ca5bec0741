"""Refuse a step or property whose result depends on anything but the state and its arguments.

`determinism.evaluate` makes all checks, and is the only function that explains an error. It calls the code
under a `monitor`, whose profile hook sees impure calls and new code, while `external` notices changes to
objects outside the state. It then repeats the call for other orders of its sets.

`runner` makes the same checks faster, for many calls in a row. If `proof` shows that the code can reach
nothing impure, it needs no hook. Whatever it cannot accept goes to `evaluate`.
"""
