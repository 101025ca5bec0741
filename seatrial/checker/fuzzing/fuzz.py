"""`Fuzz`, a pytest base class that fuzzes a scenario with Hypothesis.

A failing run is shrunk, printed, and saved as a trace for ``seatrial replay``.
`seatrial.checker.fuzzing.state_machine` generates the runs.
"""

import sys
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from difflib import get_close_matches
from math import inf
from os.path import isfile
from pathlib import Path
from typing import ClassVar, TypeVar, cast
from warnings import warn

from attrs import evolve
from hypothesis import HealthCheck, Phase, seed
from hypothesis import settings as Settings  # noqa: N812  # it is a class
from hypothesis.stateful import run_state_machine_as_test

from seatrial.checker.case import Case, make_case
from seatrial.checker.check import applicable_kinds, check_never, confirm_vacuity, find_unexercised
from seatrial.checker.clock import clock
from seatrial.checker.fuzzing.plan import check_has_liveness, check_weights, disabled_kinds
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.state_machine import NotRecovered, Run, Violated, make_state_machine
from seatrial.checker.fuzzing.time_budget import TIME_BUDGET
from seatrial.checker.fuzzing.unchecked import refuse_state_machine, refuse_unchecked
from seatrial.checker.render.text.recovery import render_unmet
from seatrial.checker.render.text.trace import render_trace
from seatrial.checker.trace.file import Trace, make_trace, serialize
from seatrial.checker.trace.library import TRACES
from seatrial.checker.trace.narrator import narrate
from seatrial.checker.trace.replay import Replay
from seatrial.checker.trace.trust import modules_of, trust_options
from seatrial.core.atomic import write_atomically
from seatrial.core.catalogue import property_name
from seatrial.core.cleanup import with_cleanup
from seatrial.core.encoding import Json
from seatrial.core.errors import CheckFailed, ModelError, ModelWarning, WrongUsage, unknown_name
from seatrial.core.local import LocalName
from seatrial.core.printable import printable
from seatrial.core.scenario import Scenario
from seatrial.core.text import listed

E = TypeVar("E", bound=BaseException)

SUPPRESSED_HEALTH_CHECKS = (HealthCheck.too_slow,)
"""A rule executes many model steps, which Hypothesis would report as slow."""

SKIPPED_PHASES = (Phase.shrink, Phase.explain)
"""Hypothesis phases replaced by `seatrial.checker.fuzzing.shrink`.

Hypothesis could only shrink the seeds of its rules, whereas a short trace needs single actions removed.
"""


class Fuzz:
    """Base class for a pytest test that fuzzes a scenario with Hypothesis.

    Subclass it under a name that pytest collects, and set the class attributes.

    Attributes:
        scenario: The scenario to fuzz, or its name. Required.
        parameters: Values that override the defaults of the scenario or mutant.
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

    Raises:
        CheckFailed: A run violates a property or does not recover, no run reaches a witness in `reaches`, or
            a required witness, property or action cannot occur.
        WrongUsage: A setting or the model is invalid, or the class has a property that the scenario lacks,
            such as a method with Hypothesis's ``@invariant``.

    Example:
        >>> class TestLeaseLock(Fuzz):
        ...     scenario = "lease-lock"
    """

    scenario: ClassVar[Scenario | str | None] = None
    parameters: ClassVar[Mapping[str, int | None]] = {}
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

    def __init_subclass__(cls, **kwargs: object) -> None:
        __tracebackhide__ = True
        super().__init_subclass__(**kwargs)
        refuse_state_machine(cls)

    def test_keeps_its_properties(self) -> None:
        """Check that no generated run violates a property."""
        __tracebackhide__ = True
        _check_members(self)
        _fuzz(type(self), TIME_BUDGET.get())

    # Makes Hypothesis's pytest plugin report statistics for this test.
    test_keeps_its_properties.is_hypothesis_test = True  # type: ignore[attr-defined]


SETTINGS = tuple(Fuzz.__annotations__)
"""The attribute names that a subclass can set."""

NEWER_SETTINGS = ("reaches", "weights", "recovery_steps")
"""Names that resemble these only get a warning, because subclasses written for 0.1 may use them."""


@with_cleanup
def _check_members(test: Fuzz) -> None:
    __tracebackhide__ = True
    fuzz = type(test)
    if (scenario := fuzz.scenario) is not None:
        refuse_unchecked(test, SETTINGS, lambda: make_case(scenario, fuzz.parameters, fuzz.mutant))


