"""Process fields: which attributes are state, which survive a crash, and which names are reserved."""

# ruff: noqa: RUF012  # each process gets its own copy of a default

from collections import defaultdict
from typing import Any, ClassVar

import pytest

import seatrial
from seatrial import Durable, InFlight, Process, System, check, may, require
from seatrial.core.errors import WrongUsage
from seatrial.objects.construction.crash import durable_fields
from seatrial.objects.scenario import Scenario

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::UserWarning")]
"""`check` warns about scenarios without properties, but these tests only count states."""


class Counter(Process):
    """Has a field with a trailing underscore, a class constant and a computed property."""

    id_ = 0
    turns = 0
    maximum: ClassVar[list[int]] = [300]

    @property
    def is_full(self) -> bool:
        return self.id_ == self.maximum[0]

    @may
    def count(self) -> None:
        require(not self.is_full)
        self.id_ += 1

    @may
    def turn(self) -> None:
        require(self.id_ == 250)
        self.turns = (self.turns + 1) % 3


def counter_scenario(counter: type[Process] = Counter) -> Scenario:
    return Scenario(lambda: System(counter=counter()))


def test_memoization_tracks_every_field_read() -> None:
    """Cached steps and properties are keyed on all the fields they read, whatever their names."""
    scenario = counter_scenario()
    result = check(scenario).result
    assert (result.states, result.transitions) == (403, 403)

    @scenario.always
    def below(counter: Counter) -> bool:
        return counter.id_ < 290

    trace = check(scenario, violates=below).trace
    assert trace is not None
    assert "counter.id_ is 290" == trace.finding


class Log(Process):
    entries: Durable[list[int]] = []
    others: "seatrial.Durable[int]" = 0
    cache = 0


class Filled(Log):
    entries = [1]


class Forgetful(Log):
    entries: list[int] = []


def test_durable_fields() -> None:
    """String annotations count. Overriding the default keeps durability; overriding the type drops it."""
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
    heard: list[str] = []

    def hear(self, words: list[str], again: list[str]) -> None:
        words.append("two")
        self.heard = again


def test_aliased_message_arguments() -> None:
    """Two arguments that alias at the sender also alias in the handler. Properties see both."""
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
    votes: dict["Voter", int] = {}
    heard: defaultdict["Voter", int] = defaultdict(int)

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


def test_symmetry_with_processes_as_dict_keys() -> None:
    """Symmetry reduction applies even though dicts are ordered."""
    scenario = Scenario(lambda: System(voters=[Voter(), Voter(), Voter()], limits={"messages": 2}))
    result = check(scenario, symmetry=True).result
    assert check(scenario).result.states == result.unreduced_states
    assert 3 * result.states < result.unreduced_states


class Box(Process):
    numbers: dict[int, int] = {}
    names: set[str] = set()
    text = ""

    @may
    def fill(self) -> None:
        self.numbers[len(self.numbers)] = 0
        self.names.add("x" * len(self.names))
        self.text += "a"


@pytest.mark.parametrize("name", ["box.numbers", "Box.names", "box.text"])
def test_limit_on_a_collection_bounds_its_length(name: str) -> None:
    assert 4 == check(Scenario(lambda: System(box=Box(), limits={name: 3}))).result.states


@pytest.mark.parametrize("name", ["is_stopped", "place_", "name_"])
def test_reserved_field_names(name: str) -> None:
    cls: Any = type("Custom", (Counter,), {name: 0, "__module__": __name__})
    with pytest.raises(WrongUsage, match=f"Custom.{name} is a reserved name"):
        check(counter_scenario(cls))


def test_a_quoted_annotation_prefers_the_models_class_to_an_internal_one() -> None:
    class Log(seatrial.Shared):
        pass

    class Coordinator(Process):
        participants: list["Participant"]

    class Participant(Process):
        pass

    system = System(coordinator=Coordinator(), participant=Participant(), log=Log())
    assert ["participant"] == system.wired_peers["coordinator"]["participants"]
