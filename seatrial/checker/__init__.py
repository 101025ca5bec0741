"""The checker: exhaustive search, fuzzing and proof for any model. It knows no protocol.

A check passes through these modules and packages, in this order:

1. `case` builds a system with properties from the user's scenario, parameters and mutant.
2. `plan` decides which stages run, and in which order. `stage` defines one, for ``simulate`` too.
3. An engine looks for a violation: `search` visits every state, `sequences` every sequence of a cluster's
   failures, and `fuzzing` takes random runs. `check` runs one such search, and judges its result.
4. The actions that lead to a violation become a `trace`, and the outcome a `report`.

Everything that qualifies a verdict is a `seatrial.core.note.Note`, which each output selects by its kind.
Advice that names options or a command is a `seatrial.core.suggestion.Suggestion`, so a test can follow it.

`proof` stands apart: it asks Z3 about every size at once.

Read these three files first:

1. ``plan/__init__.py`` lists the stages of a check.
2. ``search/reference.py`` is the plain breadth-first search, with which the faster engines must agree.
3. ``fuzzing/state_machine.py`` lets Hypothesis choose a sequence of failures.

A false pass is the worst possible bug, which gives these invariants:

- HOLDS needs an exhausted state space. A search that a limit stops, and any random run, is INCOMPLETE at
  best.
- An exhausted search in which a required witness, property or action never occurred is VACUOUS, because
  bounds that are too tight would otherwise look like correctness. A model that declares no property holds if
  none of its steps raises an exception.
- The fast engines work on memoized tables, so each violation is confirmed on the plain model.
- Verdicts, counts and traces of a search are the same for every engine, machine and number of workers.
"""
