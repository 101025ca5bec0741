"""Threads with helpers, decorators, inheritance and references to shared fields."""

# ruff: noqa: RUF012  # each process gets its own copy of a default

import threading
from collections import OrderedDict, deque
from contextlib import contextmanager
from functools import wraps

import pytest

from seatrial import Process, Shared, System, check, may, require, scenario, will
from seatrial.core.errors import WrongUsage
from seatrial.objects.steps.actions import compile_system

pytestmark = pytest.mark.slow


def final_logs(**processes):
    """Return the log of the process `thread` in each state in which it has returned."""
    system = System(**processes)
    core = compile_system(system)
    states, logs = [core.initial()], set()
    for state in states:
        errors = [local.error for local in state.locals if hasattr(local, "error")]
        if errors:
            logs.update(errors)
            continue
        thread = system.thaw([state.locals[0]])["thread"]
        if thread.at == "done":
            logs.add(tuple(thread.log))
        states.extend(after for _, after, _ in core.actions(state) if after not in states)
    return logs


def returning(method):
    @wraps(method)
    def wrapper(self):
        self.log.append("called")
        return method(self)

    return wrapper


def delegating(method):
    def wrapper(*args, **kwargs):
        args[0].log.append("called")
        yield from method(*args, **kwargs)

    return wrapper


@pytest.mark.parametrize("decorator", [returning, delegating])
@pytest.mark.parametrize("is_outside", [False, True])
def test_a_decorator_runs_once(decorator, is_outside):
    class Thread(Process):
        log = deque()

        def run(self):
            for index in range(2):
                yield
                self.log.append(index)

        run = decorator(will(run)) if is_outside else will(decorator(run))

    assert {("called", 0, 1)} == final_logs(thread=Thread())


def test_mixins_super_and_variables_named_like_fields():
    class Mixin:
        @will
        def run(self):
            log = at = 1
            yield "inner"
            self.log.extend(log + at + len(self.log) for _ in range(1))

    class Base(Mixin, Process):
        def __init__(self):
            self.log = []

    class Twice(Base):
        def run(self):
            yield from super().run()
            match self.log:
                case [first]:
                    yield from super().run()
                    self.log.append(first)

    assert {(2,)} == final_logs(thread=Base())
    assert {(2, 3, 2)} == final_logs(thread=Twice())


class Memory(Shared):
    data: object


def race(data, iterate, change):
    class Reader(Process):
        memory: Memory
        log = ()

        @will
        def run(self):
            for item in iterate(self.memory.data):
                self.log += (item,)
                yield

    class Writer(Process):
        memory: Memory

        @may
        def run(self):
            yield
            change(self.memory.data)

    return final_logs(thread=Reader(), writer=Writer(), memory=Memory(data))


@pytest.mark.parametrize(
    ("data", "iterate", "change"),
    [
        ({"a": 1, "b": 0}, lambda d: d.values(), lambda d: d.update(a=0, b=1)),
        ({"a": 1, "b": 0}, lambda d: enumerate(d.items()), lambda d: d.update(a=0, b=1)),
        ({"a": 1, "b": 0}, lambda d: d, lambda d: d.pop("b")),
        (OrderedDict(a=1, b=0), lambda d: d.items(), lambda d: d.update(c=1)),
        (deque([1, 2]), lambda d: d, lambda d: d.pop()),
        ([1, 2], enumerate, lambda d: d.insert(0, 0)),
        ([1, 2, 3], reversed, lambda d: (d.pop(), d.pop())),
        ([1, 2], lambda d: zip(d, "ab", strict=True), lambda d: d.reverse()),
    ],
)
def test_a_loop_sees_changes_to_a_shared_container(data, iterate, change):
    expected = set()
    for change_at in range(5):
        live, log = data.copy(), []
        if not change_at:
            change(live)
        try:
            for item in iterate(live):
                log.append(item)
                if len(log) == change_at:
                    change(live)
            expected.add(tuple(log))
        except RuntimeError:
            expected.add("error")
    assert expected == {"error" if "RuntimeError" in log else log for log in race(data, iterate, change)}


def test_a_reference_to_a_reassigned_field_is_rejected():
    class Table(Shared):
        rows = deque()

    class Thread(Process):
        table: Table

        @will
        def run(self):
            rows = self.table.rows
            yield
            self.table.rows = rows.copy()

    with pytest.raises(WrongUsage, match=r"thread\.rows .* copy"):
        check(scenario(lambda: System(table=Table(), thread=Thread())))


@pytest.mark.parametrize("is_atomic", [True, False])
def test_a_lock_made_of_helpers(is_atomic):
    class Lock(Shared):
        is_held = False

        def acquire(self):
            yield "waiting"
            require(not self.is_held)
            if not is_atomic:
                yield
            self.is_held = True

    class Thread(Process):
        lock: Lock

        @will
        def run(self):
            try:
                yield from self.lock.acquire()
                yield "inside"
            finally:
                yield
                self.lock.is_held = False

    @scenario
    def locking():
        return System(lock=Lock(), threads=[Thread(), Thread()])

    @locking.always
    def exclusive(a: Thread, b: Thread):
        return not a.at == b.at == "inside"

    @locking.sometimes
    def waits(thread: Thread):
        return thread.at == "waiting"

    check(locking, violates=None if is_atomic else "exclusive")


@pytest.mark.filterwarnings("error::pytest.PytestUnraisableExceptionWarning")
def test_a_generator_context_manager_is_rejected_with_a_remedy():
    class Thread(Process):
        is_held = False

        @contextmanager
        def _holding(self):
            try:
                yield
            finally:
                self.is_held = False

        @will
        def run(self):
            with self._holding():
                yield

    with pytest.raises(WrongUsage, match=r"generator _holding .* __enter__"):
        check(scenario(lambda: System(thread=Thread())))


def test_a_threading_lock_is_held_across_a_yield():
    class Guarded(Shared):
        def __init__(this):  # noqa: N805  # the first parameter need not be called self
            this.lock, this.users = threading.Lock(), 0

    class Thread(Process):
        memory: Guarded
        log = ()

        @will
        def run(self):
            require(not self.memory.lock.locked())
            with self.memory.lock:
                self.memory.users += 1
                yield
                self.log = (self.memory.users,)
                self.memory.users -= 1

    assert {(1,)} == final_logs(thread=Thread(), other=Thread(), memory=Guarded())
