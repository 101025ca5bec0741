"""Every tool reports exceptions, usage errors and deadlocks in models written with the core API."""

import sys

import pytest
from attrs import evolve

from seatrial import Fuzz
from seatrial.checker.check import check
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.search.verdict import Limits, Violation
from seatrial.checker.trace.file import make_trace
from seatrial.checker.trace.replay import replay
from seatrial.cli.main import main
from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import guarded
from seatrial.core.liveness import Fairness, eventually
from seatrial.core.process import Bound, Message, Outcome, Passed, ProcessId
from seatrial.core.property import Shape, always, sometimes
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, System

pytestmark = pytest.mark.slow

A, B = ProcessId("a"), ProcessId("b")

engines = pytest.mark.parametrize("engine", [Engine(), Engine(REFERENCE)], ids=lambda engine: engine.name)


def react(process, local, event):
    if event == "exit":
        sys.exit()
    if event == "misuse":
        raise ModelError("unsupported; do something else")
    outcomes = {
        "add": Outcome(local + 1),
        "rest": Outcome(local),
        "send": Outcome(1, (Message(A, B, "hello"),)),
    }
    return outcomes.get(event)


def model(*parts, limit=1, fault=False):
    """Return a scenario with a single action."""
    kind = ActionKind("go", "go", (Action("go", parts, description="go"),), fault=fault)
    system = System((A, B), (0, 0), react, (kind,), bounds=(Bound("count", limit, object, int),))
    return Scenario("example", "An example.", (), lambda *_: system, ())


def call_exit(*_):
    """Exit."""
    sys.exit()


misuse = model((A, "misuse"))
exit_in_step = model((A, "exit"))
exit_in_build = evolve(misuse, build=call_exit)
exit_in_invariant = evolve(model((A, "add")), properties=(always(Shape.ONE, int, cites="")(call_exit),))
exit_in_goal = evolve(
    model((A, "add")), liveness=(eventually(int, fairness=Fairness(""), cites="")(call_exit),)
)


@engines
@pytest.mark.parametrize("later", [(B, Passed()), (A, "add"), (B, "add")])
def test_a_later_part_does_not_hide_a_failure(engine, later):
    """The later part may run on the failed process, or expect an event from it."""
    assert ("no-failure",) == check(model((A, "exit"), later), engine=engine).result.violated


@pytest.mark.quick
def test_a_failure_is_not_a_reached_witness():
    """Both end the search, but only one is a success."""

    @sometimes(Shape.ONE, int)
    def unreachable(local):
        """Never."""

    assert 12 == check(evolve(exit_in_step, properties=(unreachable,)), property="unreachable").exit_code


@engines
def test_usage_error_is_raised_only_if_reachable(engine):
    """The engine may evaluate a part of an action that turns out to be disabled."""
    with pytest.raises(WrongUsage, match=r"do something else \(test_failures.py, line \d+"):
        check(misuse, engine=engine)
    assert "vacuous" == check(model((A, "misuse"), (B, "disabled")), engine=engine).verdict


def test_stored_trace_of_a_usage_error_replays():
    """Earlier releases reported unsupported usage as a violation."""
    system = misuse.build({}, None)
    violation = Violation("no-failure", "unsupported", system.kinds[0].static)
    assert 1 == replay(make_trace(f"{__name__}:misuse", {}, None, guarded(system), violation)).seen_after


def test_fuzzing_propagates_usage_errors(tmp_path):
    """Hypothesis must not turn a usage error into a counterexample."""

    class Example(Fuzz):
        scenario = misuse
        traces = tmp_path

    with pytest.raises(WrongUsage, match="do something else"):
        Example().test_keeps_its_properties()


@pytest.mark.parametrize(
    ("command", "name", "code"),
    [
        *(
            (command, name, code)
            for command in ("check", "simulate")
            for name, code in {
                "misuse": 2,
                "exit_in_step": 12,
                "exit_in_build": 2,
                "exit_in_invariant": 12,
            }.items()
        ),
        ("check", "exit_in_goal", 2),
        ("play", "exit_in_build", 2),
    ],
)
def test_exit_codes(command, name, code, capsys):
    """A model cannot choose the exit code, and the output names the file with the problem."""
    with pytest.raises(SystemExit) as raised:
        main([command, f"{__name__}:{name}"])
    assert code == raised.value.code
    assert "test_failures.py" in "".join(capsys.readouterr())


@engines
@pytest.mark.parametrize("event", ["add", "rest", "send"])
@pytest.mark.parametrize("limit", [0, 1])
@pytest.mark.parametrize("fault", [False, True])
def test_a_fault_is_not_progress(engine, event, limit, fault):
    """A state with only faults enabled is a deadlock, even if they change state, send or exceed a bound."""
    report = check(model((A, event), limit=limit, fault=fault), engine=engine, limits=Limits(deadlock=True))
    assert (() if fault else None) == (report.result.violation and report.result.violation.actions)
