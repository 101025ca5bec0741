"""Check that an executable model refines the abstract transition system of an inductive proof.

A reaction is one process handling one event. Each reaction must be a sequence of abstract steps from every
abstract state that satisfies the invariant and is consistent with that process and message. The number and
the states of the other processes are unconstrained.

Thousands of reactions share a few hundred goals. Each proved goal is stored with the premises that Z3 needed
(its unsat core), and is not proved again for a reaction that has the same steps and those premises.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache, partial
from typing import Any

import z3
from attrs import evolve, frozen

from seatrial.checker.proof.formula import RESOURCES_PER_SECOND, SymbolicState
from seatrial.checker.proof.induction import load_hints, symbolic_transition
from seatrial.checker.proof.solver import interruptible, solve, solver_limit
from seatrial.checker.search.budget import LimitReached
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Result
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure
from seatrial.core.lemma import AbstractStep, Constraints, Formula, Induction
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.property import Property
from seatrial.core.system import Action, PartResult, System
from seatrial.support.text import Text, say

REFINEMENT_HINT = "reading"
"""The hint that lists the conjuncts and conclusions needed for refinement checks."""

StepCalls = tuple[tuple[str, tuple[tuple[str, object], ...]], ...]
"""The name and the arguments of each abstract step of a reaction."""


@frozen
class Nonconformance:
    """A reaction that could not be proved to be a sequence of abstract steps.

    `condition` is the unproved precondition of `step`. If `step` is None, it is a constraint of the resulting
    local state or of a sent message. `is_undecided` means that Z3 found neither a proof nor a counterexample.
    """

    reaction: PartResult
    condition: str
    step: AbstractStep | None = None
    arguments: Mapping[str, object] = {}
    is_undecided: bool = False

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
    """Checks that a system's reactions are allowed by the abstract steps of an inductive proof.

    Each solver query may take about `seconds`. The conditions of a step are first tried together, which is
    faster if they hold. Set `expects_deviation` to skip that query.
    """

    @interruptible()
    def __init__(
        self, induction: Induction, system: System, seconds: float = 2.0, *, expects_deviation: bool = False
    ) -> None:
        assert induction.abstraction is not None, "a refinement check needs an abstraction"
        self._abstraction = induction.abstraction
        self._expects_deviation = expects_deviation
        self._steps = {step.name: step for step in induction.steps}
        for step in induction.steps:
            if step is not self._steps[step.name]:
                raise WrongUsage(f"the proof has two steps named {step.name}; give each its own name")
        self._state = state = SymbolicState(induction)
        self._transitions = {step.name: symbolic_transition(step, state) for step in induction.steps}
        domains = self._abstraction.domains(system)
        assumed = load_hints(induction).get(
            REFINEMENT_HINT, [conjunct.name for conjunct in induction.invariant]
        )
        self._keys: dict[Local | Message, Mapping[str, str]] = {}
        self._formulas: dict[str, Formula] = {}
        self._cores: dict[Hashable, list[frozenset[str]]] = defaultdict(list)
        self._used: set[str] = set()
        self._is_undecided = False
        self._solver = z3.Solver()
        self._solver.set("rlimit", solver_limit(seconds * RESOURCES_PER_SECOND))
        self._solver.add(
            *state.order_axioms(),
            *state.domain_axioms(domains),
            *(axiom.holds(state) for axiom in induction.axioms),
            *self._abstraction.domain_constraints(state, domains).values(),
            *(
                conjunct.holds(state)
                for conjunct in (*induction.invariant, *induction.conclusions)
                if conjunct.name in assumed
            ),
        )

    @interruptible()
    def check_initial_state(self, local: Local) -> str | None:
        """Prove the constraints of a local state in the proof's initial state.

        Return the label of the first that is not proved, or None if all are.
        """
        return self._first_unproved(self._abstraction.constraints(self._state.initial_state(), local))

    @interruptible()
    def find_interference(self, subject: Local | Message, process: ProcessId | None = None) -> str | None:
        """Check that no abstract step can invalidate the constraints of a local state or a message.

        The steps of `process`, which owns the local state, are exempt. By convention, a step's first
        parameter is the process that takes it.

        Return None on success, or else ``label (step name)`` for a constraint that may be invalidated.
        """
        state = self._state
        keys = self._keys_of(subject)
        pending: dict[str, set[str]] = {
            label: {key} for label, key in keys.items() if not self._is_known((process, key), keys.values())
        }
        if not pending:
            return None
        for step in self._steps.values():
            transition = self._transitions[step.name]
            letter = step.parameters[0]
            goals = self._abstraction.constraints(state.after(transition.updates), subject)
            with self._assuming(keys.values()):
                self._solver.add(*transition.conditions.values())
                if process is not None:
                    self._solver.add(
                        state.constant(letter, f"{step.name} {letter}") != state.of(letter, process)
                    )
                for label, used in pending.items():
                    core = self._core(goals[label], keys.values())
                    if core is None:
                        return f"{label} ({step.name})"
                    used.update(core)
        for label, used in pending.items():
            self._cores[process, keys[label]].append(frozenset(used))
        return None

    @interruptible()
    def check_reaction(self, reaction: PartResult) -> Nonconformance | None:
        """Return the reaction's first deviation, or None if it refines the abstract steps."""
        outcome = reaction.outcome
        premises = dict.fromkeys(self._keys_of(reaction.local).values())
        if outcome is None or not premises:
            return None
        if isinstance(outcome.local, Failure):
            return Nonconformance(reaction, str(outcome.local))
        if isinstance(reaction.event, Receive):
            premises |= dict.fromkeys(self._keys_of(reaction.event.message).values())
        calls = tuple(
            (name, tuple(arguments.items()))
            for name, arguments in self._abstraction.steps(reaction.local, reaction.event, outcome)
        )
        goals = [
            (subject, label, key)
            for subject in (outcome.local, *outcome.sends)
            for label, key in self._keys_of(subject).items()
            if (calls or key not in premises) and not self._is_known((calls, key), premises)
        ]
        if not goals and (not calls or self._is_known(calls, premises)):
            return None
        with self._assuming(premises):
            return self._first_deviation(reaction, calls, premises, goals)

    @contextmanager
    def _assuming(self, premises: Collection[str]) -> Iterator[None]:
        self._solver.push()
        try:
            for key in dict.fromkeys(premises):
                self._solver.assert_and_track(self._formulas[key], key)
            yield
        finally:
            self._solver.pop()

    def _core(self, goal: Formula, premises: Collection[str]) -> frozenset[str] | None:
        """Prove `goal`, and return the keys of the `premises` that were needed, or None if it is not proved.

        The premises must already be assumed, with `_assuming`.
        """
        if (key := _key(goal)) in premises:
            return frozenset({key})
        self._used.clear()
        return frozenset(self._used) if self._is_proved([goal], ()) else None

    def _keys_of(self, subject: Local | Message) -> Mapping[str, str]:
        """Map the label of each constraint of a local state or a message to its canonical text."""
        if subject not in self._keys:
            constraints = self._abstraction.constraints(self._state, subject)
            keys = {label: _key(formula) for label, formula in constraints.items()}
            self._formulas.update((keys[label], formula) for label, formula in constraints.items())
            self._keys[subject] = keys
        return self._keys[subject]

    def _is_known(self, goal: Hashable, premises: Collection[str]) -> bool:
        """Return whether `goal` was proved earlier from a subset of `premises`, so that it needs no query."""
        return any(core.issubset(premises) for core in self._cores[goal])

    def _first_deviation(
        self,
        reaction: PartResult,
        calls: StepCalls,
        premises: Collection[str],
        goals: Sequence[tuple[Local | Message, str, str]],
    ) -> Nonconformance | None:
        """Return the first unproved condition of a reaction as a `Nonconformance`, or None if all are proved.

        The preconditions of the abstract steps in `calls` are checked first, and then the `goals` in the
        resulting state. A goal is a new local state or a sent message, with the label and the key of one of
        its constraints.
        """
        state = self._state
        is_enabled = self._is_known(calls, premises)
        self._used.clear()
        for number, (name, arguments) in enumerate(calls):
            step = self._steps[name]
            # The first letter of a parameter's name indicates its sort.
            bound = {key: state.of(key[0], value) for key, value in arguments}
            # Unspecified arguments are existential: prove that values exist, then Skolemize them.
            free = {
                key: state.constant(key, f"{name} {number} {key}")
                for key in step.parameters
                if key not in bound
            }
            transition = step.transition(state, *({**free, **bound}[key] for key in step.parameters))
            label = None if is_enabled else self._first_unproved(transition.conditions, list(free.values()))
            if label is not None:
                return Nonconformance(reaction, label, step, dict(arguments), self._is_undecided)
            # The other consequences only serve to prove the last one, so assume just that.
            self._solver.add(*transition.conditions.values(), *list(transition.consequences.values())[-1:])
            state = state.after(transition.updates)
        if not is_enabled:
            self._cores[calls].append(frozenset(self._used))
        constraints_of = cache(partial(self._abstraction.constraints, state))
        for subject, label, key in goals:
            core = self._core(constraints_of(subject)[label], premises)
            if core is None:
                return Nonconformance(reaction, label, is_undecided=self._is_undecided)
            self._cores[calls, key].append(core)
        return None

    def _first_unproved(self, constraints: Constraints, free: Sequence[Any] = ()) -> str | None:
        """Return the label of the first unproved constraint. All share the existential variables `free`."""
        formulas = list(constraints.values())
        if formulas and not self._expects_deviation and self._is_proved(formulas, free):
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
        self._is_undecided = result == z3.unknown
        if result == z3.unsat:
            self._used.update(premise.decl().name() for premise in self._solver.unsat_core())
        self._solver.pop()
        return bool(result == z3.unsat)


