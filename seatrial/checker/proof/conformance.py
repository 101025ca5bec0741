"""Whether a model takes only steps of an induction: each reaction is proved to consist of such steps.

What is asked is not about one state, but about all in which the invariant holds, and a process and a message
say what they say: there may be any number of other processes, and they may be in any local state.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import z3
from attrs import evolve, frozen

from seatrial.checker.proof.formula import WORK, Unknown
from seatrial.checker.proof.induction import changed_by
from seatrial.checker.search.budget import (
    LimitReached,
)
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.runs import states_of
from seatrial.core.guard import Failure
from seatrial.core.lemma import Claims, Formula, Induction, Step
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, Part, System
from seatrial.core.text import Text, say

READING = "reading"
"""The hint for this: the parts that tell enough of a state to read a model."""


@frozen
class Departure:
    """A reaction that is not proved to consist of steps of the proof.

    `what` was not so: a condition of a `step` that was taken with the things `given`, or what a process or a
    message says after all steps.
    """

    reaction: Part
    what: str
    step: Step | None = None
    given: Mapping[str, object] = {}

    @property
    def named(self) -> Mapping[str, object]:
        """The things that the step was taken with, or the letters of those that are not known."""
        return {one: self.given.get(one, one) for one in self.step.parameters} if self.step else {}

    @property
    def told(self) -> Text:
        """Say what the proof asks for, or what need not be true."""
        if self.reaction.outcome and isinstance(self.reaction.outcome.local, Failure):
            return Text(self.what)
        if self.step is None:
            return say("what {} then has or sends need not be true: {}", self.reaction.process, self.what)
        doing, condition = (say(one, **self.named) for one in (self.step.told, self.what))
        return say("in the proof, {} only if {}", doing, condition)

    def __str__(self) -> str:
        return self.what.format(**self.named) if self.step else self.what


class Conformance:
    """Holds the reactions of a system against an induction; each question may take so many seconds."""

    def __init__(self, induction: Induction, system: System, seconds: float = 2.0) -> None:
        assert induction.reading is not None, "an induction that is held against a model can read it"
        self._reading = induction.reading
        self._steps = {step.name: step for step in induction.steps}
        self._state = state = Unknown(induction)
        there = self._reading.things(system)
        self._solver = z3.Solver()
        self._solver.set("rlimit", round(seconds * WORK))
        self._solver.add(
            *state.orders(),
            *state.named(there),
            *(axiom.holds(state) for axiom in induction.axioms),
            *self._reading.group(state, there).values(),
            *(
                part.holds(state)
                for part in induction.invariant
                if part.name in induction.hints.get(READING, (part.name,))
            ),
        )

    def wrong_at_first(self, local: Local) -> str | None:
        """Return what an initial local state says that is not so in the first state; None if nothing is."""
        return self._first_open(self._reading.claims(self._state.first(), local))

    def changed_by_others(self, said: Local | Message, process: ProcessId | None = None) -> str | None:
        """Return what a message, or a `process` in a local state, says and a step of another can make false.

        The first parameter of a step is the one that takes it. None if what is said stays so.
        """
        state = self._state
        for step in self._steps.values():
            change, letter = changed_by(step, state), step.parameters[0]
            self._solver.push()
            self._solver.add(*self._reading.claims(state, said).values(), *change.conditions.values())
            if process is not None:
                self._solver.add(state.thing(letter, f"{step.name} {letter}") != state.of(letter, process))
            what = self._first_open(self._reading.claims(state.after(change.updates), said))
            self._solver.pop()
            if what is not None:
                return f"{what} ({step.name})"
        return None

    def departure(self, reaction: Part) -> Departure | None:
        """Return how a reaction departs from the steps; None if it is proved to consist of them."""
        if reaction.outcome is None or not self._reading.claims(self._state, reaction.local):
            return None
        if isinstance(reaction.outcome.local, Failure):
            return Departure(reaction, str(reaction.outcome.local))
        self._solver.push()
        try:
            return next(self._departures(reaction, reaction.outcome), None)
        finally:
            self._solver.pop()

    def _departures(self, reaction: Part, outcome: Outcome) -> Iterator[Departure]:
        state, before, event = self._state, reaction.local, reaction.event
        self._solver.add(*self._reading.claims(state, before).values())
        if isinstance(event, Receive):
            self._solver.add(*self._reading.claims(state, event.message).values())
        for number, (name, given) in enumerate(self._reading.steps(before, event, outcome)):
            step = self._steps[name]
            known = {one: state.of(one[0], what) for one, what in given.items()}
            # What the model does not name may be any thing: one is shown to exist, and gets a name.
            free = {
                one: state.thing(one, f"{name} {number} {one}") for one in step.parameters if one not in given
            }
            change = step.change(state, *({**free, **known}[one] for one in step.parameters))
            what = self._first_open(change.conditions, list(free.values()))
            if what is not None:
                yield Departure(reaction, what, step, given)
            # The last thing that follows rests on all others: Z3 need not find that argument again.
            self._solver.add(*change.conditions.values(), *list(change.follows.values())[-1:])
            state = state.after(change.updates)
        for one in (outcome.local, *outcome.sends):
            what = self._first_open(self._reading.claims(state, one))
            if what is not None:
                yield Departure(reaction, what)

    def _first_open(self, claims: Claims, free: Sequence[Any] = ()) -> str | None:
        """Return the words of the first formula that is not proved; None if all are (of the same things)."""
        formulas = list(claims.values())
        if not formulas or self._is_proved(formulas, free):
            return None
        for at, words in enumerate(claims):
            # What speaks of no free thing is easier to prove by itself.
            if not self._is_proved(formulas[: at + 1] if free else [formulas[at]], free):
                return words
        return None

    def _is_proved(self, formulas: Sequence[Formula], free: Sequence[Any]) -> bool:
        """Return whether it is proved that there are things for which all formulas hold."""
        together = z3.And(*formulas)
        self._solver.push()
        self._solver.add(z3.Not(z3.Exists(list(free), together) if free else together))
        found = self._solver.check()
        self._solver.pop()
        return bool(found == z3.unsat)


def reactions(system: System) -> list[Part]:
    """Return each reaction that occurs in a system, once, in the order in which a search meets them.

    Of processes that are interchangeable, those of one: the others do the same under other names.
    Raises LimitReached if the search cannot visit every state.
    """
    met: dict[tuple[ProcessId, Local, Event], Part] = {}
    left_out = {one for some in system.symmetries for one in some[1:]}

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        outcome = system.react(process, local, event)
        if outcome is not None and process not in left_out and (outcome.local != local or outcome.sends):
            met.setdefault((process, local, event), Part(process, event, local, outcome))
        return outcome

    result = Engine().search(evolve(system, react=react), ())
    if result.interrupted:
        raise KeyboardInterrupt
    if result.stopped_by:
        raise LimitReached(result.stopped_by)
    return list(met.values())


def first_departure(
    conformance: Conformance, system: System, run: Sequence[Action], correct: System
) -> tuple[int, Departure] | None:
    """Return the first step of a run that is none of the proof, counted from 1, and why; None if all are.

    What the `correct` system does as well is not asked about.
    """
    for number, (world, action) in enumerate(zip(states_of(system, run), run, strict=False), start=1):
        for reaction in system.parts(world, action):
            if not does_too(correct, reaction):
                found = conformance.departure(reaction)
                if found is not None:
                    return number, found
    return None


def does_too(system: System, reaction: Part) -> bool:
    """Return whether a system reacts in the same way."""
    return system.react(reaction.process, reaction.local, reaction.event) == reaction.outcome
