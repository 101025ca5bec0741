"""Values keep their identity, type and contents between steps, and limits measure them."""

# ruff: noqa: RUF012  # each process gets its own copy of a default

from collections import Counter, OrderedDict, UserList, defaultdict, deque
from contextlib import nullcontext
from dataclasses import dataclass, make_dataclass
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from queue import Queue
from threading import Condition, Event, Lock
from types import MappingProxyType, SimpleNamespace
from uuid import UUID
from weakref import ref

import attrs
import numpy as np
import pytest
from sortedcontainers import SortedDict, SortedList, SortedSet

from seatrial import Process, System, check, may, remote, require, scenario, will
from seatrial.checker.check import check as search
from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.network import order_of
from seatrial.objects.state.snapshot import Freezer, Thawer

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore:.*The scenario has no properties")]


def round_trip(value, *, message=False):
    snapshot = Freezer(message=message).freeze(value)
    copy = Thawer(str).thaw(snapshot)
    assert snapshot == Freezer(message=message).freeze(copy)
    return copy


def states(make):
    return check(scenario(make)).result.states


class Node:
    def __init__(self, label):
        self.label = label


@dataclass(frozen=True, slots=True)
class Id:
    number: int


@attrs.frozen(cache_hash=True)
class Key:
    text: str


class AttributeDict(dict):
    pass


class Odd(Enum):
    A = object()
    B = b"b"


@pytest.mark.parametrize("marker", [object(), Node("nil"), Id(0), [], (1, "x"), Odd.A, lambda: 0])
def test_a_sentinel_keeps_its_identity(marker):
    class Peer(Process):
        peers: list["Peer"]
        slots = deque([marker, marker])

        @will
        def go(self):
            require(len(self.slots) == 2)
            self.peers[0].take({"value": self.slots.pop()})

        def take(self, box):
            assert box["value"] is marker
            assert self.slots[0] is marker

    assert 9 == states(lambda: System(peers=[Peer(), Peer()]))


def test_class_level_sentinels_and_mutable_defaults():
    class Cache(Process):
        EMPTY = Node("empty")
        seen = frozenset({EMPTY})
        box = SimpleNamespace(count=0)

        @may
        def go(self):
            assert Cache.EMPTY in self.seen
            assert self.EMPTY is Cache.EMPTY
            self.box.count = 1

    assert 4 == states(lambda: System(caches=[Cache(), Cache()]))


def test_modifying_a_sentinel_is_rejected():
    nil = Node(0)

    class Walker(Process):
        head = nil

        @may
        def go(self):
            require(self.head is nil)
            self.head.label = 1

    with pytest.raises(WrongUsage, match="nil"):
        states(lambda: System(walker=Walker()))


def test_is_between_equal_immutable_values_is_rejected():
    class Swapper(Process):
        old = new = Id(1)

        @may
        def go(self):
            assert self.old is self.new

    with pytest.raises(WrongUsage, match="`is` compares two equal"):
        states(lambda: System(swapper=Swapper()))


def test_is_with_a_copy_of_an_outside_object_is_rejected():
    table = {"rows": [[1]]}

    class Reader(Process):
        row = None

        @may
        def go(self):
            row = table["rows"][0]
            assert self.row is None or self.row is row
            self.row = row

    with pytest.raises(WrongUsage, match="`is` compares two equal list objects"):
        states(lambda: System(reader=Reader()))


def test_classes_with_the_same_name_stay_apart():
    values = [make_dataclass("Same", [], frozen=True)() for _ in range(2)]
    values += [Enum("Twin", "A").A for _ in range(2)]

    class Cycler(Process):
        value = values[0]

        @may
        def go(self):
            self.value = values[values.index(self.value) - 1]

    assert 4 == states(lambda: System(cycler=Cycler()))


