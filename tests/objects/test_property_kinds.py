"""Each kind of property holds for one small system and is violated by another."""

import re
from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from seatrial import InFlight, Process, System, check, may, require, will
from seatrial.checker.check import check as search
from seatrial.core.errors import WrongUsage
from seatrial.objects.scenario import Scenario
from seatrial.render.text.summary import render_report

pytestmark = pytest.mark.slow


class Lamp(Process):
    """Turns on and off forever, unless it is broken."""

    is_on = False
    is_broken = False

    @will
    def flip(self) -> None:
        require(not self.is_broken)
        self.is_on = not self.is_on


class Fragile(Lamp):
    @may
    def break_down(self) -> None:
        self.is_on, self.is_broken = False, True


def shines(lamp: Lamp) -> bool:
    return lamp.is_on


def is_dark(lamp: Lamp) -> bool:
    return not lamp.is_on


def is_whole(lamp: Lamp) -> bool:
    return not lamp.is_broken


def only_flips(before: Lamp, after: Lamp) -> bool:
    return before.is_on != after.is_on


def returns_message(lamp: Lamp) -> bool | str:
    return not lamp.is_broken or f"{lamp} is broken"


def asserts(lamp: Lamp) -> None:
    assert not lamp.is_broken, f"{lamp} is broken"


def asserts_without_message(lamp: Lamp) -> None:
    assert not lamp.is_broken


def never_seen(lamp: Lamp) -> bool:
    return lamp.is_on and lamp.is_broken


def lamp_scenario(lamp: type[Lamp], get_decorator: Callable[[Scenario], Any], predicate: Any) -> Scenario:
    scenario = Scenario(lambda: System(lamp=lamp()))
    get_decorator(scenario)(predicate)
    return scenario


@pytest.mark.parametrize(
    ("get_decorator", "predicate", "expected"),
    [
        (lambda model: model.always, is_whole, "lamp.is_broken is yes"),
        (lambda model: model.always, returns_message, "lamp is broken"),
        (lambda model: model.always, asserts, "lamp is broken"),
        (lambda model: model.always, asserts_without_message, "lamp.is_broken is yes"),
        (lambda model: model.each_step, only_flips, "lamp.is_on stays no"),
        (lambda model: model.eventually, shines, "lamp.is_on is no"),
        (lambda model: model.eventually(after=is_dark), shines, "lamp.is_on is no"),
        (lambda model: model.always_eventually, shines, "lamp.is_on is no"),
        (lambda model: model.eventually_always, is_whole, None),
    ],
    ids=[
        "always",
        "message",
        "assert",
        "assert without message",
        "each step",
        "eventually",
        "after",
        "always eventually",
        "eventually always",
    ],
)
def test_property_holds_unless_the_lamp_can_break(
    get_decorator: Any, predicate: Any, expected: str | None
) -> None:
    assert "holds" == check(lamp_scenario(Lamp, get_decorator, predicate)).verdict
    trace = check(lamp_scenario(Fragile, get_decorator, predicate), violates=predicate).trace
    assert trace is not None
    assert expected is None or expected in trace.finding


def test_eventually_always_fails() -> None:
    """A lamp that keeps flipping never stays on."""
    with pytest.raises(AssertionError, match="violates the liveness property shines"):
        check(lamp_scenario(Lamp, lambda model: model.eventually_always, shines))


class Ringer(Process):
    other: "Ringer"
    rings = 0

    @may
    def ring(self) -> None:
        require(self.rings < 2)
        self.rings += 1
        self.other.hear(self.rings)

    def hear(self, times: int) -> None:
        pass


def test_a_scenario_without_a_property() -> None:
    """Both the report and a warning say that HOLDS only means that no exception is raised."""
    scenario = lamp_scenario(Lamp, lambda model: model.sometimes, shines)
    with pytest.warns(UserWarning, match="this only shows that no exception is raised"):
        report = check(scenario)
    assert "HOLDS." in render_report(report)
    assert "The scenario has no properties" in " ".join(render_report(report).split())


def test_never_exempts_an_unreached_witness() -> None:
    scenario = lamp_scenario(Fragile, lambda model: model.sometimes, never_seen)
    scenario.eventually_always(lambda lamp: True)
    with pytest.raises(AssertionError, match="never occurred: never-seen"):
        check(scenario)
    scenario.never = ["never-seen"]
    assert "holds" == check(scenario).verdict


def test_default_violation_text_names_the_message() -> None:
    scenario = Scenario(lambda: System(a=Ringer(), b=Ringer()))

    @scenario.always
    def is_first(message: InFlight) -> bool:
        return message.arguments["times"] == 1

    trace = check(scenario, violates=is_first).trace
    assert trace is not None
    assert "“is first” of hear(2) from a to b is not so" == trace.finding


@pytest.mark.parametrize(
    ("predicate", "expected"),
    [
        (asserts, "VACUOUS.* never occurred: asserts"),
        (lambda lamp: 1 // lamp.is_on, "it raised ZeroDivisionError"),
        (lambda lamp: "", "returned ''"),
    ],
    ids=["assert", "exception", "empty message"],
)
def test_failing_witness_and_empty_message(predicate: Any, expected: str) -> None:
    """A failed assertion leaves a witness unreached. An exception or an empty message is a usage error."""
    decorator = Scenario.always if expected.startswith("returned") else Scenario.sometimes
    lamp = type("Dark", (Fragile,), {"is_broken": True})
    with pytest.raises((AssertionError, WrongUsage), match=re.compile(expected, re.DOTALL)):
        check(lamp_scenario(lamp, lambda model: partial(decorator, model), predicate))


def test_message_property() -> None:
    """The property is evaluated for each message in flight, with its method, arguments and endpoints."""
    scenario = Scenario(lambda: System(a=Ringer(), b=Ringer()))

    @scenario.always
    def is_first(message: InFlight) -> bool | str:
        endpoints = f"{message.source} to {message.destination}"
        return (
            message.arguments["times"] == 1 or f"{message.method} {message.arguments['times']}, {endpoints}"
        )

    trace = check(scenario, violates=is_first).trace
    assert trace is not None
    assert "hear 2, a to b" == trace.finding


class SelfReferencing(Process):
    """Refers to itself in a field and as a dict key."""

    reference: Any = None
    visits: dict[Process, int] = {}  # noqa: RUF012  # each process gets its own copy

    @may
    def visit(self) -> None:
        require(self.visits.get(self, 0) < 3)
        self.reference = self
        self.visits[self] = self.visits.get(self, 0) + 1


def test_self_reference_is_equal_before_and_after_a_step() -> None:
    """References to a process compare equal even though its fields have changed."""
    scenario = Scenario(lambda: System(p=SelfReferencing()))

    @scenario.each_step
    def same_reference(before: SelfReferencing, after: SelfReferencing) -> bool:
        is_same = before.reference is None or before.reference == after.reference == after
        return is_same and all(after.visits[process] > count for process, count in before.visits.items())

    assert 4 == check(scenario).result.states


class Idle(Process):
    """Has no actions."""


def test_step_property_of_an_idle_class_is_vacuous() -> None:
    scenario = Scenario(lambda: System(lamp=Lamp(), other=Idle()))

    @scenario.each_step
    def never(before: Idle, after: Idle) -> bool:
        return before is after

    report = search(scenario)
    assert ("vacuous", ("never",)) == (report.verdict, report.unexercised)
