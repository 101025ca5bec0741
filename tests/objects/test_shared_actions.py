"""An action of a shared object runs as it would in a process, even if it uses other shared objects."""

import pytest
from hypothesis import settings

from seatrial import CheckFailed, Fuzz, Process, Shared, System, choose, may, require, scenario, will
from seatrial.checker.check import check
from seatrial.checker.search.compiled import search as compiled
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.trace.replay import replay


@pytest.fixture(params=["compiled", "leaves", REFERENCE])
def engine(request, monkeypatch):
    if request.param == "leaves":
        monkeypatch.setattr(compiled, "MIN_LOCAL_STATES", 0)
        monkeypatch.setattr(compiled, "MAX_RUNS_PER_REACTION", 10**9)
    return Engine(REFERENCE) if request.param == REFERENCE else Engine()


class Cell(Shared):
    value = 0


class Row(Shared):
    cell: Cell
    writes = 0


class Reader(Process):
    cell: Cell
    seen = 0

    @may
    def read(self):
        self.seen = self.cell.value


def table_model(base, limit, *, is_nested, **options):
    """Return a model whose table is a `base`, and counts the cell up to 3. It must stay within `limit`."""

    class Flat(base):
        cell: Cell

        @will
        def add(self):
            require(self.cell.value < 3)
            self.cell.value = min(3, self.cell.value + choose([1, 2]))

    class Nested(base):
        row: Row

        @will
        def add(self):
            while self.row.cell.value < 3:
                self.row.cell.value += 1
                yield
                self.row.writes += 1

    @scenario
    def model():
        table = Nested() if is_nested else Flat()
        return System(cell=Cell(), table=table, row=Row(), reader=Reader(), **options)

    @model.always
    def within_limit(reader):
        return reader.seen <= limit

    @model.eventually
    def is_full(cell):
        return cell.value == 3

    return model


@pytest.mark.quick
@pytest.mark.parametrize("options", [{}, {"anonymous_messages": True}], ids=["plain", "anonymous"])
@pytest.mark.parametrize("is_nested", [False, True])
@pytest.mark.parametrize(("limit", "verdict"), [(2, "violated"), (3, "holds")])
def test_it_has_the_states_of_the_same_action_in_a_process(limit, verdict, is_nested, options, engine):
    expected = check(table_model(Process, limit, is_nested=is_nested, **options), engine=engine)
    report = check(table_model(Shared, limit, is_nested=is_nested, **options), engine=engine)
    assert verdict == expected.verdict == report.verdict
    assert expected.result.states == report.result.states
    assert expected.result.transitions == report.result.transitions
    if verdict == "violated":
        assert replay(report.trace).finding is not None


def test_fuzzing_takes_it():
    class TestTable(Fuzz):
        scenario = table_model(Shared, 2, is_nested=True)
        settings = settings(derandomize=True, database=None)

    with pytest.raises(CheckFailed, match="within-limit"):
        TestTable().test_keeps_its_properties()


class Peer(Shared):
    peer: "Peer"
    value = 0

    @may
    def step(self):
        self.value = choose([1, 2])


class Disk(Shared):
    value = 0

    @may
    def step(self):
        self.value = choose([1, 2])


class User(Process):
    disk: Disk
    value = 0

    @may
    def step(self):
        self.value = choose([1, 2])


NAMESAKES = {
    "peers": lambda: {"a": Peer(), "b": Peer()},
    "user-last": lambda: {"a": Disk(), "b": User()},
    "user-first": lambda: {"a": User(), "b": Disk()},
    "two-users": lambda: {"a": User(), "b": Disk(), "c": User()},
}


@pytest.mark.quick
@pytest.mark.parametrize("name", NAMESAKES)
def test_actions_of_one_name_each_keep_their_own_choices(name, engine):
    @scenario
    def model():
        return System(**NAMESAKES[name]())

    @model.always
    def is_small(a):
        return a.value <= 2

    # Each object has three values and four ways to change between them, whatever the others' values are.
    count = len(NAMESAKES[name]())
    result = check(model, engine=engine).result
    assert (3**count, count * 4 * 3 ** (count - 1)) == (result.states, result.transitions)

    @model.always
    def is_not_two(a):
        return a.value != 2

    report = check(model, engine=engine)
    assert "violated" == report.verdict
    assert replay(report.trace).finding is not None


class Bus(Shared):
    listener: "Listener"
    value = 0

    @will
    def step(self):
        require(self.value == 0)
        self.value = choose([1, 2])
        self.listener.hear()


class Listener(Process):
    bus: Bus
    heard = 0

    def hear(self):
        self.heard = choose([self.bus.value, 3])

    @may
    def step(self):
        require(self.heard == 3)
        self.heard = choose([4, 5])


@pytest.mark.quick
def test_a_shared_object_can_send_to_its_own_user_on_an_ordered_link(engine):
    @scenario
    def model():
        return System(bus=Bus(), listener=Listener(), ordered=True)

    @model.eventually
    def is_heard(listener):
        return listener.heard != 0

    # After the start, the bus has one of two values, and the listener has heard 0, that value, 3, 4 or 5.
    report = check(model, engine=engine)
    assert ("holds", 1 + 2 * 5) == (report.verdict, report.result.states)
