"""`Fuzz`, a pytest base class that fuzzes a scenario with Hypothesis.

`seatrial.checker.fuzzing.state_machine` generates the runs, and `seatrial.testing.counterexample`
reports one that fails.
"""

import sys
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from math import inf
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, TypeVar

from hypothesis import seed
from hypothesis import settings as Settings  # noqa: N812  # it is a class
from hypothesis.errors import Unsatisfiable
from hypothesis.stateful import run_state_machine_as_test
from hypothesis.strategies import SearchStrategy

from seatrial.checker.added import AddedProperty
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.state_machine import (
    DrawingMachine,
    Machine,
    NotRecovered,
    Run,
)
from seatrial.checker.trace.library import TRACES
from seatrial.core.encoding import Json
from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.scenario import Scenario
from seatrial.support.cleanup import with_cleanup
from seatrial.support.clock import clock
from seatrial.testing.counterexample import explain
from seatrial.testing.coverage import Coverage
from seatrial.testing.examples import OutOfTime, example_settings, hypothesis_test
from seatrial.testing.members import listed_properties, own_properties, starting_run
from seatrial.testing.models import Model, Models, NoValidSize
from seatrial.testing.sizes import Sizes
from seatrial.testing.time_budget import TIME_BUDGET, FuzzTest
from seatrial.testing.unchecked import refuse_state_machine, refuse_unchecked
from seatrial.testing.validation import check_spelling, check_types

E = TypeVar("E", bound=BaseException)


class Fuzz(FuzzTest):
    """Base class for a pytest test that fuzzes a scenario with Hypothesis.

    Subclass it under a name that pytest collects, and set the class attributes. Methods with Hypothesis's
    ``@invariant()`` are checked after every step, and read the state from ``self.cluster``.

    Attributes:
        scenario: The scenario to fuzz, or its name. Required.
        parameters: Values that override the defaults of the scenario or mutant. A value may be a Hypothesis
            strategy, from which each example draws.
        properties: A list of functions to check besides the scenario's properties, as for `check`.
        start_from: A `Cluster`, a trace, its file or id, or a function that returns one of these. Every run
            continues it. Its parameters and mutant are the defaults.
        mutant: A mutant class or name, to fuzz instead of the correct protocol.
        traces: The directory in which counterexamples are saved.
        never: Names of witnesses, properties and action kinds that need not occur.
        reaches: Names of witnesses that some run must reach.
        weights: Per action kind, a factor for how likely it is. With 0, no run takes it.
        recovery_steps: If set, every rule ends by repairing all faults and taking up to this many fair steps.
            A liveness property that is still unmet fails the test.
        rests: Per action kind, a number that makes it less likely. Superseded by `weights`.
        bursts: Per action kind, a number that makes it more likely. Superseded by `weights`.
        settings: Hypothesis settings. Defaults to the active profile.
        fuzzed: Coverage statistics, set by the test and shown in pytest's summary.
        cluster: In an invariant, the view of the state. For your editor, annotate it with the scenario's
            view, as in ``cluster: RaftView``.

    Raises:
        CheckFailed: A run violates a property or does not recover, no run reaches a witness in `reaches`, or
            a required witness, property or action cannot occur.
        WrongUsage: A setting or the model is invalid, or the class has a member that looks like a check but
            would be ignored, such as a method with Hypothesis's ``@rule``.

    Example:
        >>> class TestLeaseLock(Fuzz):
        ...     scenario = "lease-lock"
    """

    scenario: ClassVar[Scenario | str | None] = None
    parameters: ClassVar[Mapping[str, Any] | SearchStrategy[Mapping[str, Any]]] = {}
    mutant: ClassVar[type | str | None] = None
    traces: ClassVar[Path | str] = TRACES
    never: ClassVar[Collection[str]] = ()
    reaches: ClassVar[Collection[str]] = ()
    weights: ClassVar[Mapping[str, float]] = {}
    recovery_steps: ClassVar[int] = 0
    rests: ClassVar[Mapping[str, int]] = {}
    bursts: ClassVar[Mapping[str, int]] = {}
    settings: ClassVar[Settings | None] = None
    fuzzed: ClassVar[Mapping[str, Json] | None] = None

    # These have no default, which would hide the value in a mixin that is listed after `Fuzz`.
    properties: ClassVar[Collection[AddedProperty]]
    start_from: ClassVar[Any]

    if TYPE_CHECKING:  # not a setting; a subclass may narrow the type, or use the name for something else
        cluster: Any

    def __init_subclass__(cls, **kwargs: object) -> None:
        __tracebackhide__ = True
        super().__init_subclass__(**kwargs)
        refuse_state_machine(cls)

    @hypothesis_test
    def test_keeps_its_properties(self) -> None:
        """Check that no generated run violates a property."""
        __tracebackhide__ = True
        _fuzz(self, TIME_BUDGET.get())


