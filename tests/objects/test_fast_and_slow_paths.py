"""The fast path gives the results of the slow one, and its proof accepts only what it can see."""

from collections import Counter, defaultdict, deque
from dataclasses import dataclass
from enum import Enum, IntEnum
from functools import partial
from itertools import product
from typing import NamedTuple

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st
from outcomes import counts, search, steps

from seatrial import Process, Shared, System, UnorderedDict, WrongUsage, choose, may, require
from seatrial.checker.search.engines import COMPILED
from seatrial.objects.copying.interning import Interner, NotInternableError
from seatrial.objects.guard.proof import Proof
from seatrial.objects.state.scope import Scope
from seatrial.objects.state.snapshot import Freezer

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


class Colour(Enum):
    RED = 1


class Level(IntEnum):
    LOW = 1


class Point(NamedTuple):
    x: object


@dataclass(frozen=True)
class Entry:
    x: object


@dataclass
class Box:
    x: object


@dataclass(slots=True)
class SlottedBox:
    x: object


HASHABLE = st.recursive(
    st.sampled_from([0, 1, True, False, 1.0, 0.0, -0.0, "a", b"a", None, range(1), Colour.RED, Level.LOW]),
    lambda inner: st.tuples(inner) | st.frozensets(inner, max_size=2) | inner.map(Point) | inner.map(Entry),
    max_leaves=3,
)


def containers_of(inner):
    lists, dicts = st.lists(inner, max_size=2), st.dictionaries(HASHABLE, inner, max_size=2)
    return st.one_of(
        lists,
        dicts,
        st.sets(HASHABLE, max_size=2),
        *(lists.map(kind) for kind in (tuple, deque, iter)),
        *(dicts.map(kind) for kind in (UnorderedDict, Counter, lambda items: defaultdict(list, items))),
        *(inner.map(kind) for kind in (Box, SlottedBox, Entry)),
    )


@seed(0)
@settings(max_examples=60, deadline=None, database=None)
@given(st.lists(st.recursive(HASHABLE, containers_of, max_leaves=4), min_size=2, max_size=5), st.booleans())
def test_values_have_the_same_handle_if_they_have_the_same_snapshot(values, shares):
    interner, found = Interner(Scope(), shares=shares), []
    for value in values:
        interner.begin()
        [interned], snapshot = interner.handles([[value]]), Freezer().freeze([value])
        assert snapshot == interner.snapshots_of([interned])[0] == Freezer().freeze(interned.build())
        assert [interned] == interner.handles([interned.build()])
        found.append((interned, snapshot))
    for (interned, snapshot), (other_interned, other_snapshot) in product(found, repeat=2):
        assert (snapshot == other_snapshot) == (interned is other_interned)


@pytest.mark.parametrize(
    "pair_of", [lambda x: [x, x], lambda x: [x, iter(x)], lambda x: [box := Box(x), vars(box)]]
)
def test_an_alias_cannot_be_interned(pair_of):
    interner, value = Interner(Scope(), shares=True), pair_of([1])
    interner.begin()
    interner.handles([value])
    with pytest.raises(NotInternableError):
        interner.end(frozenset())


def proof_of(definitions, statement):
    namespace = {"__name__": "model_under_proof"}
    exec(f"{definitions}\ndef step(x):\n    {statement}", namespace)  # noqa: S102  # the model
    return Proof([namespace["step"]])


@pytest.mark.parametrize(
    ("definitions", "statement"),
    [
        ("", "return sorted(x.items), len(x), type(x).__name__"),
        ("import itertools, math", "return math.floor(sum(itertools.chain(x)))"),
        ("from collections import Counter, deque", "return Counter(deque(x))"),
        ("from copy import deepcopy\nTABLE = {'a': [lambda y: y]}", "return deepcopy(TABLE)"),
        ("from seatrial import choose, require", "require(choose(x))"),
    ],
)
def test_pure_code_is_proved(definitions, statement):
    assert proof_of(definitions, statement).holds