@with_cleanup
def _fuzz(fuzz: type[Fuzz], seconds: float | None) -> None:
    """Validate a test class and run it. Usage errors are re-raised without Hypothesis's notes."""
    __tracebackhide__ = True
    for name in vars(fuzz):
        if name in {"max_examples", "stateful_step_count", "derandomize"}:
            message = f"{fuzz.__name__}.{name} has no effect; write settings = hypothesis.settings({name}=…)"
            warn(message, ModelWarning, stacklevel=1)
        suggestions = get_close_matches(name, SETTINGS, n=1, cutoff=0.75)
        if name in SETTINGS or not suggestions:
            continue
        message = f"{fuzz.__name__} has no setting {name!r} (did you mean {suggestions[0]}?)"
        if suggestions[0] not in NEWER_SETTINGS:
            raise WrongUsage(message)
        if not callable(getattr(fuzz, name)):
            warn(message, ModelWarning, stacklevel=1)
    if fuzz.scenario is None:
        raise WrongUsage(f"{fuzz.__qualname__} has nothing to fuzz; set scenario = my_scenario in the class")
    try:
        _run(fuzz, make_case(fuzz.scenario, fuzz.parameters, fuzz.mutant), seconds)
    except (WrongUsage, BaseExceptionGroup) as failure:
        # Hypothesis reports an impure rule as a flaky test, which is an exception group.
        usage_error = next(_find_exceptions(WrongUsage, failure), None)
        if usage_error is None:
            raise
        raise WrongUsage(str(usage_error)) from None


class _OutOfTime(BaseException):
    """Ends a test at its time budget. Hypothesis would take an `Exception` for a failure."""


def _run(fuzz: type[Fuzz], case: Case, seconds: float | None) -> None:
    """Run the state machine, and attach a shrunk trace to each violation that it raises."""
    __tracebackhide__ = True
    _validate(fuzz, case)
    expected = {*map(property_name, fuzz.reaches)}
    optional = {*fuzz.never, *disabled_kinds(fuzz.weights), *expected}  # `expected` has its own check
    runs: list[Run] = []
    deadline = inf if seconds is None else clock.now() + seconds

    def on_run_end(run: Run) -> None:
        nonlocal deadline
        runs.append(evolve(run, actions=()))
        if isinstance(sys.exception(), Exception | ModelError):  # Hypothesis still has to replay this failure
            deadline = inf
        if clock.now() >= deadline:
            raise _OutOfTime

    machine = make_state_machine(
        case.system,
        case.checked,
        name=f"{fuzz.__module__}.{fuzz.__qualname__}",
        rests=fuzz.rests,
        bursts=fuzz.bursts,
        on_run_end=on_run_end,
        weights=fuzz.weights,
        liveness=case.liveness,
        recovery_steps=fuzz.recovery_steps,
    )
    if (class_seed := getattr(fuzz, "_hypothesis_internal_use_seed", None)) is not None:  # set by `@seed`
        machine = seed(class_seed)(machine)
    current = fuzz.settings or Settings()
    settings = Settings(
        current,
        max_examples=current.max_examples if seconds is None else sys.maxsize,
        derandomize=current.derandomize and seconds is None,  # or each night would repeat the last
        deadline=None,
        suppress_health_check={*current.suppress_health_check, *SUPPRESSED_HEALTH_CHECKS},
        phases=[phase for phase in current.phases if phase not in SKIPPED_PHASES],
    )
    try:
        with case.checking_determinism():
            with suppress(_OutOfTime):
                run_state_machine_as_test(machine, settings=settings)
            _assert_not_vacuous(case, runs, machine.table.inspector.evaluated, optional)
    except (Violated, NotRecovered, BaseExceptionGroup) as failure:
        for violated in _find_exceptions(Violated, failure):
            _attach_trace(case, violated, Path(fuzz.traces))
        for unrecovered in _find_exceptions(NotRecovered, failure):
            unrecovered.__notes__ = [printable(render_unmet(unrecovered.unmet))]
        raise failure.with_traceback(None) from None
    finally:
        fuzz.fuzzed = _statistics(case, runs, optional, checks_liveness=fuzz.recovery_steps > 0)
    if missed := sorted(expected - _reached(runs)):
        raise CheckFailed(f"no run reached {listed(missed)}; fuzz for longer, or raise the scenario's bounds")


