"""What can be said of a system of objects, one kind after the other: it holds here, and fails there."""

import re
from collections.abc import Callable
from functools import partial
from typing import Any

import pytest

from seatrial import InFlight, Process, System, check, may, require, will
from seatrial.checker.check import check as search
from seatrial.checker.render.text.report import render_report
from seatrial.core.errors import WrongUsage
from seatrial.objects.scenario import Scenario


class Lamp(Process):
    """Goes on and off for ever; it may break, and is dark then."""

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


def answers_a_sentence(lamp: Lamp) -> bool | str:
    return not lamp.is_broken or f"{lamp} is broken"


def asserts(lamp: Lamp) -> None:
    assert not lamp.is_broken, f"{lamp} is broken"


def asserts_alone(lamp: Lamp) -> None:
    assert not lamp.is_broken


def never_seen(lamp: Lamp) -> bool:
    return lamp.is_on and lamp.is_broken


def lamps(lamp: type[Lamp], state: Callable[[Scenario], Any], says: Any) -> Scenario:
    scenario = Scenario(lambda: System(lamp=lamp()))
    state(scenario)(says)
    return scenario


@pytest.mark.parametrize(
    ("state", "says", "told"),
    [
        (lambda one: one.always, is_whole, "lamp.is_broken is yes"),
        (lambda one: one.always, answers_a_sentence, "lamp is broken"),
        (lambda one: one.always, asserts, "lamp is broken"),
        (lambda one: one.always, asserts_alone, "lamp.is_broken is yes"),
        (lambda one: one.each_step, only_flips, "lamp.is_on stays no"),
        (lambda one: one.eventually, shines, "lamp.is_on is no"),
        (lambda one: one.eventually(after=is_dark), shines, "lamp.is_on is no"),
        (lambda one: one.always_eventually, shines, "lamp.is_on is no"),
        (lambda one: one.eventually_always, is_whole, None),
    ],
    ids=[
        "always",
        "sentence",
        "assert",
        "assert alone",
        "each step",
        "eventually",
        "after",
        "always eventually",
        "in the end",
    ],
)
def test_it_holds_of_one_lamp_and_not_of_the_other(state: Any, says: Any, told: str | None) -> None:
    """What is said holds of a lamp that never breaks, and a fragile one violates it."""
    assert "holds" == check(lamps(Lamp, state, says)).verdict
    found = check(lamps(Fragile, state, says), violates=says).trace
    assert found is not None
    assert told is None or told in found.finding


def test_eventually_always_fails() -> None:
    """A lamp that goes on and off is never on for ever."""
    with pytest.raises(AssertionError, match="violates the liveness property shines"):
        check(lamps(Lamp, lambda one: one.eventually_always, shines))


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
    """It holds that no exception is raised, and the report says that it is no more; so does a warning."""
    scenario = lamps(Lamp, lambda one: one.sometimes, shines)
    with pytest.warns(UserWarning, match="what holds is only that no exception is raised"):
        report = check(scenario)
    assert "HOLDS." in render_report(report)
    assert "No property is stated" in render_report(report)


def test_what_need_not_occur() -> None:
    """A scenario names once for all what is not to be reached."""
    scenario = lamps(Fragile, lambda one: one.sometimes, never_seen)
    scenario.eventually_always(lambda lamp: True)
    with pytest.raises(AssertionError, match="this never occurred: never-seen"):
        check(scenario)
    scenario.never = ["never-seen"]
    assert "holds" == check(scenario).verdict


def test_a_message_that_a_property_forbids_is_told() -> None:
    """Who says no more than False of a message or a witness is told what it was about."""
    scenario = Scenario(lambda: System(a=Ringer(), b=Ringer()))

    @scenario.always
    def is_first(message: InFlight) -> bool:
        return message.arguments["times"] == 1

    found = check(scenario, violates=is_first).trace
    assert found is not None
    assert "“is first” of hear(2) from a to b is not so" == found.finding


@pytest.mark.parametrize(
    ("says", "told"),
    [
        (asserts, "VACUOUS.* this never occurred: asserts"),
        (lambda lamp: 1 // lamp.is_on, "it raised ZeroDivisionError"),
        (lambda lamp: "", "returned ''"),
    ],
    ids=["assert", "exception", "no sentence"],
)
def test_what_shows_nothing(says: Any, told: str) -> None:
    """A witness that fails is not seen, and one that raises is wrong; no sentence says nothing."""
    state = Scenario.always if told.startswith("returned") else Scenario.sometimes
    lamp = type("Dark", (Fragile,), {"is_broken": True})
    with pytest.raises((AssertionError, WrongUsage), match=re.compile(told, re.DOTALL)):
        check(lamps(lamp, lambda one: partial(state, one), says))


def test_what_is_said_of_messages() -> None:
    """A property of a message is asked of each in flight: its method, its arguments, and both ends."""
    scenario = Scenario(lambda: System(a=Ringer(), b=Ringer()))

    @scenario.always
    def is_first(message: InFlight) -> bool | str:
        ends = f"{message.source} to {message.destination}"
        return message.arguments["times"] == 1 or f"{message.method} {message.arguments['times']}, {ends}"

    found = check(scenario, violates=is_first).trace
    assert found is not None
    assert "hear 2, a to b" == found.finding


class Narcissus(Process):
    """Has itself in a field and as a key, and changes."""

    loved: Any = None
    looks: dict[Process, int] = {}  # noqa: RUF012  # it is safe in a process

    @may
    def look(self) -> None:
        require(self.looks.get(self, 0) < 3)
        self.loved = self
        self.looks[self] = self.looks.get(self, 0) + 1


def test_a_process_is_itself_before_and_after_a_step() -> None:
    """What a process has of itself is the same one, though its fields differ."""
    scenario = Scenario(lambda: System(one=Narcissus()))

    @scenario.each_step
    def loves_the_same(before: Narcissus, after: Narcissus) -> bool:
        is_same = before.loved is None or before.loved == after.loved == after
        return is_same and all(after.looks[whom] > often for whom, often in before.looks.items())

    assert 4 == check(scenario).result.states


class Still(Process):
    """Does nothing."""


def test_a_step_that_nobody_takes() -> None:
    """A property of the steps of a class says nothing where no process of it ever changes."""
    scenario = Scenario(lambda: System(lamp=Lamp(), other=Still()))

    @scenario.each_step
    def never(before: Still, after: Still) -> bool:
        return before is after

    report = search(scenario)
    assert ("vacuous", ("never",)) == (report.verdict, report.idle)
