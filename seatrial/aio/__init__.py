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

README.md has the exact rules of a test. These terms are used throughout:

- A *run* is one execution of a plan. Repeating it should give exactly the same events.
- A *program* is the code on one machine, from its boot until it crashes. It has its own event loop.
- The *client* is an extra machine that runs client operations and checks, and never crashes.
- A *check* is an invariant or an ``after_recovery`` method of the test.
- An *iteration* is one pass of an event loop over its ready callbacks.
- A *job* is a function call that is submitted to an executor.
- A *refusal* ends the test with a usage error, for example because the program starts a thread. A *failure*,
  in contrast, reports a bug in the program.
- The *timeline* is the list of the events of a run. Only a *recorded* run has one.
"""
