"""The compiled engine: the reference search's algorithm, run in machine code over integer tables.

`tables` interns local states, messages and actions, and memoizes the model's reactions, so a global state
becomes a row of integer ids. The `kernels` compute successor rows. `search` drives them level by level and
calls the model only on a table miss, and `monitor` evaluates the properties. `fingerprints` are hashes of
content, so they are equal on every machine. See docs/development/engine.md.
"""