def _key(formula: Formula) -> str:
    """Return a formula's text, with its generated variable names renumbered in order of appearance."""
    numbers: dict[str, int] = {}
    text = " ".join(formula.sexpr().split())
    return re.sub(
        r"\|[^|]*\||(![0-9]+)",  # quoted names contain model values, and stay as they are
        lambda match: f"!{numbers.setdefault(match[1], len(numbers))}" if match[1] else match[0],
        text,
    )


def reactions(system: System) -> list[PartResult]:
    """Return the system's distinct reactions in search order, for one process per symmetry class.

    Raises:
        LimitReached: If the search cannot visit every state.
    """
    return search_reactions(system, ())[0]


def search_reactions(system: System, witnesses: Sequence[Property]) -> tuple[list[PartResult], Result]:
    """Return the same list as `reactions`, and the result of the search, which also looks for `witnesses`."""
    collected: dict[tuple[ProcessId, Local, Event], PartResult] = {}
    redundant = {process for group in system.symmetries for process in group[1:]}

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        outcome = system.react(process, local, event)
        if outcome is None or process in redundant:
            return outcome
        if outcome.local != local or outcome.sends or outcome.passes is not None:
            collected.setdefault((process, local, event), PartResult(process, event, local, outcome))
        return outcome

    result = Engine().search(evolve(system, react=react), witnesses)
    if result.interrupted:
        raise KeyboardInterrupt
    if result.stop:
        raise LimitReached(result.stop)
    return list(collected.values()), result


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