@pytest.mark.parametrize(
    ("definitions", "statement"),
    [
        ("import time", "return time.time()"),
        ("from random import random", "return random()"),
        ("from time import time\nTABLE = {'now': [time]}", "return TABLE"),
        ("from time import time\ndef helper(now=time): return now()", "return helper()"),
        ("from time import time\nclass Stamp:\n    def __lt__(self, other): return time()", "return Stamp()"),
        ("from time import time\ndef f(): pass\nf.clock = time", "return f.clock()"),
        ("from functools import partial\nREAD = partial(open, 'f')", "return READ()"),
        ("from functools import cache\n@cache\ndef f(): return []", "return f()"),
        ("import operator", "return operator.attrgetter(x)(x)"),
        ("from operator import is_", "return is_(*x)"),
        ("", "import os"),
        ("", "global y; y = 1"),
        ("", "return getattr(x, 'a')"),
        ("", "return step.__globals__"),
        ("", "return (y for y in x).gi_frame"),
        ("raw = object.__getattribute__", "return raw(x, 'a')"),
    ],
)
def test_code_that_can_reach_anything_else_is_not_proved(definitions, statement):
    assert not proof_of(definitions, statement).holds


def test_a_change_that_another_step_undoes_is_refused():
    """The two steps of a state run in one batch, after which the class is as it was."""

    class Flags:
        is_set = False

    class Node(Process):
        count = 0

        @may
        def first(self):
            Flags.is_set = True

        @may
        def second(self):
            self.count, Flags.is_set = int(Flags.is_set), False

    with pytest.raises(WrongUsage, match=r"it changes the global Flags\.is_set"):
        search(lambda: System(node=Node()), engines=[COMPILED])


def test_a_change_that_cannot_be_repeated_is_refused():
    """The slow path runs the step again, and finds the iterator exhausted."""
    numbers = iter([1])

    class Node(Process):
        count = 0

        @may
        def take(self):
            self.count = next(numbers, 0)

    with pytest.raises(WrongUsage, match="it changes the global numbers"):
        search(lambda: System(node=Node()), engines=[COMPILED])


class Ledger(Process):
    mode = 0
    rare = [0]  # noqa: RUF012  # a default of a process
    boxes = UnorderedDict()

    @may
    def switch(self):
        self.mode = (self.mode + 1) % 3

    @may
    def touch(self):
        """Its footprint grows after results have been memoized."""
        if self.mode == 2:
            self.rare[0] = 1 - self.rare[0]

    @may
    def store(self):
        key = choose("ab")
        require(key not in self.boxes)
        self.boxes[key] = Box({choose([0, 1])})

    @may
    def merge(self):
        for box in self.boxes.values():
            box.x |= {self.rare[0]}


def test_both_paths_give_the_same_counterexample(monkeypatch):
    def is_mixed(ledger):
        return (
            ledger.mode != 1 or ledger.rare == [0] or [box.x for box in ledger.boxes.values()] != [{0, 1}] * 2
        )

    def outcome():
        report = search(lambda: System(ledger=Ledger()), always=is_mixed, engines=[COMPILED])
        return report.trace.id, report.trace.finding, counts(report), steps(report)

    direct = outcome()
    monkeypatch.setattr("seatrial.objects.guard.runner.MAX_POLLS", 0)
    assert direct == outcome()


def test_results_survive_the_memory_bounds(monkeypatch):
    expected = counts(search(lambda: System(ledger=Ledger()), always=lambda ledger: len(ledger.boxes) < 3))
    for name in (
        "copying.interning.MAX_INTERNED",
        "copying.copier.MAX_INTERNED_STATES",
        "steps.fast_path.MAX_RESULTS",
    ):
        monkeypatch.setattr(f"seatrial.objects.{name}", 2)
    monkeypatch.setattr("seatrial.objects.steps.reaction.MAX_KEPT", 2)
    assert expected == counts(
        search(lambda: System(ledger=Ledger()), always=lambda ledger: len(ledger.boxes) < 3)
    )
    assert expected[0] == 3 * 2 * 4 * 4  # each box is absent, {0}, {1} or {0, 1}


