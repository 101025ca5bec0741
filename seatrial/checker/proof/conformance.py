"""Check that an executable model refines the abstract transition system of an inductive proof.

A reaction is one process handling one event. Each reaction must be a sequence of abstract steps from every
abstract state that satisfies the invariant and is consistent with that process and message. The number and
the states of the other processes are unconstrained.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import z3
from attrs import evolve, frozen

from seatrial.checker.proof.formula import RESOURCES_PER_SECOND, SymbolicState
from seatrial.checker.proof.induction import load_hints, symbolic_transition
from seatrial.checker.proof.solver import interruptible, solve
from seatrial.checker.search.budget import LimitReached
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.runs import states_of
from seatrial.core.guard import Failure
from seatrial.core.lemma import AbstractStep, Constraints, Formula, Induction
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, PartResult, System
from seatrial.support.text import Text, say

REFINEMENT_HINT = "reading"
"""The hint that lists the invariant conjuncts needed for refinement checks."""


@frozen
class Nonconformance:
    """A reaction that could not be proved to be a sequence of abstract steps.

    `condition` is the unproved precondition of `step`. If `step` is None, it is a constraint of the resulting
    local state or of a sent message.
    """

    reaction: PartResult
    condition: str
    step: AbstractStep | None = None
    arguments: Mapping[str, object] = {}

    @property
    def display_arguments(self) -> Mapping[str, object]:
        """The step's arguments, with the parameter name in place of each unspecified one."""
        return {name: self.arguments.get(name, name) for name in self.step.parameters} if self.step else {}

    @property
    def description(self) -> Text:
        """The failed condition, as a sentence for reports."""
        if self.reaction.outcome and isinstance(self.reaction.outcome.local, Failure):
            return Text(self.condition)
        if self.step is None:
            return say(
                "the proof does not justify the new state or messages of {}: {}",
                self.reaction.process,
                self.condition,
            )
        action, condition = (
            say(template, **self.display_arguments) for template in (self.step.template, self.condition)
        )
        return say("in the proof, {} only if {}", action, condition)

    def __str__(self) -> str:
        return self.condition.format(**self.display_arguments) if self.step else self.condition


