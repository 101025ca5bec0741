"""Common modelling mistakes produce a clear error or a counterexample, never the verdict "holds".

In the base model, two workers begin and finish jobs and notify each other. Each test introduces one mistake.
"""

import itertools
import random
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
from attrs import define, evolve, frozen
from hypothesis import settings
from searches import simulate

from seatrial import Fuzz
from seatrial.checker.check import check
from seatrial.checker.fuzzing.plan import Plan, Strategy
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.checker.search.verdict import Limits
from seatrial.core import (
    Action,
    ActionKind,
    Bound,
    Message,
    Network,
    Outcome,
    Parameter,
    ProcessId,
    Receive,
    Scenario,
    Shape,
    System,
    always,
    sometimes,
)
from seatrial.core.errors import WrongUsage
from seatrial.core.liveness import Fairness, eventually
from seatrial.core.system import Passed
from seatrial.render.text.simulation import render_simulation

pytestmark = pytest.mark.slow

A, B = ProcessId("a"), ProcessId("b")


@frozen
class Worker:
    busy: bool = False
    done: int = 0


@frozen
class Begin:
    pass


@frozen
class Finish:
    pass


@frozen
class News:
    pass


def react(process: ProcessId, local: Worker, event: object) -> Outcome | None:
    match event:
        case Begin() if not local.busy:
            return Outcome(evolve(local, busy=True), (Message(process, B if process == A else A, News()),))
        case Finish() if local.busy:
            return Outcome(evolve(local, busy=False, done=local.done + 1))
        case Receive(Message(payload=News())):
            return Outcome(local)
        case _:
            return None


def deliver(message: Message) -> Action:
    return Action(
        "deliver", ((message.destination, Receive(message)),), message, description="a notification arrives"
    )


def kind(name: str, event: object) -> ActionKind:
    return ActionKind(
        name,
        name,
        tuple(Action(name, ((process, event),), description=f"{process}: {name}") for process in (A, B)),
    )


DELIVER, BEGIN, FINISH = (
    ActionKind("deliver", "a notification arrives", for_message=deliver),
    kind("begin", Begin()),
    kind("finish", Finish()),
)


def system(**changes: Any) -> System:
    parts: dict[str, Any] = {
        "processes": (A, B),
        "initial_locals": (Worker(), Worker()),
        "react": react,
        "kinds": (DELIVER, BEGIN, FINISH),
        "network": Network(capacity=2),
        "bounds": (Bound("done", 1, Worker, lambda worker: worker.done),),
    }
    return System(**parts | changes)


@always(Shape.PAIR, Worker, cites="")
def one_at_a_time(a: Worker, b: Worker) -> str | None:
    """At most one worker is busy."""
    return "both work" if a.busy and b.busy else None


@always(Shape.ONE, Worker, cites="")
def never_three(worker: Worker) -> str | None:
    """No worker finishes three jobs."""
    return "three are done" if worker.done > 2 else None


@sometimes(Shape.ONE, Worker)
def somebody_works(worker: Worker) -> str | None:
    """Some worker is busy."""
    return "somebody works" if worker.busy else None


def scenario(
    build: Any = lambda parameters, protocol: system(), properties: Any = (never_three, somebody_works)
) -> Scenario:
    return Scenario(name="work", summary="Two workers.", parameters=(), build=build, properties=properties)


def with_system(**changes: Any) -> Callable[[], Scenario]:
    """Return a scenario factory that overrides some of the system's arguments."""
    return lambda: scenario(lambda parameters, protocol: system(**changes))


def with_property(predicate: Callable[..., Any], shape: Shape = Shape.ONE) -> Callable[[], Scenario]:
    """Return a scenario factory that checks `predicate` as an invariant."""
    predicate.__name__ = "custom"
    return lambda: scenario(properties=(always(shape, Worker, cites="")(predicate), somebody_works))


def check_summary(make_scenario: Callable[[], Scenario], engine: str) -> str:
    """Check the scenario. Return the usage error, or the verdict, violation and missing coverage."""
    try:
        report = check(make_scenario(), limits=Limits(states=5_000), engine=Engine(engine))
    except WrongUsage as error:
        return f"error: {error}"
    violation = f": {report.trace.finding}" if report.trace else ""
    return f"{report.verdict}{violation} {', '.join(report.unexercised)}".rstrip()


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
def test_correct_model_holds(engine: str) -> None:
    """Also checks that a pair property sees two processes even when their states are equal."""
    assert "holds" == check_summary(scenario, engine)
    both = check_summary(lambda: scenario(properties=(one_at_a_time, somebody_works)), engine)
    assert "violated: both work" == both