def voters(record):
    class Poll(Process):
        voters = frozenset("abc")
        votes = None

        @may
        def vote(self):
            require(self.votes is None)
            self.votes = record([(voter, choose([0, 1, voter])) for voter in self.voters])

    return lambda: System(poll=Poll())


@pytest.mark.parametrize("record", [sorted, frozenset, dict])
def test_choose_in_a_loop_over_a_set(record):
    if record is sorted:
        record = lambda pairs: sorted(pairs, key=lambda pair: pair[0])  # noqa: E731
    assert (1 + 3**3, 3**3) == counts(search(voters(record)))


def test_choose_in_a_loop_over_a_set_is_refused_if_the_order_shows():
    with pytest.raises(WrongUsage, match="depends on the iteration order of a set"):
        search(voters(list))


class Tagged(Entry):
    """It may assign attributes that are not fields."""


@dataclass(frozen=True, eq=False)
class Token:
    def __hash__(self):
        return 0


@pytest.mark.parametrize("cls", [Tagged, Token])
def test_instances_that_can_differ_are_not_shared(cls):
    interner = Interner(Scope(), shares=True)
    [interned] = interner.handles([[cls(0) if cls is Tagged else cls()]])
    assert interned.build()[0] is not interned.build()[0]


class Toggle(Process):
    is_on = False

    @may
    def flip(self):
        self.is_on = not self.is_on


def test_a_set_of_processes_as_a_parameter_has_no_order():
    def starts_with_the_first(toggles: set[Toggle]):
        return str(next(iter(toggles))) == "node1"

    with pytest.raises(WrongUsage, match="depends on the iteration order of a set"):
        search(lambda: System(nodes=[Toggle(), Toggle()]), always=starts_with_the_first, engines=[COMPILED])


def was_off(seen, node):
    seen.append(node.is_on)
    return not seen[0]


class Watcher:
    def __init__(self):
        self.seen = []

    def __call__(self, node):
        return was_off(self.seen, node)


@pytest.mark.parametrize("make", [Watcher, lambda: Watcher().__call__, lambda: partial(was_off, [])])
def test_a_property_keeps_nothing_from_one_state_to_the_next(make):
    with pytest.raises(WrongUsage, match="it changes the object that it is bound to"):
        search(lambda: System(node=Toggle()), always=make(), engines=[COMPILED])


def test_a_disabled_step_does_not_stop_its_process():
    class Node(Process):
        count = 0

        @may
        def first(self):
            self.is_stopped = True
            require(self.count > 5)

        @may
        def second(self):
            require(not self.is_stopped)
            self.count = 1

    assert counts(search(lambda: System(node=Node()), engines=[COMPILED])) == (2, 1)


def test_choosing_from_a_generator_over_a_set_needs_no_other_orders(capsys):
    class Picker(Process):
        names = frozenset("abcd")
        picked = None

        @may
        def pick(self):
            require(self.picked is None)
            print("run")  # noqa: T201  # counts the runs
            self.picked = choose(name * 2 for name in self.names if name != "a")

    assert counts(search(lambda: System(picker=Picker()), engines=[COMPILED])) == (4, 3)
    assert capsys.readouterr().out.count("run") == 3


def test_equal_options_of_different_types_stay_distinct():
    class Picker(Process):
        picked = None

        @may
        def pick(self):
            require(self.picked is None)
            self.picked = (
                choose([(0, "a"), (1, "a")]),
                choose([(False, "a"), (True, "a")]),
                choose([1, True, 1.0]),
            )

    assert counts(search(lambda: System(picker=Picker()))) == (13, 12)


def test_a_shared_field_that_only_other_classes_assign_stays_on_the_fast_path(capsys):
    class Memory(Shared):
        count = 0

    class Writer(Process):
        memory: Memory

        @may
        def add(self):
            require(self.memory.count < 10)
            print("run")  # noqa: T201  # counts the runs
            self.memory.count += 1

    assert counts(search(lambda: System(memory=Memory(), writer=Writer()), engines=[COMPILED])) == (11, 10)
    assert capsys.readouterr().out.count("run") < 15  # the slow path would run it again, which gives 20
