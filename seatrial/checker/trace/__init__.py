"""Traces: recorded runs that can be stored, replayed and cited.

A trace names a scenario, its parameters and a mutant, and lists actions. Its id is a hash of exactly these,
so it depends on no wording, version or machine. States are not stored: `replay` builds the current model and
takes the actions again. The violation may then recur or be gone, or a step may be impossible. `vocabulary`
tells whether an impossible step means a fix or merely a rename, after which a regression test would test
nothing.

- Ids are cited, so they never change, and a file whose id does not match its content is rejected.
- A trace is data and never runs code by itself. Every reader passes its names through `trust`.
- ``seatrial cite`` compares stored changes and messages with a replay, so their format in `step` is fixed.

Start at `file`, then read `replay`. README.md specifies every version of the file and of links.
"""