# Malformed systems and scenarios

MALFORMED: Mapping[str, tuple[Callable[[], Scenario], str]] = {
    "too few initial states": (with_system(initial_locals=(Worker(),)), "initial_locals: 1 for 2 processes"),
    "initial states not a tuple": (with_system(initial_locals=Worker()), "invalid initial_locals: Worker("),
    "duplicate process": (with_system(processes=(A, A)), "invalid processes: a, a"),
    "processes given as a string": (with_system(processes="ab"), "invalid processes: 'ab'"),
    "unhashable state": (with_system(initial_locals=([], [])), "unhashable type: 'list'"),
    "kinds not a tuple": (with_system(kinds=BEGIN), "invalid kinds: ActionKind("),
    "name instead of a kind": (with_system(kinds=("begin",)), "invalid kind: 'begin'"),
    "event instead of an action": (
        with_system(kinds=(ActionKind("begin", "", (Begin(),)),)),
        "contains Action objects",
    ),
    "actions not a tuple": (
        lambda: scenario(lambda _, __: system(kinds=(ActionKind("begin", "", BEGIN.static[0]),))),
        "actions of the kind begin",
    ),
    "parts not a tuple of pairs": (
        with_system(kinds=(ActionKind("begin", "", (Action("begin", (A, Begin())),)),)),
        "pass a tuple of pairs",
    ),
    "action on an unknown process": (
        with_system(kinds=(ActionKind("begin", "", (Action("begin", ((ProcessId("z"), Begin()),)),)),)),
        "involves z, an unknown process",
    ),
    "action factory returns a message": (
        with_system(kinds=(ActionKind("deliver", "", for_message=lambda m: m), BEGIN, FINISH)),
        "returned Message(",
    ),
    "typo in an action factory": (
        with_system(kinds=(ActionKind("deliver", "", for_message=lambda m: m.dest), BEGIN, FINISH)),
        "no attribute 'dest'",
    ),
    "typo in a bound": (
        with_system(bounds=(Bound("done", 1, Worker, lambda w: w.dome),)),
        "the bound done failed at Worker(",
    ),
    "bound returns None": (
        with_system(bounds=(Bound("done", 1, Worker, lambda _: None),)),
        "the bound done measured None",
    ),
    "build without return": (
        lambda: scenario(lambda parameters, protocol: None),
        "build of work returned None",
    ),
    "build with one argument": (
        lambda: scenario(lambda parameters: system()),
        "takes 1 positional argument but 2 were given",
    ),
    "build with an unknown parameter": (
        lambda: scenario(lambda parameters, _: system(bounds=parameters["n"])),
        "KeyError: 'n'",
    ),
    "properties not a tuple": (lambda: scenario(properties=never_three), "invalid properties: Property("),
    "undecorated property": (lambda: scenario(properties=(react,)), "must be a tuple of Property"),
    "duplicate property": (
        lambda: scenario(properties=(never_three, never_three)),
        "2 properties named never-three",
    ),
    "nothing to pass on": (
        with_system(kinds=(kind("begin", Passed()),)),
        "is Passed; start with an actual event",
    ),
    "parameters not a tuple": (
        lambda: Scenario("work", "", Parameter("n", "", 1), lambda _, __: system(), (never_three,)),
        "invalid parameters: Parameter(",
    ),
}


@pytest.mark.parametrize("case", MALFORMED)
def test_malformed_model_is_rejected(case: str) -> None:
    make_scenario, message = MALFORMED[case]
    for engine in (COMPILED, REFERENCE):
        summary = check_summary(make_scenario, engine)
        assert summary.startswith("error: ")
        assert message in summary


# Faulty event handlers


def with_begin_handler(handler: Callable[[Worker], Any]) -> Callable[[], Scenario]:
    """Return a scenario factory in which `handler` handles the Begin event."""
    return with_system(
        react=lambda process, local, event: (
            handler(local) if isinstance(event, Begin) else react(process, local, event)
        )
    )


