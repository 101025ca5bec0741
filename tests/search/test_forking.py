"""Evaluating steps in several processes gives the same results as one, and leaves no process behind."""

import os
import signal
import subprocess
import sys
import threading
from dataclasses import dataclass
from enum import Enum
from functools import cache
from itertools import count
from typing import Literal

import psutil
import pytest

from seatrial import Process, Shared, System, WrongUsage, choose, may, require, scenario
from seatrial.checker.check import check
from seatrial.checker.search.compiled import forking
from seatrial.checker.search.compiled.transfer import Transfer
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Verdict
from seatrial.core.parallel import Job
from seatrial.core.process import UNDECIDED
from seatrial.support import platform

pytestmark = [
    pytest.mark.skipif(not platform.affordable_forks(), reason="evaluation does not fork here"),
    pytest.mark.filterwarnings("ignore::seatrial.ModelWarning"),
]


@pytest.fixture(autouse=True)
def no_child_remains():
    process = psutil.Process()
    before = process.children()
    yield
    assert set(process.children()) <= set(before)
    assert not any("memfd:seatrial" in os.path.realpath(file) for file in os.scandir("/proc/self/fd"))


@pytest.fixture
def eager(monkeypatch):
    """Make every query seem to take a second, so that each is a chunk and every batch is worth a fork."""
    monkeypatch.setattr(forking, "thread_time", count().__next__)
    monkeypatch.setattr(forking.ForkingEvaluator, "_adapt", lambda *_, **__: None)
    monkeypatch.setattr(platform, "cpu_count", lambda: 3)


@pytest.fixture
def received(eager, monkeypatch):
    """Let each child finish before its parent starts, and list the results that the parent takes over."""
    start, loads, results = platform.ForkedChild.start, Transfer.loads, []

    def start_and_wait(child, function):
        start(child, function)
        os.waitid(os.P_PID, child._pids[0], os.WEXITED | os.WNOWAIT)

    monkeypatch.setattr(platform.ForkedChild, "start", start_and_wait)
    monkeypatch.setattr(Transfer, "loads", lambda *args: results.append(loads(*args)) or results[-1])
    return results


def run_job(function, size=8, version=lambda: 0, shared=(), workers=2):
    job = Job(lambda items: [*map(function, items)], range(size), shared, version)
    return forking.ForkingEvaluator(workers)._run(1, job)


def with_place(in_child):
    """Return a function that says where an item was evaluated, and calls `in_child` for item 5."""
    parent = os.getpid()

    def function(item):
        if os.getpid() == parent:
            return "parent"
        return in_child() if item == 5 else "child"

    return function


def test_children_return_results_in_order(received):
    sentinel = object()
    assert run_job(lambda item: (item, sentinel), shared=[sentinel], workers=3) == [
        (item, sentinel) for item in range(8)
    ]
    assert len(received) == 7


@pytest.mark.parametrize(
    "trouble",
    [
        lambda: UNDECIDED,
        lambda: 1 / 0,
        object,
        lambda: os.kill(os.getpid(), signal.SIGKILL),
        lambda: sys.exit(1),
        lambda: sys.stdout.write("text"),
    ],
    ids=["undecided", "error", "unsendable", "killed", "exit", "print"],
)
def test_parent_takes_over_from_a_child_in_trouble(received, trouble, capfd):
    assert run_job(with_place(trouble)) == ["parent"] * 6 + ["child"] * 2
    assert capfd.readouterr() == ("", "")


def test_side_effect_is_not_left_to_a_child(received):
    records = []
    results = run_job(with_place(lambda: records.append(1)), version=records.__len__)
    assert results == ["parent"] * 6 + ["child"] * 2


def test_side_effect_in_the_parent_outdates_the_children(received):
    records = []
    run_job(lambda item: item or records.append(1), version=records.__len__)
    assert (records, received) == ([1], [])


def test_child_that_inherits_a_held_lock_blocks_nobody(eager):
    parent, lock = os.getpid(), threading.Lock()
    with lock:
        assert run_job(lambda item: item if os.getpid() == parent else lock.acquire()) == [*range(8)]


def test_interruption_ends_the_children(eager):
    parent = os.getpid()

    def function(_):
        if os.getpid() == parent:
            raise KeyboardInterrupt
        signal.pause()

    with pytest.raises(KeyboardInterrupt):
        run_job(function, workers=3)


@pytest.mark.parametrize("name", ["fork", "memfd_create"])
def test_failure_to_fork_is_harmless(eager, monkeypatch, name):
    def fail(*_):
        raise BlockingIOError

    monkeypatch.setattr(os, name, fail)
    assert run_job(with_place(str)) == ["parent"] * 8


@pytest.mark.parametrize("name", ["darwin", "win32"])
def test_other_platforms_do_not_fork(monkeypatch, name):
    monkeypatch.setattr(sys, "platform", name)
    assert platform.affordable_forks() == 0


