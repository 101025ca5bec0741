"""Declare the events that a claim or an answer is about, and check that its evidence contains them.

A search can come out as expected for the wrong reason: no write is lost if nothing fails. So each sentence
declares its subjects (see `seatrial.article.evidence.subjects`), and is undecided if one is absent.
"""

from collections.abc import Callable, Iterator
from itertools import islice
from typing import Self

from attrs import field, frozen

from seatrial.checker.case import Case
from seatrial.checker.search.reachable import reachable_steps
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Result
from seatrial.core.process import Local
from seatrial.core.system import Action, GlobalState
from seatrial.support.text import joined

Locals = tuple[Local, ...]

MAX_TRANSITIONS = 200_000
"""How far to look for a matching step in an exhaustive search. An event beyond that counts as absent."""


@frozen
class Transition:
    """An action with the local states before and after it."""

    before: Locals
    action: Action
    after: Locals


@frozen
class Event:
    """Something that happens in a run, or that has happened before it starts.

    Attributes:
        name: A noun phrase, such as "a crash".
        kinds: The action kinds that can be this event.
        matches: Selects among the transitions of those kinds. By default, all of them count.
        initially: Whether a scenario starts after the event, for example with a server down.
    """

    name: str
    kinds: tuple[str, ...]
    matches: Callable[[Transition], bool] | None = field(default=None, eq=False)
    initially: Callable[[Case], bool] = field(default=lambda _: False, eq=False)

    def occurs(self, case: Case, result: Result) -> bool:
        """Return whether the event is in a search's trace or, if it found none, in any of its runs."""
        if self.initially(case):
            return True
        steps: Iterator[tuple[GlobalState, Action, GlobalState]]
        if result.violation is not None:
            states = states_of(case.system, result.violation.actions)
            steps = zip(states[:-1], result.violation.actions, states[1:], strict=True)
        elif not any(result.taken.get(kind) for kind in self.kinds):
            return False
        elif self.matches is None:
            return True
        else:
            steps = islice(reachable_steps(case.system), MAX_TRANSITIONS)
        transitions = (Transition(before.locals, action, after.locals) for before, action, after in steps)
        return any(
            step.action.kind in self.kinds and (self.matches is None or self.matches(step))
            for step in transitions
        )


@frozen
class Subject:
    """A set of events that must all occur in one search, for it to count as evidence for a statement.

    Combine subjects with ``&``, as in ``CRASH & WRITE``.
    """

    events: tuple[Event, ...]

    def __and__(self, other: Self) -> "Subject":
        return Subject((*self.events, *other.events))

    @property
    def name(self) -> str:
        return joined(" + ", [event.name for event in self.events])

    def occurs(self, case: Case, result: Result) -> bool:
        """Return whether a search contains all the events."""
        return all(event.occurs(case, result) for event in self.events)