@define
class Unfrozen:
    number: int = 0


FAILING: Mapping[str, tuple[Callable[[Worker], Any], str]] = {
    "raises": (lambda local: {}[local], "a failed at Begin: KeyError: Worker("),
    "returns a bare state": (lambda local: evolve(local, busy=True), "react returned Worker("),
    "returns a tuple": (lambda local: (local, ()), "react returned (Worker("),
    "sends a message outside a tuple": (
        lambda local: Outcome(local, Message(A, B, News())),
        "expected a tuple of messages",
    ),
    "sends a list": (
        lambda local: Outcome(local, [Message(A, B, News())]),
        "expected a tuple of messages",
    ),
    "sends a bare payload": (
        lambda local: Outcome(local, (News(),)),
        "it sends News() (expected a Message)",
    ),
    "returns a mutable state": (lambda local: Outcome(Unfrozen()), "Unfrozen cannot be part of a state"),
    "returns a generator": (lambda local: (Outcome(local) for _ in (1,)), "react returned a generator"),
}


@pytest.mark.parametrize("case", FAILING)
def test_failing_handler_gives_a_counterexample(case: str) -> None:
    handler, message = FAILING[case]
    for engine in (COMPILED, REFERENCE):
        summary = check_summary(with_begin_handler(handler), engine)
        assert summary.startswith("violated: a failed at Begin")
        assert message in summary


COUNTER = itertools.count()

IMPURE: Mapping[str, Callable[[Worker], Any]] = {
    "random": lambda local: Outcome(evolve(local, done=random.randrange(10**6))),  # noqa: S311  # deliberately nondeterministic
    "mutable global": lambda local: Outcome(evolve(local, done=next(COUNTER))),
}


@pytest.mark.parametrize("case", IMPURE)
def test_nondeterministic_handler_is_rejected(case: str) -> None:
    for engine in (COMPILED, REFERENCE):
        summary = check_summary(with_begin_handler(IMPURE[case]), engine)
        assert summary.startswith("error: ")
        assert "is nondeterministic" in summary


@define(hash=True)
class Mutable:
    number: int = 0


def mutate_in_place(process: ProcessId, local: Mutable, event: object) -> Outcome:
    local.number += 1
    return Outcome(local)


def test_in_place_mutation_is_rejected() -> None:
    summary = check_summary(
        with_system(initial_locals=(Mutable(), Mutable()), react=mutate_in_place, bounds=()), REFERENCE
    )
    assert "a changed its local state at Begin from Mutable(number=0) to Mutable(number=2)" in summary


# Vacuous results in search, simulation and fuzzing


def simulation_summary(
    make_scenario: Callable[[], Scenario], strategy: Strategy = Strategy.FAILURES, **options: Any
) -> str:
    """Simulate the scenario. Return the verdict and the missing coverage."""
    report = simulate(make_scenario(), {}, Plan(runs=20, steps=20, strategy=strategy), **options)
    return f"{report.verdict.value} {', '.join(report.unexercised)}".rstrip()


def fuzz_summary(make_scenario: Callable[[], Scenario], **attributes: Any) -> str:
    """Run the scenario as a Fuzz test. Return "passed" or the failure message."""
    quick = settings(max_examples=10, stateful_step_count=10, derandomize=True, database=None)
    try:
        type(
            "TestModel", (Fuzz,), {"scenario": make_scenario(), "settings": quick, **attributes}
        )().test_keeps_its_properties()
    except AssertionError as failure:
        return str(failure)
    return "passed"


@pytest.fixture
def short_vacuity_search(monkeypatch: pytest.MonkeyPatch) -> None:
    """In an unbounded model, that search always runs to its limit."""
    monkeypatch.setattr("seatrial.checker.check.VACUITY_LIMITS", Limits(states=100))


def assert_vacuous(make_scenario: Callable[[], Scenario], missing: str) -> None:
    """Assert that both engines, simulation and fuzzing report a vacuous result."""
    assert (
        f"vacuous {missing}"
        == check_summary(make_scenario, COMPILED)
        == check_summary(make_scenario, REFERENCE)
        == simulation_summary(make_scenario)
        == simulation_summary(make_scenario, Strategy.KINDS)
    )
    summary = fuzz_summary(make_scenario)
    assert summary.startswith("vacuous: no run violated a property, but this never occurred: ")
    assert all(name in summary for name in missing.split(", "))


