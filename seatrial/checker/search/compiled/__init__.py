"""The compiled engine: the reference search's algorithm, run in machine code over integer tables.

The model itself is never compiled. It has far fewer local states than global ones, and its reactions are
pure. So `tables` interns local states, messages and actions, and calls the model once per local state and
event. A global state becomes a row of integer ids, from which the `kernels` compute successors. On a table
miss a kernel skips the row; Python fills the table and retries. `monitor` likewise evaluates each property
once per distinct argument.

- When several steps reach a state, the first by row and then by action wins. States are thus numbered as in
  the reference search, with any number of threads.
- The visited set holds only `fingerprints`, so a collision could hide a state; reports estimate that
  probability. Fingerprints hash content rather than ids, so they are equal on every machine.
- A system that would overflow a packed field is refused: see `limits`.

`leaves` takes over if a Python model has nearly as many local states as global ones.

Start at `search`, with `kernels.program` for the layout. See also seatrial/checker/search/README.md.
"""
