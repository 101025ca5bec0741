"""Fuzzing in three lines of a test file: any scenario, under pytest and Hypothesis::

    from seatrial import Fuzz

    class TestMine(Fuzz):
        scenario = my_scenario

A failure is shrunk to a short run (`seatrial.checker.search.shrink`), which is shown as the trace that it
is, and written to a file that ``seatrial replay`` takes. What a run does is in
`seatrial.checker.search.state_machine`.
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
from seatrial.checker.check import check_never, idle_in, kinds_of, look_for
from seatrial.checker.render.text.trace import render_trace
from seatrial.checker.search.shrink import shrink
from seatrial.checker.search.state_machine import Run, Violated, machine_of
from seatrial.checker.trace.file import make_trace, written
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

TRACES = "seatrial-traces"
"""The folder for traces, in the current one."""

TOO_STRICT = (HealthCheck.too_slow,)
"""Health checks that do not apply: to draw the next message of a burst takes a step of the model."""

NOT_NEEDED = (Phase.shrink, Phase.explain)
"""Phases of Hypothesis that are left out: `seatrial.checker.search.shrink` shrinks the run instead.

Hypothesis shrinks its choices, and the same choices mean other messages as soon as an earlier one is
gone: it takes half a minute, and what it ends with is no shorter than what leaving actions out comes to
in a tenth of a second.
"""


class Fuzz:
    """A test class that fuzzes a scenario: subclass it under a name that pytest collects.

    `scenario` is a scenario or its name. `mutant` is the name of a mutant, or its class. `parameters`
    are those that do not have their defaults, or what the mutant's hunt uses. `traces` is the folder to
    which a failure's trace goes. `never` names witnesses, properties and kinds of action that need not
    occur. `rests` and `bursts` are as in `machine_of`. `settings` are those of the Hypothesis profile unless
    given. `fuzzed` is what was done: pytest's closing summary has it.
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
        """No run comes to a state, or takes a step, that violates a property."""
        __tracebackhide__ = True
        _fuzz(type(self))

    # Hypothesis's plugin for pytest then shows the statistics, as it does for a machine's TestCase.
    test_keeps_its_properties.is_hypothesis_test = True  # type: ignore[attr-defined]  # a function takes any


SETTINGS = tuple(Fuzz.__annotations__)
"""What a test class can set."""


@with_cleanup
def _fuzz(fuzz: type[Fuzz]) -> None:
    """Run the machine of a test class; raises Violated, shrunk and with its trace as a note.

    Raises WrongUsage for what `make_case` refuses, and for a rule that is no function of its arguments: the
    sentence alone, with no word on how Hypothesis came to it.
    """
    __tracebackhide__ = True
    for name in vars(fuzz):
        meant = get_close_matches(name, SETTINGS, n=1, cutoff=0.75)
        if name not in SETTINGS and meant:
            raise WrongUsage(f"{fuzz.__name__} has no setting {name!r} (did you mean {meant[0]}?)")
    if fuzz.scenario is None:
        raise WrongUsage(f"{fuzz.__qualname__} has nothing to fuzz (expected scenario = my_scenario)")
    try:
        _run(fuzz, make_case(fuzz.scenario, fuzz.parameters, fuzz.mutant))
    except (WrongUsage, BaseExceptionGroup) as failure:
        # To Hypothesis a rule that changes its answer is a flaky test, which is a group of failures.
        refused = next(_of_kind(WrongUsage, failure), None)
        if refused is None:
            raise
        raise WrongUsage(str(refused)) from None


def _run(fuzz: type[Fuzz], case: Case) -> None:
    """Run the machine of a test class, and tell what it violates; raises whatever Hypothesis raises.

    Raises AssertionError if something that should occur cannot: a test that passes has tested something.
    """
    __tracebackhide__ = True
    check_never(case, fuzz.never)
    runs: list[Run] = []
    machine = machine_of(
        case.system,
        case.checked,
        name=f"{fuzz.__module__}.{fuzz.__qualname__}",
        rests=fuzz.rests,
        bursts=fuzz.bursts,
        ended=runs.append,
    )
    current = fuzz.settings or Settings()
    settings = Settings(
        current,
        deadline=None,
        suppress_health_check={*current.suppress_health_check, *TOO_STRICT},
        phases=[phase for phase in current.phases if phase not in NOT_NEEDED],
    )
    try:
        with case.confirming():
            run_state_machine_as_test(machine, settings=settings)
            _assert_not_vacuous(case, runs, machine.inspector.asked, fuzz.never)
    except (Violated, BaseExceptionGroup) as failure:
        for violated in _of_kind(Violated, failure):
            _tell(case, violated, Path(fuzz.traces))
        raise failure.with_traceback(None) from None
    finally:
        fuzz.fuzzed = _summed_up(case, runs, fuzz.never)


def _assert_not_vacuous(
    case: Case, runs: Sequence[Run], asked: Collection[str], never: Collection[str]
) -> None:
    """Raise AssertionError if what should occur never can, and Violated if the search for it finds that."""
    __tracebackhide__ = True
    idle = idle_in(case, never, reached=_reached(runs), asked=asked, taken=_taken(runs))
    missing, violation = look_for(case, idle, never)
    if violation is not None:
        raise Violated(violation)
    if missing:
        raise CheckFailed(
            f"vacuous: no run violated a property, but this never occurred: {listed(missing)} (what is "
            f"expected not to occur can be named: never = {missing[:1]})"
        )


def _summed_up(case: Case, runs: Sequence[Run], never: Collection[str]) -> Mapping[str, Json]:
    """Return how much was fuzzed, which witnesses were reached, and which actions taken, as plain values."""
    witnesses = {stated.name for stated in case.checked if stated.is_witness}
    reached, taken = _reached(runs), set(_taken(runs))
    expected = set(kinds_of(case)) - {*never, *case.scenario.not_required(case.parameters)}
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


def _tell(case: Case, violated: Violated, folder: Path) -> None:
    """Shrink a violation, write its trace to a file, and note the trace and how to replay it."""
    stated = next(stated for stated in case.checked if stated.name == violated.violation.property)
    violated.violation = shrink(case.system, stated, violated.violation)
    trace = make_trace(case.name, case.parameters, case.mutant, case.system, violated.violation)
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{trace.id}.json"
    path.write_text(written(trace), encoding="utf-8")
    modules = modules_of(case.name, case.mutant)
    where = f" (where Python can import {' and '.join(modules)})" if modules else ""
    # In place of what Hypothesis noted: how it came to the run before it was shrunk.
    again = Replay(
        trace, case.scenario, case.system, violated.violation.actions, trace.finding, len(trace.actions)
    )
    shown = render_trace(trace, case.scenario, narrate(again))
    command = f"seatrial replay {path}{trust_options(case.name, case.mutant)}"
    hint = f"To replay it{where}: {command}"
    if isinstance(case.name, LocalName) or isinstance(case.mutant, LocalName):
        hint = (
            f"The trace is in {path}. For a file that replays, define the model at the top level of a module."
        )
    violated.trace = trace
    violated.__notes__ = [f"\n{shown}\n\n{hint}"]


def _of_kind(kind: type[E], failure: BaseException) -> Iterator[E]:
    """Yield a failure if it is of a kind, or those of a group that are."""
    if isinstance(failure, kind):
        yield failure
    elif isinstance(failure, BaseExceptionGroup):
        for one in failure.exceptions:
            yield from _of_kind(kind, one)