@pytest.mark.parametrize(
    ("make_scenario", "message"),
    [
        (with_system(initial_locals=(Worker(),)), "initial_locals: 1 for 2 processes"),
        (with_begin_handler(IMPURE["random"]), "is nondeterministic"),
    ],
)
def test_simulation_and_fuzzing_reject_invalid_models(
    make_scenario: Callable[[], Scenario], message: str
) -> None:
    for run in (simulation_summary, fuzz_summary):
        with pytest.raises(WrongUsage, match=message):
            run(make_scenario)


def test_simulation_and_fuzzing_check_pairs_of_equal_states(tmp_path: Path) -> None:
    make_scenario = lambda: scenario(properties=(one_at_a_time, somebody_works))  # noqa: E731  # a scenario factory
    assert "violated" == simulation_summary(make_scenario, Strategy.KINDS)
    trace = simulate(make_scenario(), {}, Plan(runs=20, steps=20)).trace
    assert trace is not None
    assert ("one-at-a-time", "both work") == (trace.property, trace.finding)
    assert "one-at-a-time: both work" == fuzz_summary(make_scenario, traces=tmp_path)


def test_vacuous_if_no_action_is_enabled() -> None:
    assert_vacuous(
        with_system(react=lambda process, local, event: None), "somebody-works, deliver, begin, finish"
    )


def react_without_finish(process: ProcessId, local: Worker, event: object) -> Outcome | None:
    return None if isinstance(event, Finish) else react(process, local, event)


@pytest.mark.quick
def test_vacuous_if_one_action_kind_is_never_enabled() -> None:
    assert_vacuous(with_system(react=react_without_finish), "finish")


@pytest.mark.quick
def test_vacuous_if_a_bound_excludes_every_step() -> None:
    """This is the situation with ``--terms 0``."""
    bounds = (Bound("busy", 0, Worker, lambda worker: worker.busy),)
    assert_vacuous(with_system(bounds=bounds), "somebody-works, deliver, begin, finish")


@always(Shape.ONE, News, cites="")
def matches_no_process(_: News) -> str | None:
    """Fail if evaluated. No process has a state of this class."""
    return "never evaluated"


def unbounded_system(**changes: Any) -> System:
    """Return the system without its bound, so that its state space is infinite."""
    return system(bounds=(), **changes)


@pytest.mark.usefixtures("short_vacuity_search")
@pytest.mark.stages("states", "random-runs", "examples", "vacuity")
def test_vacuous_if_a_property_matches_no_process() -> None:
    assert_vacuous(lambda: scenario(properties=(matches_no_process, somebody_works)), "matches-no-process")
    unbounded = scenario(lambda _, __: unbounded_system(), (matches_no_process, somebody_works))
    assert "vacuous matches-no-process" == simulation_summary(lambda: unbounded)
    assert "never occurred: matches-no-process; " in fuzz_summary(lambda: unbounded)


@pytest.mark.usefixtures("short_vacuity_search")
@pytest.mark.stages("states", "random-runs", "examples", "vacuity")
def test_coverage_missed_by_random_runs_is_inconclusive() -> None:
    """A longer run might reach the condition, so it is reported but the result is not vacuous."""

    @sometimes(Shape.ONE, Worker)
    def thousands_are_done(worker: Worker) -> str | None:
        """A worker has finished thousands of jobs."""
        return "thousands are done" if worker.done > 5_000 else None

    unbounded = scenario(lambda _, __: unbounded_system(), (somebody_works, thousands_are_done))
    assert "incomplete thousands-are-done" == simulation_summary(lambda: unbounded)
    assert "incomplete" == simulation_summary(lambda: unbounded, never=("thousands-are-done",))
    assert "passed" == fuzz_summary(lambda: unbounded)


