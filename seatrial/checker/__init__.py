"""The checker: exhaustive search, fuzzing and proof for any model. It knows no protocol.

A check has four stages. `case` resolves a scenario, its parameters and a mutant into a system with
properties. An engine looks for a violation: `search` visits every state, and `fuzzing` takes random runs. The
actions that lead to a violation become a `trace`, and the outcome a `report`. `narration` replays a trace and
explains it, for the renderers above this package. `proof` stands apart: it asks Z3 about every size at once.

Read these three files first:

1. ``search/reference.py`` is the plain breadth-first search, with which the faster engines must agree.
2. ``check.py`` runs the stages in order.
3. ``fuzzing/state_machine.py`` lets Hypothesis choose a sequence of failures.

A false pass is the worst possible bug, which gives these invariants:

- HOLDS needs an exhausted state space. A search that a limit stops, and any random run, is INCOMPLETE at
  best.
- An exhausted search in which a required witness, property or action never occurred is VACUOUS.
- The fast engines work on memoized tables, so each violation is confirmed on the plain model.
- Verdicts, counts and traces of a search are the same for every engine, machine and number of workers.
"""

from seatrial.support.links import follow_link

follow_link(__name__)