class Conformance:
    """Checks a system's reactions against a proof, allowing about `seconds` per solver query."""

    @interruptible()
    def __init__(self, induction: Induction, system: System, seconds: float = 2.0) -> None:
        assert induction.abstraction is not None, "a refinement check needs an abstraction"
        self._abstraction = induction.abstraction
        self._steps = {step.name: step for step in induction.steps}
        self._state = state = SymbolicState(induction)
        domains = self._abstraction.domains(system)
        hints = load_hints(induction)
        self._solver = z3.Solver()
        self._solver.set("rlimit", round(seconds * RESOURCES_PER_SECOND))
        self._solver.add(
            *state.order_axioms(),
            *state.domain_axioms(domains),
            *(axiom.holds(state) for axiom in induction.axioms),
            *self._abstraction.domain_constraints(state, domains).values(),
            *(
                conjunct.holds(state)
                for conjunct in induction.invariant
                if conjunct.name in hints.get(REFINEMENT_HINT, (conjunct.name,))
            ),
        )

    @interruptible()
    def check_initial_state(self, local: Local) -> str | None:
        """Return a constraint of `local` that is not proved for the initial abstract state, if any."""
        return self._first_unproved(self._abstraction.constraints(self._state.initial_state(), local))

    @interruptible()
    def find_interference(self, subject: Local | Message, process: ProcessId | None = None) -> str | None:
        """Return a constraint of `subject` that another process's step can invalidate, if any.

        By convention, a step's first parameter is the process that takes it.
        """
        state = self._state
        for step in self._steps.values():
            transition, letter = symbolic_transition(step, state), step.parameters[0]
            self._solver.push()
            self._solver.add(
                *self._abstraction.constraints(state, subject).values(), *transition.conditions.values()
            )
            if process is not None:
                self._solver.add(state.constant(letter, f"{step.name} {letter}") != state.of(letter, process))
            label = self._first_unproved(
                self._abstraction.constraints(state.after(transition.updates), subject)
            )
            self._solver.pop()
            if label is not None:
                return f"{label} ({step.name})"
        return None

    @interruptible()
    def check_reaction(self, reaction: PartResult) -> Nonconformance | None:
        """Return the reaction's first deviation, or None if it refines the abstract steps."""
        if reaction.outcome is None or not self._abstraction.constraints(self._state, reaction.local):
            return None
        if isinstance(reaction.outcome.local, Failure):
            return Nonconformance(reaction, str(reaction.outcome.local))
        self._solver.push()
        try:
            return next(self._deviations(reaction, reaction.outcome), None)
        finally:
            self._solver.pop()

    def _deviations(self, reaction: PartResult, outcome: Outcome) -> Iterator[Nonconformance]:
        state, before, event = self._state, reaction.local, reaction.event
        self._solver.add(*self._abstraction.constraints(state, before).values())
        if isinstance(event, Receive):
            self._solver.add(*self._abstraction.constraints(state, event.message).values())
        for number, (name, arguments) in enumerate(self._abstraction.steps(before, event, outcome)):
            step = self._steps[name]
            # The first letter of a parameter's name indicates its sort.
            bound = {key: state.of(key[0], value) for key, value in arguments.items()}
            # Unspecified arguments are existential: prove that values exist, then Skolemize them.
            free = {
                key: state.constant(key, f"{name} {number} {key}")
                for key in step.parameters
                if key not in arguments
            }
            transition = step.transition(state, *({**free, **bound}[key] for key in step.parameters))
            label = self._first_unproved(transition.conditions, list(free.values()))
            if label is not None:
                yield Nonconformance(reaction, label, step, arguments)
            # The other consequences only serve to prove the last one, so assume just that.
            self._solver.add(*transition.conditions.values(), *list(transition.consequences.values())[-1:])
            state = state.after(transition.updates)
        for subject in (outcome.local, *outcome.sends):
            label = self._first_unproved(self._abstraction.constraints(state, subject))
            if label is not None:
                yield Nonconformance(reaction, label)

    def _first_unproved(self, constraints: Constraints, free: Sequence[Any] = ()) -> str | None:
        """Return the label of the first unproved constraint. All share the existential variables `free`."""
        formulas = list(constraints.values())
        if not formulas or self._is_proved(formulas, free):
            return None
        for index, label in enumerate(constraints):
            # Without shared existential variables, each formula is cheaper to prove alone.
            if not self._is_proved(formulas[: index + 1] if free else [formulas[index]], free):
                return label
        return None

    def _is_proved(self, formulas: Sequence[Formula], free: Sequence[Any]) -> bool:
        """Return whether some values of the `free` variables provably satisfy all formulas."""
        conjunction = z3.And(*formulas)
        self._solver.push()
        self._solver.add(z3.Not(z3.Exists(list(free), conjunction) if free else conjunction))
        result = solve(self._solver)
        self._solver.pop()
        return bool(result == z3.unsat)


def reactions(system: System) -> list[PartResult]:
    """Return the system's distinct reactions in search order, for one process per symmetry class.

    Raises:
        LimitReached: If the search cannot visit every state.
    """
    collected: dict[tuple[ProcessId, Local, Event], PartResult] = {}
    redundant = {process for group in system.symmetries for process in group[1:]}

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        outcome = system.react(process, local, event)
        if outcome is not None and process not in redundant and (outcome.local != local or outcome.sends):
            collected.setdefault((process, local, event), PartResult(process, event, local, outcome))
        return outcome

    result = Engine().search(evolve(system, react=react), ())
    if result.interrupted:
        raise KeyboardInterrupt
    if result.stopped_by:
        raise LimitReached(result.stopped_by)
    return list(collected.values())


def first_nonconformance(
    checker: Conformance, system: System, run: Sequence[Action], correct: System
) -> tuple[int, Nonconformance] | None:
    """Return the 1-based number and the deviation of the run's first non-refining step, if any.

    Reactions that are the same in the `correct` system are skipped.
    """
    for number, (state, action) in enumerate(zip(states_of(system, run), run, strict=False), start=1):
        for reaction in system.parts(state, action):
            if not reacts_identically(correct, reaction):
                deviation = checker.check_reaction(reaction)
                if deviation is not None:
                    return number, deviation
    return None


def reacts_identically(system: System, reaction: PartResult) -> bool:
    """Return whether `system` has the same outcome for the reaction's state and event."""
    return system.react(reaction.process, reaction.local, reaction.event) == reaction.outcome