def test_closures_and_bound_methods_in_fields():
    class Tally(Process):
        def __init__(self):
            self.start = 0
            self.counts = defaultdict(lambda: self.start)
            self.log = []
            self.callbacks = [self.log.append, self._note]

        def _note(self, value):
            assert self.log[-1] == value

        @may
        def go(self):
            require(self.start < 2)
            self.start += 1
            for callback in self.callbacks:
                callback(self.counts[self.start])
            assert self.log == [1, 2][: self.start]

    assert 9 == states(lambda: System(tallies=[Tally(), Tally()]))


@pytest.mark.parametrize("message", [False, True])
@pytest.mark.parametrize("base", [dict, OrderedDict, Counter, list, deque, set, KeyError])
def test_subclasses_are_rebuilt_without_running_their_code(base, message):
    def construct(self, first, second):
        base.__init__(self, {first: second})
        self.extra = [second]

    cls = type(f"Sub{base.__name__}{message}", (base,), {"__init__": construct})
    value = cls(1, 2)
    cls.append = cls.add = cls.__setitem__ = None
    copy = round_trip(value, message=message)
    assert (cls, repr(value), [2]) == (type(copy), repr(copy), copy.extra)


class Forgetful(Node):
    def __getstate__(self):
        return {"version": 1}

    def __setstate__(self, state):
        self.buffer = memoryview(b"")


def test_getstate_loses_nothing():
    value = Forgetful(3)
    assert 3 == round_trip(value).label == round_trip(value, message=True).label
    value.buffer = memoryview(b"")
    assert 3 == round_trip(value).label


@pytest.mark.parametrize(
    "value",
    [
        {Id(1), Id(2)}, {UUID(int=1), UUID(int=2)}, {UUID(int=1): Key("a")}, frozenset({Key("a")}),
        SortedList([2, 1]), SortedDict(b=1, a=2), SortedSet([2, 1]), np.float64(1), np.array([1]),
        MappingProxyType({1: 2}), {1: 2}.items(), list[int], str.lower,
    ],
    ids=lambda value: type(value).__name__,
)  # fmt: skip
def test_library_values(value):
    assert value == round_trip(value) == round_trip(value, message=True)


def test_pydantic_models():
    pydantic = pytest.importorskip("pydantic")

    class Vote(pydantic.BaseModel, frozen=True):
        term: int
        candidate: str = "a"

    vote = Vote(term=1)
    assert repr(vote) == repr(round_trip(vote))
    assert {vote} == round_trip({vote}) == round_trip({vote}, message=True)
    assert Freezer().freeze([vote, vote]) == Freezer().freeze([vote, Vote(term=1)])


def test_keys_and_views_stay_attached():
    node, table = Node(1), {"a": 1}
    members, keys, node, view, iterator, table = round_trip(
        [{node, Node(2)}, {node: 0}, node, table.values(), iter(table.values()), table]
    )
    table["a"] = 2
    assert node in members
    assert node in keys
    assert [2] == list(view) == list(iterator)


def test_overlapping_arrays_are_rejected():
    array = np.zeros(2)
    with pytest.raises(ModelError, match="shares memory"):
        round_trip([array, array[:1]])


def test_unequal_values_have_different_sort_keys():
    assert order_of("yes") != order_of(Freezer().freeze(value=True))


class Grower(Process):
    def __init__(self, value, increment):
        self.box = SimpleNamespace(value=value)
        self.alias, self.increment = value, increment

    @may
    def grow(self):
        self.box.value += self.increment
        self.alias = self.box.value


@pytest.mark.parametrize("name", ["p.box.value", "Grower.alias"])
@pytest.mark.parametrize(
    ("value", "increment", "limit", "count"),
    [
        (0.0, 0.25, 1, 5), (0.0, 0.25, 0.6, 3), (Decimal(0), Decimal("0.5"), 1, 3), (0, float("inf"), 1, 1),
        (Fraction(0), Fraction(1, 3), 1, 4), (UserList(), (1,), 2, 3), ([], (1,), 2, 3),
        (Counter(), Counter("ab"), 1, 1),
    ],
)  # fmt: skip
def test_a_limit_measures_the_value(name, value, increment, limit, count):
    model = scenario(lambda: System(p=Grower(value, increment), limits={name: limit}))
    assert count == search(model).result.states


