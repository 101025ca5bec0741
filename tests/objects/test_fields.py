"""The fields of a process, however written: what is state, what outlives a crash, what is refused."""

from collections import defaultdict
from typing import Any, ClassVar

import pytest

import seatrial
from seatrial import Durable, InFlight, Process, System, check, may, require
from seatrial.core.errors import WrongUsage
from seatrial.objects.crash import durable_fields
from seatrial.objects.scenario import Scenario

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")
"""Some systems here say nothing of themselves, which `check` warns of: their states are counted."""


class Counter(Process):
    """Has a name such as Python's own words need, a constant, and something that is worked out."""

    id_ = 0
    turns = 0
    most: ClassVar[list[int]] = [300]

    @property
    def is_full(self) -> bool:
        return self.id_ == self.most[0]

    @may
    def count(self) -> None:
        require(not self.is_full)
        self.id_ += 1

    @may
    def turn(self) -> None:
        require(self.id_ == 250)
        self.turns = (self.turns + 1) % 3


def counting(counter: type[Process] = Counter) -> Scenario:
    return Scenario(lambda: System(counter=counter()))


def test_every_field_is_looked_at() -> None:
    """What a method or a property reads decides, whatever its name, and however often it was asked before."""
    scenario = counting()
    result = check(scenario).result
    assert (result.states, result.transitions) == (403, 403)

    @scenario.always
    def below(counter: Counter) -> bool:
        return counter.id_ < 290

    found = check(scenario, violates=below).trace
    assert found is not None
    assert "counter.id_ is 290" == found.finding


class Log(Process):
    entries: Durable[list[int]] = []  # noqa: RUF012  # it is safe in a process
    others: "seatrial.Durable[int]" = 0
    cache = 0


class Filled(Log):
    entries = [1]  # noqa: RUF012  # as above


class Forgetful(Log):
    entries: list[int] = []  # noqa: RUF012  # as above


def test_what_outlives_a_crash() -> None:
    """A field is durable however its type is written; another default changes nothing, another type does."""
    assert {"entries", "others"} == durable_fields(Log) == durable_fields(Filled)
    assert {"others"} == durable_fields(Forgetful)


class Speaker(Process):
    listener: "Listener"
    has_spoken = False

    @may
    def speak(self) -> None:
        require(not self.has_spoken)
        self.has_spoken = True
        words = ["one"]
        self.listener.hear(words, words)


class Listener(Process):
    heard: list[str] = []  # noqa: RUF012  # as above

    def hear(self, words: list[str], again: list[str]) -> None:
        words.append("two")
        self.heard = again


def test_one_object_in_two_arguments() -> None:
    """What is one object where it is sent is one where it arrives, and for a property that looks on."""
    scenario = Scenario(lambda: System(speaker=Speaker(), listener=Listener()))

    @scenario.always
    def is_short(message: InFlight) -> bool:
        return ["one"] == message.arguments["words"] == message.arguments["again"]

    @scenario.sometimes
    def both_are_heard(listener: Listener) -> bool:
        return ["one", "two"] == listener.heard

    assert 3 == check(scenario).result.states


class Voter(Process):
    peers: list["Voter"]
    votes: dict["Voter", int] = {}  # noqa: RUF012  # as above
    heard: defaultdict["Voter", int] = defaultdict(int)  # noqa: RUF012  # as above

    @may
    def ask(self) -> None:
        require(not self.votes)
        self.votes[self] = 1
        for peer in self.peers:
            peer.vote(self)

    def vote(self, other: "Voter") -> None:
        self.heard[other] += 1
        other.agree(self)

    def agree(self, other: "Voter") -> None:
        self.votes[other] = 1


def test_processes_as_keys() -> None:
    """Processes that are keys of a dict, which has an order, are interchangeable all the same."""
    scenario = Scenario(lambda: System(voters=[Voter(), Voter(), Voter()], limits={"messages": 2}))
    result = check(scenario, symmetry=True).result
    assert check(scenario).result.states == result.stands_for
    assert 3 * result.states < result.stands_for


class Box(Process):
    numbers: dict[int, int] = {}  # noqa: RUF012  # as above
    names: set[str] = set()  # noqa: RUF012  # as above
    text = ""

    @may
    def fill(self) -> None:
        self.numbers[len(self.numbers)] = 0
        self.names.add("x" * len(self.names))
        self.text += "a"


@pytest.mark.parametrize("name", ["box.numbers", "Box.names", "box.text"])
def test_a_limit_is_on_a_size(name: str) -> None:
    """A limit counts what is in a field, from nothing on."""
    assert 4 == check(Scenario(lambda: System(box=Box(), limits={name: 3}))).result.states


@pytest.mark.parametrize("name", ["is_stopped", "place_", "name_"])
def test_names_that_are_taken(name: str) -> None:
    """A field cannot have a name that every process has."""
    mine: Any = type("Mine", (Counter,), {name: 0, "__module__": __name__})
    with pytest.raises(WrongUsage, match=f"Mine.{name} is a reserved name"):
        check(counting(mine))
