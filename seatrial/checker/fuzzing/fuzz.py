"""`Fuzz`, a pytest base class that fuzzes a scenario with Hypothesis.

A failing run is shrunk, printed, and saved as a trace for ``seatrial replay``.
`seatrial.checker.fuzzing.state_machine` generates the runs.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from difflib import get_close_matches
from pathlib import Path
from typing import ClassVar, TypeVar

from hypothesis import HealthCheck, Phase
from hypothesis import settings as Settings  # noqa: N812  # it is a class
from hypothesis.stateful import run_state_machine_as_test

from seatrial.checker.case import Case, make_case
from seatrial.checker.check import applicable_kinds, check_never, confirm_vacuity, find_unexercised
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.state_machine import Run, Violated, make_state_machine
from seatrial.checker.render.text.trace import render_trace
from seatrial.checker.trace.file import make_trace, serialize
from seatrial.checker.trace.library import TRACES
from seatrial.checker.trace.narrator import narrate
from seatrial.checker.trace.replay import Replay
from seatrial.checker.trace.trust import modules_of, trust_options
from seatrial.core.cleanup import with_cleanup
from seatrial.core.encoding import Json
from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.core.local import LocalName
from seatrial.core.scenario import Scenario
from seatrial.core.text import listed

E = TypeVar("E", bound=BaseException)

SUPPRESSED_HEALTH_CHECKS = (HealthCheck.too_slow,)
"""Drawing each message executes a model step, which Hypothesis would report as slow data generation."""

SKIPPED_PHASES = (Phase.shrink, Phase.explain)
"""Hypothesis phases replaced by `seatrial.checker.fuzzing.shrink`.

Hypothesis shrinks its sequence of choices, but removing one choice changes which messages the later ones
select. Removing actions directly is much faster and gives runs that are at least as short.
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
        rests: Per action kind, the longest cooldown after it is used, in Hypothesis steps.
        bursts: Per action kind, the maximum number of actions in one Hypothesis step.
        settings: Hypothesis settings. Defaults to the active profile.
        fuzzed: Coverage statistics, set by the test and shown in pytest's summary.

    Raises:
        CheckFailed: A run violates a property, or a required witness, property or action cannot occur.
        WrongUsage: A setting or the model is invalid.

    Example:
        >>> class TestLeaseLock(Fuzz):
        ...     scenario = "lease-lock"
    """

    scenario: ClassVar[Scenario | str | None] = None
    parameters: ClassVar[Mapping[str, int | None]] = {}
    mutant: ClassVar[type | str | None] = None
    traces: ClassVar[Path | str] = TRACES
    never: ClassVar[Collection[str]] = ()
    rests: ClassVar[Mapping[str, int]] = {}
    bursts: ClassVar[Mapping[str, int]] = {}
    settings: ClassVar[Settings | None] = None
    fuzzed: ClassVar[Mapping[str, Json] | None] = None

    def test_keeps_its_properties(self) -> None:
        """Check that no generated run violates a property."""
        __tracebackhide__ = True
        _fuzz(type(self))

    # Makes Hypothesis's pytest plugin report statistics for this test.
    test_keeps_its_properties.is_hypothesis_test = True  # type: ignore[attr-defined]


SETTINGS = tuple(Fuzz.__annotations__)
"""The attribute names that a subclass can set."""


@with_cleanup
def _fuzz(fuzz: type[Fuzz]) -> None:
    """Validate a test class and run it. Usage errors are re-raised without Hypothesis's notes."""
    __tracebackhide__ = True
    for name in vars(fuzz):
        suggestions = get_close_matches(name, SETTINGS, n=1, cutoff=0.75)
        if name not in SETTINGS and suggestions:
            raise WrongUsage(f"{fuzz.__name__} has no setting {name!r} (did you mean {suggestions[0]}?)")
    if fuzz.scenario is None:
        raise WrongUsage(f"{fuzz.__qualname__} has nothing to fuzz; set scenario = my_scenario in the class")
    try:
        _run(fuzz, make_case(fuzz.scenario, fuzz.parameters, fuzz.mutant))
    except (WrongUsage, BaseExceptionGroup) as failure:
        # Hypothesis reports an impure rule as a flaky test, which is an exception group.
        usage_error = next(_find_exceptions(WrongUsage, failure), None)
        if usage_error is None:
            raise
        raise WrongUsage(str(usage_error)) from None


