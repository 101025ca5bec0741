"""Read the link of a page with single steps, such as ``#0/0.4.1``. ``play.js`` writes it.

The first number selects the mutant or the correct protocol. Each of the others is a step's index among the
enabled actions, in base 36. An exercise appends ``/shown`` if a hint has chosen one of the steps.
"""

import re
from collections.abc import Iterator
from typing import Self

from attrs import frozen

from seatrial.checker.case import Case
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import Trace
from seatrial.core.errors import WrongUsage
from seatrial.core.system import Action, GlobalState, System


@frozen
class StepLink:
    """The steps of a run. `is_correct` means that it was played with the correct protocol of a mutant."""

    indices: tuple[int, ...]
    is_correct: bool
    is_shown: bool

    @classmethod
    def read(cls, link: str) -> Self:
        """Parse the end of an address. Raises WrongUsage if it is not such a link."""
        match = re.search(r"(?:^|#)([01])/([0-9a-z.]*)(/shown\.?)?$", link)
        if match is None:
            raise WrongUsage(f"{link}. Copy the link from the play page; it ends like #0/0.4.1")
        model, indices, shown = match.groups()
        return cls(tuple(int(index, 36) for index in indices.split(".") if index), model == "1", bool(shown))

    def steps(self, system: System) -> Iterator[tuple[GlobalState, Action, GlobalState]]:
        """Yield each action between its two states. Raises WrongUsage if one is disabled or out of bounds."""
        before = system.initial()
        for number, index in enumerate(self.indices, start=1):
            enabled = [*system.actions(before)]
            if index >= len(enabled):
                raise WrongUsage(f"step {number} is not possible. Use the page's parameters and mutant.")
            action, after, exceeded = enabled[index]
            if exceeded:
                raise WrongUsage(f"step {number} exceeds the bound on {' and '.join(exceeded)}. Raise it.")
            yield before, action, after
            before = after

    def trace(self, case: Case) -> Trace:
        """Return the run as a trace. Raises WrongUsage unless it ends in a violation or a witness."""
        if self.is_correct:
            case = case.rebuilt({}, mutant=None)
        steps = [*self.steps(case.system)]
        inspector = Inspector(case.checked)
        results = [
            result
            for before, _, after in steps[-1:]
            for result in (*inspector.of_step(before, after), *inspector.of_state(after))
        ]
        if not results:
            hint = " Was the page made with --mutant?" if case.mutant is None and not self.is_correct else ""
            raise WrongUsage(f"the last step must violate a property or reach a witness.{hint}")
        reported = max(results, key=lambda result: result.is_violation)
        actions = tuple(action for _, action, _ in steps)
        return case.trace_of(Violation(reported.prop.name, reported.message, actions))