SETTINGS = tuple(Fuzz.__annotations__)
"""The attribute names that a subclass can set."""


@with_cleanup
def _fuzz(test: Fuzz, seconds: float | None) -> None:
    """Validate a test and run it. Usage errors are re-raised without Hypothesis's notes."""
    __tracebackhide__ = True
    fuzz = type(test)
    check_spelling(test, SETTINGS)
    if fuzz.scenario is None:
        raise WrongUsage(f"{fuzz.__qualname__} has nothing to fuzz; set scenario = my_scenario in the class")
    start = starting_run(test)
    try:
        sizes = Sizes(fuzz.scenario, fuzz.parameters, fuzz.mutant, own_properties(test), start)
        listed = listed_properties(test)
        read = [name for name in SETTINGS if name != "properties" or listed]
        refuse_unchecked(
            test, read, listed, lambda: sizes.scenario if sizes.strategy else sizes.case().scenario
        )
        check_types(fuzz)
        _run(fuzz, Models(fuzz, sizes), seconds)
    except (WrongUsage, BaseExceptionGroup) as failure:
        # Hypothesis reports an impure rule as a flaky test, which is an exception group.
        usage_error = next(_find_exceptions(WrongUsage, failure), None)
        if usage_error is None:
            raise
        raise WrongUsage(str(usage_error)) from None


def _run(fuzz: type[Fuzz], models: Models, seconds: float | None) -> None:
    """Run the state machine, and attach a shrunk trace to each violation that it raises."""
    __tracebackhide__ = True
    if models.sizes.strategy is None:
        models.select(())
    coverage, failed = Coverage(models), dict[BaseException, Model]()
    deadline = inf if seconds is None else clock.now() + seconds

    def on_run_end(run: Run) -> None:
        nonlocal deadline
        assert models.current is not None
        coverage.add(models.current, run)
        if isinstance(error := sys.exception(), Exception | ModelError):
            failed[error], deadline = models.current, inf  # Hypothesis still has to replay this failure
        if clock.now() >= deadline:
            raise OutOfTime

    try:
        try:
            with suppress(OutOfTime, NoValidSize):
                run_state_machine_as_test(
                    _machine(fuzz, models, on_run_end), settings=example_settings(fuzz.settings, seconds)
                )
            models.check_fitted()
            coverage.assert_not_vacuous()
        except Exception as error:
            if isinstance(error, Unsatisfiable):
                models.check_fitted()
            if not isinstance(error, WrongUsage):
                models.check_determinism()  # an impure rule may have caused the failure
            raise
        models.check_determinism()
    except (Violated, NotRecovered, BaseExceptionGroup) as failure:
        failures: list[Violated | NotRecovered] = [*_find_exceptions(Violated, failure)]
        failures += _find_exceptions(NotRecovered, failure)
        for found in failures:
            assert models.current is not None
            explain(found, models, failed.get(found, models.current), [*coverage.sizes])
        raise failure.with_traceback(None) from failure.__cause__
    finally:
        fuzz.fuzzed = coverage.statistics()
    coverage.assert_reached()


def _machine(fuzz: type[Fuzz], models: Models, on_run_end: Callable[[Run], None]) -> type[Machine]:
    """Return the state machine. Hypothesis stores failing examples under its name."""
    members = {
        "sizes": models.sizes.strategy,
        "select": staticmethod(models.draw),
        "on_run_end": staticmethod(on_run_end),
    }
    base = Machine if models.sizes.strategy is None else DrawingMachine
    machine = type(f"{fuzz.__module__}.{fuzz.__qualname__}", (base,), members)
    class_seed = getattr(fuzz, "_hypothesis_internal_use_seed", None)  # set by `@seed`
    return machine if class_seed is None else seed(class_seed)(machine)


def _find_exceptions(kind: type[E], failure: BaseException) -> Iterator[E]:
    """Yield the exceptions of a given type, looking inside exception groups."""
    if isinstance(failure, kind):
        yield failure
    elif isinstance(failure, BaseExceptionGroup):
        for nested in failure.exceptions:
            yield from _find_exceptions(kind, nested)
