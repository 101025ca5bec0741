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

These choices shape the design:

- Sockets are simulated, not transports. asyncio's transports and servers differ between versions of Python,
  and libraries create sockets of their own. A fake transport would be faster, but must imitate all that.
- Functions are patched in place, with ``ctypes``. A clock that was imported earlier, or is a default
  argument, would otherwise stay real, and no lease would expire. An audit hook could not be removed again.
- A crashed program stays in memory until the run ends, and the garbage collector is off, because releasing it
  would run its ``finally`` blocks. Its disk is replaced by a copy, which frees its file locks.
- An assertion error is noticed when it is raised, or on Python 3.11 when it is created. A handler, a
  cancellation or a crash could erase its effects. `checking.tolerance` excuses the legitimate uses, such as
  pydantic's validators.
- A symptom is confirmed before it is reported, because correct programs also wait, end tasks and change
  globals. `liveness.overtime` continues the run, and `sharing` repeats it without the sharing.
- No other simulator is used. simloop and simloom need Python 3.12 and reorder ready callbacks. detangle
  reorders them too, and cancels the tasks of a crashed host, so their ``finally`` blocks run.
"""
