"""A run takes its option of `choose` from a known place: that is cheap, and still the right option."""

# ruff: noqa: RUF012  # a list as a default is safe in a process

from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

import pytest
from outcomes import counts, search

from seatrial import Process, System, WrongUsage, choose, initially, may, remote, require, scenario
from seatrial.checker.check import check
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.objects import choose as choosing

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

COUNT = 40


@dataclass(frozen=True)
class Ballot:
    term: int


class Entry(NamedTuple):
    term: int


@dataclass
class Pod:
    node: int


CONSTANT = tuple(map(Ballot, range(COUNT)))

OPTIONS = {
    "range": lambda: range(COUNT),
    "integers": lambda: [*range(COUNT)],
    "generator": lambda: (number for number in range(COUNT)),
    "tuples": lambda: [(number, "a") for number in range(COUNT)],
    "sets": lambda: [{number} for number in range(COUNT)],
    "equal sets": lambda: [{number // 2} for number in range(COUNT)],
    "frozen records": lambda: [Ballot(number) for number in range(COUNT)],
    "records": lambda: [Pod(number) for number in range(COUNT)],
    "constant records": lambda: CONSTANT,
    "set of strings": lambda: {str(number) for number in range(COUNT)},
    "set of records": lambda: {Ballot(number) for number in range(COUNT)},
    "frozenset of named tuples": lambda: frozenset(map(Entry, range(COUNT))),
}


def picker(place, options):
    class Picker(Process):
        value = None

    class Initial(Picker):
        @initially
        def pick(self):
            self.value = choose(options())

    class Action(Picker):
        @may
        def pick(self):
            require(self.value is None)
            self.value = choose(options())

    class Handler(Picker):
        @initially
        def ask(self):
            remote(self).pick()

        def pick(self):
            self.value = choose(options())

    class Thread(Picker):
        @may
        def run(self):
            yield
            self.value = choose(options())

    return {"initially": Initial, "action": Action, "handler": Handler, "thread": Thread}[place]


@pytest.fixture(params=[COMPILED, REFERENCE, "leaves"])
def engine(request, monkeypatch):
    if request.param != "leaves":
        return Engine(request.param)
    monkeypatch.setattr(compiled, "MIN_LOCAL_STATES", 0)
    monkeypatch.setattr(compiled, "MAX_RUNS_PER_REACTION", 10**9)
    return Engine()


@pytest.mark.parametrize(
    ("place", "kind", "engine"),
    [
        # The engines only repeat the runs, so what varies with them is the place and not the kind.
        *(("action", kind, COMPILED) for kind in OPTIONS),
        *(
            (place, "set of records", engine)
            for place in ("initially", "handler", "thread")
            for engine in (COMPILED, REFERENCE, "leaves")
        ),
        ("action", "sets", REFERENCE),
        ("action", "sets", "leaves"),
    ],
    indirect=["engine"],
)
def test_only_a_few_runs_go_through_all_options(place, kind, engine, monkeypatch):
    # A cache of size 0 counts calls. A wrapper that was defined here would be guarded as the model's code.
    counters = {
        name: lru_cache(0)(getattr(choosing, name)) for name in ("_cached_options", "members", "_at_place")
    }
    for name, counter in counters.items():
        monkeypatch.setattr(choosing, name, counter)
    cls = picker(place, OPTIONS[kind])
    report = check(scenario(lambda: System(picker=cls())), engine=engine)
    distinct = COUNT // 2 if kind == "equal sets" else COUNT
    assert distinct + (place != "initially") == report.result.states
    passes, sorts, runs = (counter.cache_info().misses for counter in counters.values())
    assert runs >= COUNT - 1
    assert 1 <= passes + sorts < COUNT / 2


def test_the_leaf_search_does_not_repeat_an_initial_choice(monkeypatch):
    monkeypatch.setattr(compiled, "MIN_LOCAL_STATES", COUNT // 2)
    monkeypatch.setattr(compiled, "MAX_RUNS_PER_REACTION", 10**9)
    counter = lru_cache(0)(choosing._at_place)  # called once in each run but the first
    monkeypatch.setattr(choosing, "_at_place", counter)

    class Starter(picker("initially", OPTIONS["sets"])):
        is_started = False

        @may
        def start(self):
            self.is_started = True

    report = check(scenario(lambda: System(starter=Starter())), engine=Engine())
    assert 2 * COUNT == report.result.states
    assert COUNT - 1 <= counter.cache_info().misses < 1.5 * COUNT


def test_a_memoized_run_does_not_stand_for_an_equal_option_at_another_place(engine):
    """Choosing [0] means the second list after [[1], [0]], and the first one after [[0], [0]]."""

    class Filler(Process):
        rows = [[1], [0]]
        is_done = False

        @may
        def clear(self):
            require(not self.is_done)
            self.rows[0][0] = 0

        @may
        def fill(self):
            require(not self.is_done)
            choose([self.rows[0], self.rows[1]])[0] = 2
            self.is_done = True

    report = check(scenario(lambda: System(filler=Filler())), engine=engine)
    assert (5, 5) == counts(report)


class Strict:
    """A class whose __eq__ expects another instance."""

    def __init__(self, term):
        self.term = term

    def __hash__(self):
        return self.term

    def __eq__(self, other):
        return self.term == other.term


class ByAddress:
    def __init__(self, term):
        self.term = term


@pytest.mark.parametrize(
    "options",
    [
        lambda: {-1, -2, 0},  # the first two have the same hash
        lambda: {Strict(1), Strict(2), Strict(3)},
        lambda: {ByAddress(1), ByAddress(2), ByAddress(3)},
        lambda: list({"a", "b", "c"}),  # each order of the set moves them
    ],
)
def test_an_option_that_is_not_found_at_its_place_is_still_taken(options):
    cls = picker("action", options)
    assert (4, 3) == counts(search(lambda: System(picker=cls())))


def test_options_that_depend_on_the_order_of_a_set_are_refused():
    cls = picker("action", lambda: ["x", "y", next(iter({"a", "b"}))])
    with pytest.raises(WrongUsage, match="iteration order"):
        search(lambda: System(picker=cls()))


def test_a_run_that_modifies_constant_options_is_refused():
    options = [{number} for number in range(COUNT)]

    class Spoiler(Process):
        @may
        def spoil(self):
            if (members := choose(options)) == {COUNT - 1}:
                members.clear()

    with pytest.raises(WrongUsage, match="options"):
        search(lambda: System(spoiler=Spoiler()))
