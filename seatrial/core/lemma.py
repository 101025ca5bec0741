"""Declarations for proofs with Z3: lemmas, inductive proofs, and tables of proved results."""

import inspect
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from contextvars import ContextVar
from fractions import Fraction
from types import ModuleType
from typing import Any

from attrs import Factory, evolve, field, frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.lemma_origin import Origin, record_origin
from seatrial.core.process import Event, Local, Outcome
from seatrial.core.property import Property, instances_in
from seatrial.core.rule import description_of
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.support.bindings import is_cached_function
from seatrial.support.context import set_variable

Definitions = Mapping[str, Callable[..., Any]]
"""Functions of integers, by the name that stands for them in a printed statement."""


@frozen
class Lemma:
    """A claim that Z3 proves for all values of its variables.

    `claim` is a function of integers that returns a bool. Or it needs no arguments and returns a formula,
    whose free variables are universally quantified. `format_counterexample` describes a mapping from
    variable names to values.
    """

    name: str
    description: str
    cites: str
    claim: Callable[..., Any] = field(eq=False)
    format_counterexample: Callable[[Mapping[str, Any]], str] = field(eq=False)
    expected: str = "proved"
    """``proved``, ``tested``, or ``refuted`` where the point of the lemma is its counterexample."""
    definitions: Definitions = field(factory=dict, eq=False)
    why: str = ""
    origin: Origin | None = field(default=None, eq=False, repr=False)

    @property
    def variables(self) -> tuple[str, ...]:
        """The parameters of `claim` that have no default. There are none if it returns a formula."""
        # A decorator may supply arguments itself, but a cache does not.
        signature = inspect.signature(self.claim, follow_wrapped=is_cached_function(self.claim))
        return tuple(
            item.name
            for item in signature.parameters.values()
            if item.default is item.empty and item.kind not in (item.VAR_POSITIONAL, item.VAR_KEYWORD)
        )


_OBSERVER: ContextVar[Callable[[Lemma], None] | None] = ContextVar("lemma_observer", default=None)


def observe_lemmas(on_lemma: Callable[[Lemma], None] | None) -> AbstractContextManager[None]:
    """Call `on_lemma` with every lemma that `lemma` creates within the block."""
    return set_variable(_OBSERVER, on_lemma)


def _format_values(values: Mapping[str, Any]) -> str:
    return ", ".join(f"{name} = {value}" for name, value in values.items()) or "the statement is false"


def lemma(
    format_counterexample: Callable[[Mapping[str, Any]], str] = _format_values,
    *,
    cites: str = "",
    expected: str = "proved",
    definitions: Definitions | None = None,
    why: str = "",
) -> Callable[[Callable[..., Any]], Lemma]:
    """Turn a function of integers into the claim that it is always true, described by its docstring.

    A parameter that has a default keeps that value. A function without other parameters returns a Z3 formula.

    Args:
        format_counterexample: Describes a mapping from variable names to values. By default they are listed.
        cites: The source of the claim.
        expected: ``proved``, ``tested`` if a test of many values is enough, or ``refuted`` if the point of
            the lemma is its counterexample.
        definitions: Functions of integers that the report shows, by name.
        why: The reason in prose, shown once the lemma is proved. It is not checked.

    Returns:
        A decorator. Pass its result to `check_lemma`, or the file to ``seatrial prove``.

    Raises:
        WrongUsage: If it is used without parentheses.

    Example:
        >>> @lemma()
        ... def doubles_are_even(n):
        ...     return 2 * n % 2 == 0
        >>> print(check_lemma(doubles_are_even))
        doubles-are-even is proved
    """
    if inspect.isfunction(format_counterexample) and not inspect.signature(format_counterexample).parameters:
        raise WrongUsage(f"@lemma needs parentheses; write @lemma() above {format_counterexample.__name__}")
    if not isinstance(definitions or {}, Mapping):
        raise WrongUsage('definitions must map names to functions; write {"majority": majority}')

    def decorate(claim: Callable[..., Any]) -> Lemma:
        name = claim.__name__.replace("_", "-")
        created = Lemma(
            name, description_of(claim), cites, claim, format_counterexample, expected, definitions or {}, why
        )
        if not str(claim.__module__).startswith("seatrial."):
            with observe_lemmas(None):
                created = evolve(created, origin=record_origin(created))
        if on_lemma := _OBSERVER.get():
            on_lemma(created)
        return created

    return decorate


def lemmas_in(*modules: ModuleType) -> tuple[Lemma, ...]:
    """Return the lemmas of some modules in definition order."""
    return instances_in(modules, Lemma)


@frozen
class Row:
    """A table row, with the lemma and searches that verify it.

    Each search is a scenario, its parameters, a reachability property, and whether that must be reachable.
    """

    cells: tuple[str, ...]
    lemma: Lemma
    searches: tuple[tuple[Scenario, Mapping[str, int | None], str, bool], ...] = ()


@frozen
class Table:
    """A named table of verified rows."""

    name: str
    description: str
    columns: tuple[str, ...]
    rows: tuple[Row, ...] = ()


SurveyRow = Mapping[str, str | int | Fraction]


@frozen
class Survey:
    """A table whose `rows` are computed from a probability. `plural` is the noun for its rows."""

    name: str
    plural: str
    description: str
    rows: Callable[[Fraction], Sequence[SurveyRow]] = field(eq=False)
    conclusions: Callable[[], Sequence[str]] = field(default=tuple, eq=False)


Formula = Any
"""A logical formula. Combine formulas with ``&``, ``|``, ``~``, ``^``; compare terms with ``==``, ``<=``."""


def implies(a: Formula, b: Formula) -> Formula:
    """Return the formula a → b."""
    return ~a | b


