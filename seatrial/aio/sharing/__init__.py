"""Detect global variables through which the hosts, or the runs, of a test share state.

Start at `verdict`, which explains the method and coordinates the other modules:

- `monitors` and `transients` find the variables that a run changes.
- `monitors.Separator` and `duplicator` give each host its own variables. `experiments` has the control
  experiments, and `comparison` and `successes` interpret the results.
- `opaque`, `snapshots` and `opaque_verdict` do the same for stores that can only be copied as a whole, such
  as SQLite databases.
- `attributes` does the same for the objects that hosts get from the test.
- `carryover`, `one_time` and `stale_results` handle failures that are caused by restoring too little or too
  much state between runs.

A *program* is the code on one host from its boot until its crash, or the code on the client machine. A
`HostLoop` identifies it. The package `restoring` defines *cell*, *path* and *record*.
"""