def _validate(fuzz: type[Fuzz], case: Case) -> None:
    """Raise WrongUsage if a setting does not fit the scenario."""
    check_never(case, fuzz.never)
    check_weights(case.system, fuzz.weights, case.name)
    if not isinstance(cast("object", fuzz.settings), Settings | None):
        raise WrongUsage(f"invalid settings: {fuzz.settings!r}; write settings = hypothesis.settings(…)")
    if isfile(fuzz.traces):  # noqa: PTH113  # Path.is_file raises an error in an unreadable directory
        raise WrongUsage(f"traces must be a directory, but {fuzz.traces} is a file; choose another path")
    if isinstance(fuzz.reaches, str):
        raise WrongUsage(f"reaches must be a collection of names; write reaches = [{fuzz.reaches!r}]")
    witnesses = [prop.name for prop in case.checked if prop.is_witness]
    for name in map(property_name, fuzz.reaches):
        if name not in witnesses:
            raise unknown_name("witness", name, witnesses, owner=case.name)
    if type(fuzz.recovery_steps) is not int or fuzz.recovery_steps < 0:
        raise WrongUsage(
            f"invalid recovery_steps: {fuzz.recovery_steps!r}; use a number of steps, such as 500"
        )
    if fuzz.recovery_steps:
        check_has_liveness(case, "recovery_steps")


def _assert_not_vacuous(
    case: Case, runs: Sequence[Run], evaluated: Collection[str], never: Collection[str]
) -> None:
    """Fail if a required event cannot occur, or if searching for it finds a violation."""
    __tracebackhide__ = True
    unexercised = find_unexercised(
        case, never, reached=_reached(runs), evaluated=evaluated, taken=_taken(runs)
    )
    missing, violation = confirm_vacuity(case, unexercised, never)
    if violation is not None:
        raise Violated(violation)
    if missing:
        raise CheckFailed(
            f"vacuous: no run violated a property, but this never occurred: {listed(missing)}; "
            f"if that is intended, set never = {missing[:1]}"
        )


def _statistics(
    case: Case, runs: Sequence[Run], never: Collection[str], *, checks_liveness: bool
) -> Mapping[str, Json]:
    """Return run counts and coverage as JSON values, for the pytest plugin."""
    witnesses = {prop.name for prop in case.checked if prop.is_witness}
    reached, taken = _reached(runs), _taken(runs)
    expected = set(applicable_kinds(case)) - {*never, *case.scenario.not_required(case.parameters)}
    return {
        "scenario": case.name if case.mutant is None else f"{case.name} with the mutant {case.mutant}",
        "runs": len(runs),
        "steps": taken.total(),
        "reached": sorted(reached),
        "not reached": sorted(witnesses - reached),
        "taken": sorted(taken),
        "never taken": sorted(expected - taken.keys()),
        "not checked": [] if checks_liveness else [prop.name for prop in case.liveness],
        "recoveries": sum(len(run.recoveries) for run in runs),
        "inconclusive": sum(run.recoveries.count(False) for run in runs),
    }


def _reached(runs: Sequence[Run]) -> frozenset[str]:
    return frozenset[str]().union(*(run.witnesses for run in runs))


def _taken(runs: Sequence[Run]) -> Counter[str]:
    return sum((run.taken for run in runs), Counter[str]())


def _attach_trace(case: Case, violated: Violated, directory: Path) -> None:
    """Shrink a violation, save its trace, and attach the trace and replay command to the exception."""
    if violated.violation.loop is None:  # a lasso is already shrunk
        prop = next(prop for prop in case.checked if prop.name == violated.violation.property)
        violated.violation = shrink(case.system, prop, violated.violation, case.checked)
    trace = make_trace(case.name, case.parameters, case.mutant, case.system, violated.violation)
    violated.trace = trace
    hint = _save(case, trace, directory)
    replayed = Replay(
        trace, case.scenario, case.system, violated.violation.actions, trace.finding, len(trace.actions)
    )
    rendered = render_trace(trace, case.scenario, narrate(replayed))
    # Replace Hypothesis's notes, which describe the run before shrinking.
    violated.__notes__ = [printable(f"\n{rendered}\n\n{hint}")]


def _save(case: Case, trace: Trace, directory: Path) -> str:
    """Save a trace. Return a line that says how to replay it, or why it could not be saved."""
    path = directory / f"{trace.id}.json"
    try:
        directory.mkdir(parents=True, exist_ok=True)
        write_atomically(path, serialize(trace).encode())
    except OSError as error:
        remedy = "set traces to a writable directory"
        return f"The trace could not be saved in {directory}: {error.strerror}; {remedy}."
    if isinstance(case.name, LocalName) or isinstance(case.mutant, LocalName):
        return (
            f"The trace is in {path}. For a file that replays, define the model at the top level of a module."
        )
    modules = modules_of(case.name, case.mutant)
    where = f" (where Python can import {' and '.join(modules)})" if modules else ""
    return f"To replay it{where}: seatrial replay {path}{trust_options(case.name, case.mutant)}"


def _find_exceptions(kind: type[E], failure: BaseException) -> Iterator[E]:
    """Yield the exceptions of a given type, looking inside exception groups."""
    if isinstance(failure, kind):
        yield failure
    elif isinstance(failure, BaseExceptionGroup):
        for nested in failure.exceptions:
            yield from _find_exceptions(kind, nested)