def same(a: Formula, b: Formula) -> Formula:
    """Return the formula a ↔ b."""
    return ~(a ^ b)


@frozen
class Conjunct:
    """A named formula over a state: an axiom, a conjunct of the invariant, or a conclusion."""

    name: str
    description: str
    cites: str
    holds: Callable[..., Formula] = field(eq=False)


def conjunct(*, cites: str = "") -> Callable[[Callable[..., Formula]], Conjunct]:
    """Turn a function of a state, or of the states before and after a step, into a `Conjunct`."""

    def decorate(holds: Callable[..., Formula]) -> Conjunct:
        return Conjunct(holds.__name__.replace("_", "-"), description_of(holds), cites, holds)

    return decorate


Updates = Mapping[str, Callable[..., Formula]]
"""The new definition of each relation that changes, by name."""


@frozen
class Transition:
    """The preconditions of a step, keyed by description, and its updates.

    `consequences` are helper lemmas: they are proved from the conditions and the invariant, and then assumed.
    """

    conditions: Mapping[str, Formula]
    updates: Updates
    consequences: Mapping[str, Formula] = field(factory=dict)


@frozen
class AbstractStep:
    """An action of the abstract model. `transition` takes a state and the `parameters`.

    `template` describes one such step, with the parameters as format fields.
    """

    name: str
    description: str
    template: str
    parameters: tuple[str, ...]
    transition: Callable[..., Transition] = field(eq=False)


def step(template: str) -> Callable[[Callable[..., Transition]], AbstractStep]:
    """Turn a function of a state and some parameters into an `AbstractStep`."""

    def decorate(transition: Callable[..., Transition]) -> AbstractStep:
        _, *parameters = inspect.signature(transition).parameters
        return AbstractStep(
            transition.__name__, description_of(transition), template, tuple(parameters), transition
        )

    return decorate


Facts = Mapping[str, frozenset[tuple[Any, ...]]]
"""The tuples for which each relation holds. Elements of an ordered sort are numbered from 0."""

Constraints = Mapping[str, Formula]
"""Formulas that constrain a state, keyed by description."""


@frozen
class Abstraction:
    """A refinement mapping from an executable model to the abstract model of a proof.

    Attributes:
        domains: Returns the elements of each sort in a system, in order: ``domains(system)["term"]``.
            Formulas refer to them as ``s.of("t", 1)``.
        domain_constraints: Returns the known facts about those elements.
        constraints: Returns the constraints that a local state or message puts on an abstract state.
        steps: Yields the name and parameters of each abstract step that a concrete step consists of. Omitted
            parameters may have any value.
        format_state: Describes an abstract state.
        is_realistic: A formula that selects plausible states, to make counterexamples easier to read.
    """

    domains: Callable[[System], Mapping[str, Sequence[Any]]]
    domain_constraints: Callable[[Any, Mapping[str, Sequence[Any]]], Constraints]
    constraints: Callable[[Any, Any], Constraints]
    steps: Callable[[Local, Event, Outcome], Iterator[tuple[str, Mapping[str, object]]]]
    format_state: Callable[[Facts], Sequence[str]]
    is_realistic: Callable[[Any], Formula]


@frozen
class Induction:
    """A proof by inductive invariant, valid for runs of any length and systems of any size.

    Attributes:
        fault_model: Text on the faults that the proof allows.
        limitations: Text on the features that it does not cover.
        conformance: Text on how tests check the executable model against it.
        sorts: The name of each sort, by letter. A variable's first letter gives its sort, so
            ``s.forall(lambda n, t: s.reached(n, t))`` ranges over servers n and terms t.
        ordered: The sorts with a total order. Their `constants` are the least elements.
        fixed: The relations that are the same in all states.
        relations: The state. Each relation is given by the sorts of its arguments, one letter each.
        conclusions: Formulas that follow from the invariant.
        preserved: Formulas that hold for every step.
        hints: For each proof obligation, the conjuncts that suffice to prove it.
        scenario: The scenario whose mutants are checked against the proof, through `abstraction`.
        lemmas: The lemmas that derive an axiom (by name) or a precondition (by label) from the model's own
            functions. They are part of the proof.
        arguments: The parts of the argument that no program checks, as sentences.
        refinements: Parameters of `scenario`. With each, every reaction must refine the `steps`.
        witnesses: The situations that some of the `refinements` must reach, so that they are not vacuous.
        extends: The name of a proof whose stored hints also apply to this one.
        build: Builds the systems of `refinements`, if the scenario does not start in the initial state.
    """

    name: str
    description: str
    fault_model: str
    limitations: str
    conformance: str
    sorts: Mapping[str, str]
    ordered: tuple[str, ...]
    constants: Mapping[str, str]
    fixed: Mapping[str, str]
    relations: Mapping[str, str]
    axioms: tuple[Conjunct, ...]
    initial: Callable[[Any], Updates] = field(eq=False)
    steps: tuple[AbstractStep, ...]
    invariant: tuple[Conjunct, ...]
    conclusions: tuple[Conjunct, ...]
    preserved: tuple[Conjunct, ...]
    hints: Mapping[str, tuple[str, ...]] = field(factory=dict, eq=False)
    abstraction: Abstraction | None = None
    scenario: str = field(default=Factory(lambda self: self.name, takes_self=True))
    lemmas: Mapping[str, tuple[Lemma, ...]] = field(factory=dict)
    arguments: tuple[str, ...] = ()
    refinements: tuple[Mapping[str, int], ...] = ()
    extends: str | None = None
    build: Callable[[Mapping[str, Any], type | None], System] | None = field(default=None, eq=False)
    witnesses: tuple[Property, ...] = ()
