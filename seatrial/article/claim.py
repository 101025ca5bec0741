"""Data types for the article's claims and the evidence that tests them.

A claim does not store a verdict. It lists evidence (searches, lemmas, calculations and timed simulations),
from which `seatrial.article.evaluation` computes one. Texts are in English and are translated for display.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from attrs import evolve, field, frozen
from attrs.validators import min_len

from seatrial.article.studies.study import Columns, Row, Study
from seatrial.article.subject import Subject
from seatrial.checker.trace.file import Trace
from seatrial.core.lemma import Lemma
from seatrial.core.scenario import AnyProperty, Scenario

ParameterValues = Mapping[str, int | str | None]


@frozen
class Search:
    """An exhaustive search for a violation of a property, or for a witness (a state of interest).

    With `should_hold`, the search supports the claim if it finds nothing; otherwise, if it finds a trace.
    `protocol` is a mutant or variant to use instead of the correct protocol.
    """

    scenario: Scenario
    prop: AnyProperty
    parameters: ParameterValues
    should_hold: bool
    protocol: type | None = None


@frozen
class ValueTable:
    """A calculated table that a report shows. ``rows(mutant)`` computes it, for a mutant class or None."""

    title: str
    columns: Columns = field(eq=False)
    rows: Callable[[type | None], Sequence[Row]] = field(eq=False)


@frozen
class Count:
    """A statement checked by enumeration or exact arithmetic.

    `refute` returns a message that describes a counterexample, or None. Its argument is the selected mutant
    if that subclasses one of `protocols`, and None otherwise. `bounds` describes the scope and assumptions.
    `traces` takes the same argument, and returns the scripted runs that the statement's tables cite.
    """

    name: str
    description: str
    bounds: str
    refute: Callable[[type | None], str | None] = field(eq=False)
    table: ValueTable | None = field(default=None, eq=False)
    protocols: tuple[type, ...] = ()
    traces: Callable[[type | None], Sequence[Trace]] = field(default=lambda _: (), eq=False)


@frozen
class Trials:
    """A statement checked by a timed simulation with seed 0.

    Both callbacks receive the study's summary rows: `holds` decides whether they support the statement, and
    `describe` formats the measurements.
    """

    description: str
    study: Study
    settings: Mapping[str, Any]
    trial_count: int
    holds: Callable[[Sequence[Row]], bool] = field(eq=False)
    describe: Callable[[Sequence[Row]], str] = field(eq=False)


Evidence = Search | Lemma | Count | Trials


@frozen
class Claim:
    """A statement from the article, with the evidence that tests it.

    Attributes:
        id: The name used on the command line.
        statement: A paraphrase of the article.
        reason: A short explanation of the verdict for the unmutated protocol.
        as_said: Evidence for the statement as written. If it all holds, the claim is true.
        under_condition: Evidence for the statement with an extra assumption. If this holds and `as_said` does
            not, the claim is conditionally true.
        as_corrected: Evidence for the correction and related facts. If any of it fails, or any search is
            incomplete, the claim is unsettled.
        correction: A more precise statement, if one is needed.
        about: The events that the statement is about. Unless `as_said` or `under_condition` contains each,
            the claim is unsettled.
        also_about: The further events that the reason and the correction are about. Any evidence counts.
        quoted: Related facts that no evidence tests. Reports label them as quoted.
    """

    id: str
    statement: str
    reason: str
    as_said: tuple[Evidence, ...] = field(validator=min_len(1))
    under_condition: tuple[Evidence, ...] = ()
    as_corrected: tuple[Evidence, ...] = ()
    correction: str | None = None
    about: tuple[Subject, ...] = ()
    also_about: tuple[Subject, ...] = ()
    quoted: str | None = None

    @property
    def evidence(self) -> tuple[Evidence, ...]:
        """The evidence of all three groups."""
        return (*self.as_said, *self.under_condition, *self.as_corrected)


NONE: ParameterValues = {}


def always(
    scenario: Scenario,
    prop: AnyProperty,
    parameters: ParameterValues = NONE,
    *,
    protocol: type | None = None,
    **overrides: int | str | None,
) -> Search:
    """Return evidence that expects a property to hold, or a witness to be unreachable."""
    values = {name.replace("_", "-"): value for name, value in (*parameters.items(), *overrides.items())}
    return Search(scenario, prop, values, should_hold=True, protocol=protocol)


never = always
"""Alias of `always` that reads better with a witness."""


def some_run(
    scenario: Scenario, prop: AnyProperty, parameters: ParameterValues = NONE, **options: Any
) -> Search:
    """Like `always`, but expect a trace that reaches a witness or violates a property."""
    return evolve(always(scenario, prop, parameters, **options), should_hold=False)