@pytest.mark.parametrize(
    ("limits", "error"),
    [
        ({"p.box": 1}, "cannot measure"), ({"p.box.valu": 1}, "did you mean value"), ({"p": 1}, "no field"),
        ({"p.alias": "3"}, "at least 0"), ({"p.alias": -1}, "at least 0"), ({"copies": 0}, "at least 1"),
    ],
)  # fmt: skip
def test_an_invalid_limit_is_rejected(limits, error):
    with pytest.raises(WrongUsage, match=error):
        states(lambda: System(p=Grower(0, 1), limits=limits))


def test_a_system_may_start_beyond_a_limit():
    model = scenario(lambda: System(p=Grower(2, -1), limits={"p.alias": 1}))

    @model.always
    def positive(p):
        return p.alias > 0

    check(model, violates="positive")


@pytest.mark.parametrize("message", [False, True])
def test_aliases_of_an_instance_dict(message):
    table, first, second = AttributeDict(), Node(0), Node(0)
    table.__dict__, second.__dict__ = table, vars(first)
    for order in (1, -1):
        values = round_trip([table, first, second, vars(first)][::order], message=message)[::order]
        values[0].label = values[1].label = 1
        assert 1 == values[0]["label"] == values[2].label == values[3]["label"]


@pytest.mark.parametrize("cls", [OSError, type("Custom", (Exception,), {})])
def test_an_exception_keeps_its_chain(cls):
    error = cls()
    error.__cause__ = KeyError(1)
    error.__cause__.__context__ = ValueError(2)
    copy = round_trip(error)
    assert (2,) == copy.__cause__.__context__.args
    assert (True, False) == (copy.__suppress_context__, copy.__cause__.__suppress_context__)


def test_locks_and_queues_never_wait():
    lock, queue, event, _ = round_trip([Lock(), Queue(), Event(), Condition()])
    assert lock.acquire()
    queue.put(1)
    lock, queue = round_trip([lock, queue])
    assert (False, 1) == (lock.acquire(blocking=False), queue.get())
    for wait in (lock.acquire, queue.get, event.wait):
        with pytest.raises(ModelError, match="require"):
            wait()


def test_weak_references():
    node = Node(1)
    alive, node, dead = round_trip([ref(node), node, ref(Node(2))])
    assert (node, None) == (alive(), dead())


def test_a_field_may_refer_to_a_list_that_system_filled_in():
    class Peer(Process):
        peers: list["Peer"]
        helper = None

        @may
        def go(self):
            self.helper = self.helper or Node(self.peers)
            assert self.helper.label is self.peers

    assert 4 == states(lambda: System(peers=[Peer(), Peer()]))


@pytest.mark.parametrize("match", [None, lambda a, b: a is b, lambda a, b: a == b, lambda a, b: {a: 1}[b]])
def test_a_new_object_can_be_sent_but_not_recognized(match):
    class Echo(Process):
        token = None

        @may
        def go(self):
            require(self.token is None)
            self.token = object()
            remote(self).reply(self.token)

        def reply(self, token):
            self.token = match(self.token, token) if match else token

    with pytest.raises(WrongUsage, match="number as the token") if match else nullcontext():
        assert 3 == states(lambda: System(echo=Echo()))


@pytest.mark.parametrize(("value", "text"), [(Id(1), "Id(number=1)"), (Key("a"), "Key(text=a)")])
def test_a_slotted_message_shows_its_fields(value, text):
    assert text == str(Freezer(message=True).freeze(value))


@pytest.mark.parametrize("use", [require, lambda count: 1 / count])
def test_a_change_to_a_global_is_rejected_even_if_the_step_does_not_complete(use):
    common = {"count": 0}

    class Borg:
        def __init__(self):
            self.__dict__ = common

    class Writer(Process):
        def __init__(self):
            self.borg = Borg()

        @may
        def go(self):
            self.borg.count = 1
            use(Borg().count)

    with pytest.raises(WrongUsage, match="also a global"):
        states(lambda: System(writer=Writer()))
