"""Random runs find the deadlock of a blocking queue that wakes one waiter. It takes at least 46 steps."""

from collections import deque

import pytest
from hypothesis import settings

from seatrial import CheckFailed, Fuzz, Process, Shared, System, choose, require, scenario, will
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.rare_states import search_rare_states
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.fuzzing.walks import walk

pytestmark = pytest.mark.slow


class Buffer(Shared):
    def __init__(self, capacity):
        self.capacity = capacity
        self.items = deque()
        self.waiting = set()

    def notify(self):
        if self.waiting:
            self.waiting.remove(choose(self.waiting))


class Producer(Process):
    buffer: Buffer

    @will
    def put(self):
        require(self not in self.buffer.waiting)
        if len(self.buffer.items) == self.buffer.capacity:
            self.buffer.waiting.add(self)
        else:
            self.buffer.items.append(self)
            self.buffer.notify()


class Consumer(Process):
    buffer: Buffer

    @will
    def take(self):
        require(self not in self.buffer.waiting)
        if not self.buffer.items:
            self.buffer.waiting.add(self)
        else:
            self.buffer.items.popleft()
            self.buffer.notify()


@scenario
def queue(producers=4, consumers=3, capacity=3):
    return System(
        buffer=Buffer(capacity),
        producers=[Producer() for _ in range(producers)],
        consumers=[Consumer() for _ in range(consumers)],
    )


@queue.always
def someone_awake(buffer, producers, consumers):
    return buffer.waiting != set(producers + consumers)


@pytest.fixture
def full_effort(monkeypatch):
    """Let the search have its greatest effort after only a few runs."""
    monkeypatch.setattr("seatrial.checker.fuzzing.rare_states.EFFORT", 10_000)


@pytest.mark.usefixtures("full_effort")
@pytest.mark.stages("examples", "rare-states")
def test_fuzz_searches_for_rare_states_after_its_examples(tmp_path):

    class Trial(Fuzz):
        scenario = queue
        parameters = {"producers": 3, "consumers": 4}  # noqa: RUF012  # as users write it
        traces = tmp_path
        settings = settings(max_examples=2, stateful_step_count=3, derandomize=True)

    with pytest.raises(CheckFailed, match="someone-awake"):
        Trial().test_keeps_its_properties()


@pytest.mark.usefixtures("full_effort")
def test_a_simulation_searches_for_them_after_its_runs():
    case = make_case(queue, {"producers": 3, "consumers": 4})
    simulation = walk(case.system, case.checked, Plan(runs=10))
    assert ("someone-awake", 10) == (simulation.violation.property, simulation.runs)


def test_a_simulation_that_a_time_limit_ends_searches_too(monkeypatch):
    batches = []
    searches = []
    monkeypatch.setattr("seatrial.support.clock.monotonic", lambda: len(batches))
    monkeypatch.setattr(
        "seatrial.checker.fuzzing.walks.search_rare_states", lambda *_, **__: searches.append(len(batches))
    )
    case = make_case(queue, {"producers": 1, "consumers": 1})
    assert walk(case.system, case.checked, Plan(runs=10**9, seconds=5), batches.append).stopped_by
    assert [3] == searches


def test_the_search_takes_no_action_with_weight_zero():
    case = make_case(queue, {"producers": 2, "consumers": 1, "capacity": 1})
    table = Table(case.system, case.checked)
    search_rare_states(table, {"take": 0}, 5000)
    with pytest.raises(Violated, match="someone-awake"):
        search_rare_states(table, {}, 5000)