def test_cheap_queries_are_not_offered(monkeypatch):
    monkeypatch.setattr(forking, "thread_time", lambda: 0)
    monkeypatch.setattr(platform, "cpu_count", lambda: 2)
    answers = forking.ForkingEvaluator(2).answer(lambda part, job: [(item, job) for item in part], range(100))
    assert answers == [(item, None) for item in range(100)]


def test_child_ends_with_a_killed_parent_and_repeats_no_output():
    """The child inherits the pipe `keep`, so reading it ends only when the child does."""
    script = """
import os, signal, sys
from seatrial.support.platform import ForkedChild
print("buffered")
child = ForkedChild()
child.start(lambda send: (sys.stdout.flush(), send(b"ready"), signal.pause()))
while not any(child.receive()):
    pass
sys.stdout.flush()
os.kill(os.getpid(), signal.SIGKILL)
"""
    read, keep = os.pipe()
    run = subprocess.run([sys.executable, "-c", script], capture_output=True, pass_fds=[keep], check=False)
    os.close(keep)
    with os.fdopen(read, "rb") as pipe:
        assert (pipe.read(), run.stdout, run.stderr) == (b"", b"buffered\n", b"")


# Whole searches

EMPTY = object()


class Colour(Enum):
    RED = 1
    GREEN = 2


@dataclass
class Parcel:
    colour: Colour
    weight: float


class Tally(Shared):
    sent = 0


class Box(Process):
    last = EMPTY
    seen = {}  # noqa: RUF012  # each process gets a copy

    def put(self, parcel):
        self.last = choose([parcel, EMPTY])
        self.seen[parcel.colour] = {True, b"x", (Parcel, self.last is EMPTY)}


class Sender(Process):
    box: Box
    tally: Tally

    @may
    def send(self, colour: Colour, weight: Literal[1, 2]):
        require(self.tally.sent < 2)
        self.tally.sent += 1
        self.box.put(Parcel(colour, weight / 2))


def post(invariant, **options):
    @scenario
    def model():
        return System(box=Box(), tally=Tally(), sender=Sender(), **options)

    model.always(invariant)
    return model


def sends_two(tally):
    return tally.sent <= 2


def one_colour(box):
    return len(box.seen) < 2


def summary(model, workers):
    report = check(model, engine=Engine("compiled", workers))
    result = report.result
    return result.verdict, result.states, result.transitions, result.taken, report.trace and report.trace.id


@pytest.mark.parametrize(
    ("invariant", "options", "verdict"),
    [
        (sends_two, {"ordered": True, "losses": 1}, Verdict.HOLDS),
        (sends_two, {"anonymous_messages": True, "stops": 1}, Verdict.HOLDS),
        (one_colour, {}, Verdict.VIOLATED),
    ],
)
def test_search_does_not_depend_on_workers(received, invariant, options, verdict):
    expected = summary(post(invariant, **options), 1)
    assert (expected[0], received) == (verdict, [])
    assert summary(post(invariant, **options), 2) == expected
    assert any(isinstance(result, dict) for chunk in received for result in chunk)  # a step with choices


class Dial(Process):
    position = 0

    @may
    def turn(self, to: Literal[1, 2, 3, 4, 5, 6, 7, 8, 9]):
        require(self.position == 0)
        self.position = to


class Source(Process):
    SPEED: int = 1
    is_ready = False

    @may
    def prepare(self):
        self.is_ready = True

    @may
    def change(self):
        require(self.is_ready)
        setattr(self, "speed".upper(), 2)


class Reading(Dial):
    """Only the last call of the first batch reads the field that a later step changes."""

    source: Source

    @may
    def turn(self, to: Literal[1, 2, 3, 4, 5, 6, 7, 8, 9]):
        require(self.position == 0)
        self.position = self.source.SPEED if to == 9 else to


class Failing(Dial):
    @may
    def turn(self, to: Literal[1, 2, 3, 4, 5, 6, 7, 8, 9]):
        self.position = 1 // (to - 7)


class Caching(Dial):
    """Only the calls for the last two positions show that the cached result varies."""

    @may
    def turn(self, to: Literal[1, 2, 3, 4, 5, 6, 7, 8, 9]):
        require(self.position == 0)
        self.position = to
        if to > 7:
            self._double()

    @cache  # noqa: B019  # the mistake under test
    def _double(self):
        return 2 * self.position


def dial(cls):
    @scenario
    def model():
        return System(dial=cls())

    model.always(in_range)
    return model


def in_range(dial):
    return dial.position < 10


def test_failure_has_the_same_trace(received):
    expected = summary(dial(Failing), 1)
    assert expected[0] is Verdict.VIOLATED
    assert summary(dial(Failing), 2) == expected
    assert received


@pytest.mark.parametrize("workers", [1, 3])
def test_guard_compares_calls_across_processes(received, workers):
    with pytest.raises(WrongUsage, match="its result varies"):
        summary(dial(Caching), workers)


@pytest.mark.parametrize("workers", [1, 3])
def test_reading_a_constant_is_remembered(received, workers):
    @scenario
    def model():
        return System(source=Source(), dial=Reading())

    model.always(in_range)
    with pytest.raises(WrongUsage, match="changes and is read by another process"):
        summary(model, workers)