def _run(fuzz: type[Fuzz], case: Case) -> None:
    """Run the state machine, and attach a shrunk trace to each violation that it raises."""
    __tracebackhide__ = True
    check_never(case, fuzz.never)
    runs: list[Run] = []
    machine = make_state_machine(
        case.system,
        case.checked,
        name=f"{fuzz.__module__}.{fuzz.__qualname__}",
        rests=fuzz.rests,
        bursts=fuzz.bursts,
        on_run_end=runs.append,
    )
    current = fuzz.settings or Settings()
    settings = Settings(
        current,
        deadline=None,
        suppress_health_check={*current.suppress_health_check, *SUPPRESSED_HEALTH_CHECKS},
        phases=[phase for phase in current.phases if phase not in SKIPPED_PHASES],
    )
    try:
        with case.checking_determinism():
            run_state_machine_as_test(machine, settings=settings)
            _assert_not_vacuous(case, runs, machine.inspector.evaluated, fuzz.never)
    except (Violated, BaseExceptionGroup) as failure:
        for violated in _find_exceptions(Violated, failure):
            _attach_trace(case, violated, Path(fuzz.traces))
        raise failure.with_traceback(None) from None
    finally:
        fuzz.fuzzed = _statistics(case, runs, fuzz.never)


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


def _statistics(case: Case, runs: Sequence[Run], never: Collection[str]) -> Mapping[str, Json]:
    """Return run counts and coverage as JSON values, for the pytest plugin."""
    witnesses = {prop.name for prop in case.checked if prop.is_witness}
    reached, taken = _reached(runs), set(_taken(runs))
    expected = set(applicable_kinds(case)) - {*never, *case.scenario.not_required(case.parameters)}
    return {
        "scenario": case.name if case.mutant is None else f"{case.name} with the mutant {case.mutant}",
        "runs": len(runs),
        "steps": sum(len(run.actions) for run in runs),
        "reached": sorted(reached),
        "not reached": sorted(witnesses - reached),
        "taken": sorted(taken),
        "never taken": sorted(expected - taken),
    }


def _reached(runs: Sequence[Run]) -> frozenset[str]:
    return frozenset[str]().union(*(run.witnesses for run in runs))


def _taken(runs: Sequence[Run]) -> Counter[str]:
    return Counter(action.kind for run in runs for action in run.actions)


def _attach_trace(case: Case, violated: Violated, directory: Path) -> None:
    """Shrink a violation, save its trace, and attach the trace and replay command to the exception."""
    prop = next(prop for prop in case.checked if prop.name == violated.violation.property)
    violated.violation = shrink(case.system, prop, violated.violation)
    trace = make_trace(case.name, case.parameters, case.mutant, case.system, violated.violation)
    directory.mkdir(parents=True, exist_ok=True)
    path = directory / f"{trace.id}.json"
    path.write_text(serialize(trace), encoding="utf-8")
    modules = modules_of(case.name, case.mutant)
    where = f" (where Python can import {' and '.join(modules)})" if modules else ""
    replayed = Replay(
        trace, case.scenario, case.system, violated.violation.actions, trace.finding, len(trace.actions)
    )
    rendered = render_trace(trace, case.scenario, narrate(replayed))
    command = f"seatrial replay {path}{trust_options(case.name, case.mutant)}"
    hint = f"To replay it{where}: {command}"
    if isinstance(case.name, LocalName) or isinstance(case.mutant, LocalName):
        hint = (
            f"The trace is in {path}. For a file that replays, define the model at the top level of a module."
        )
    violated.trace = trace
    # Replace Hypothesis's notes, which describe the run before shrinking.
    violated.__notes__ = [f"\n{rendered}\n\n{hint}"]


def _find_exceptions(kind: type[E], failure: BaseException) -> Iterator[E]:
    """Yield the exceptions of a given type, looking inside exception groups."""
    if isinstance(failure, kind):
        yield failure
    elif isinstance(failure, BaseExceptionGroup):
        for nested in failure.exceptions:
            yield from _find_exceptions(kind, nested)
