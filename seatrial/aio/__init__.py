"""Fuzz unmodified asyncio programs on simulated hosts.

asyncio's own event loop, transports and servers run as they are. Only the operating system is replaced:

- `kernel` has the virtual time, the machines, their sockets and the network between them.
- `isolation` redirects clocks, randomness, name lookup and logging to the running host, and refuses whatever
  would leave the simulation.

On top of these, `definition` reads a user's `FuzzAsyncio` class, `planner` draws a `plan` of faults and
operations from a seed, and `run` executes it. `fuzz` lets Hypothesis choose the seeds. When a run fails,
`report` shrinks and repeats it, `worker` finds its hash seed, `saved` stores it, and `timeline` and `figure`
show it.
"""
