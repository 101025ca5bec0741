"""Fuzz unmodified asyncio programs on simulated hosts.

asyncio's own event loop, transports and servers run as they are. Only the operating system is replaced.

`definition` reads a user's `FuzzAsyncio` class, which uses the names in `api`. `fuzz` lets Hypothesis choose
seeds, each of which gives a `plan` of faults and operations. `replay` runs a saved plan again.

- `kernel` has the virtual time, the machines, their sockets and the network between them.
- `isolation` redirects clocks, randomness, name lookup and logging to the running host, and refuses whatever
  would leave the simulation.
- `execution` draws a plan and runs it.
- `checking` decides whether a run has failed, and `liveness` whether something in it is stuck.
- `raft` checks Raft's safety properties, if the test has a ``raft_view``.
- `restoring` undoes a run's changes to global variables, and `sharing` notices when hosts or runs share one.
- `reporting` shrinks, saves and shows a failure, and says what the runs have covered.
"""