@pytest.mark.quick
def test_search_for_missing_coverage_can_find_a_violation(tmp_path: Path, monkeypatch) -> None:
    """The violation is reported as usual, although no random run reached it."""

    @always(Shape.ONE, Worker, cites="")
    def nothing_is_done(worker: Worker) -> str | None:
        """No job is finished."""
        return "something is done" if worker.done else None

    make_scenario = lambda: scenario(properties=(nothing_is_done, somebody_works))  # noqa: E731  # a scenario factory
    report = simulate(make_scenario(), {}, Plan(runs=20, steps=20, weights={"finish": 0.0}))
    assert report.trace is not None
    assert ("something is done", 2) == (report.trace.finding, len(report.trace.actions))
    summary = " ".join(render_simulation(report).split())
    assert "VIOLATED: nothing-is-done, in a search in which most messages arrive at once." in summary
    monkeypatch.setattr("seatrial.testing.fuzz.MIN_RULES", 1)  # so that no run takes a step
    single_step = settings(max_examples=1, stateful_step_count=1, database=None)
    assert "nothing-is-done: something is done" == fuzz_summary(
        make_scenario, settings=single_step, traces=tmp_path
    )
    assert [f"{report.trace.id}.json"] == [path.name for path in tmp_path.iterdir()]


def test_never_option_allows_missing_coverage() -> None:
    """Unknown names in ``never`` are rejected."""
    begin_only = with_system(
        react=lambda process, local, event: react(process, local, event) if isinstance(event, Begin) else None
    )
    assert "vacuous" == check(begin_only()).verdict
    assert "holds" == check(begin_only(), never=("deliver", "finish")).verdict
    with pytest.raises(WrongUsage, match="'finnish'; did you mean finish"):
        check(begin_only(), never=("finnish",))
    expected = ("deliver", "finish")
    assert "incomplete" == simulation_summary(begin_only, never=expected)
    assert "passed" == fuzz_summary(begin_only, never=expected)
    assert "never = ['deliver', 'finish']" in fuzz_summary(begin_only)
    with pytest.raises(WrongUsage, match="'finnish'; did you mean finish"):
        fuzz_summary(begin_only, never=("finnish",))


# Properties


@pytest.mark.parametrize(
    ("custom", "message"),
    [
        (
            lambda worker: worker.finished,
            "custom raised AttributeError: 'Worker' object has no attribute 'finished'",
        ),
        (lambda: None, "custom raised TypeError"),
        (lambda worker: worker.done < 5, "custom returned True; return a message, or None if it holds"),
    ],
)
def test_property_that_raises_or_returns_a_non_message_is_violated(
    custom: Callable[..., Any], message: str
) -> None:
    for engine in (COMPILED, REFERENCE):
        assert message in check_summary(with_property(custom), engine)


# Valid models


@dataclass(frozen=True)
class Plain:
    number: int = 0


def test_frozen_dataclasses_are_supported() -> None:
    def increase(process: ProcessId, local: Plain, event: object) -> Outcome | None:
        return Outcome(replace(local, number=local.number + 1)) if local.number < 3 else None

    @always(Shape.PAIR, Plain, cites="")
    def not_both_three(a: Plain, b: Plain) -> str | None:
        """The counters are never both 3."""
        return "both are at three" if a.number == b.number == 3 else None

    def make_scenario() -> Scenario:
        return scenario(
            lambda _, __: system(
                initial_locals=(Plain(), Plain()), react=increase, kinds=(BEGIN,), bounds=()
            ),
            (not_both_three,),
        )

    for engine in (COMPILED, REFERENCE):
        report = check(make_scenario(), engine=Engine(engine))
        assert ("violated", 16, 24, 6) == (
            report.verdict, report.result.states, report.result.transitions, len(report.trace.actions)
        )  # fmt: skip


@pytest.mark.parametrize(
    ("of", "message"),
    [(Worker, "is-busy returned False; return None"), (News, "is-busy applies to News, but")],
)
def test_invalid_goal_is_rejected(of: type, message: str) -> None:
    @eventually(of, fairness=Fairness("none"), cites="")
    def is_busy(workers: tuple[Worker, ...]) -> Any:
        """Some worker is busy."""
        return any(worker.busy for worker in workers)

    with pytest.raises(WrongUsage, match=message):
        check(evolve(scenario(), liveness=(is_busy,)))


def test_a_kind_has_one_source_of_actions() -> None:
    with pytest.raises(ValueError, match="sets both static and for_message"):
        evolve(BEGIN, for_message=deliver)
