"""Regression tests: minimal systems that an engine once gave the wrong verdict, usually a false HOLDS.

Both engines must give the verdict that plain Python semantics imply.
"""

# ruff: noqa: RUF012  # each process gets its own copy of a default

from collections.abc import Callable
from itertools import count
from typing import Any, Literal

import pytest

from seatrial import Process, Shared, System, WrongUsage, may, require, timeout, will
from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.objects.scenario import Scenario

pytestmark = pytest.mark.slow

HOLDS = "holds"

# One list in two fields


class Batcher(Process):
    """`history` holds an alias of `batch`."""

    def __init__(self) -> None:
        self.batch: list[int] = []
        self.history = [self.batch]
        self.has_looked = False

    @will
    def put(self) -> None:
        require(len(self.batch) < 2)
        self.batch.append(1)

    @may
    def look(self) -> None:
        require(self.history != [[]] and not self.has_looked)
        self.has_looked = True


def history_stays(before: Batcher, after: Batcher) -> bool:
    return before.history == after.history


def nothing_changes(before: Batcher, after: Batcher) -> bool:
    return before == after


# Values that compare equal, and dict order


class Writer(Process):
    found: Any = 0
    first = ""
    ages = {}  # type: ignore[var-annotated]

    @may
    def find(self, index: Literal[0, 1, 2]) -> None:
        require(not self.found)
        self.found = (1, True, 1.0)[index]

    @may
    def meet(self, name: Literal["ann", "bob"]) -> None:
        self.ages.setdefault(name, 1)

    @may
    def pick(self) -> None:
        require(len(self.ages) == 2)
        self.first = next(iter(self.ages))


class Owned(Process):
    peer: "Owned"
    owner: Any = None

    @may
    def by_process(self) -> None:
        self.owner = self.peer

    @may
    def by_name(self) -> None:
        self.owner = "b"


# Actions with the same name in different classes


class Will(Process):
    is_done = False

    @will
    def step(self) -> None:
        self.is_done = True


class May(Process):
    is_done = False

    @may
    def step(self) -> None:
        self.is_done = True


def only_may(process: Process) -> bool:
    return type(process) is May or not process.is_done


class Courier(Process):
    is_done = False

    @may
    def deliver(self) -> None:
        self.is_done = True


class Sender(Process):
    receiver: "Receiver"
    has_sent = is_early = False

    @will
    def notify(self) -> None:
        require(not self.has_sent)
        self.has_sent = True
        self.receiver.hear()

    @may
    def retry(self) -> None:
        require(self.has_sent)
        self.is_early = True


class Receiver(Process):
    has_heard = False

    def hear(self) -> None:
        self.has_heard = True

    def _hear(self) -> None:
        self.hear()


class Waiter(Process):
    is_over = False

    @timeout
    def retry(self) -> None:
        require(not self.is_over)
        self.is_over = True


class Coin(Process):
    """Can be tossed forever without showing heads."""

    has_won = False
    tosses = 0

    @will
    def toss(self, heads: bool) -> None:  # noqa: FBT001  # chosen by the checker
        require(not self.has_won)
        self.has_won = heads
        self.tosses = (self.tosses + 1) % 3


# Unsupported usage that would give a false HOLDS if it went undetected


class Registry:
    leader: str | None = None


REGISTRY, COUNTER = Registry(), count()


class Invalid(Process):
    receiver: Receiver
    is_bad = False
    names = {"ann", "bob", "cat"}
    fixed = frozenset(names)


def changes_singleton(_: Invalid) -> None:
    REGISTRY.leader = "me"


def changes_class(_: Invalid) -> None:
    Registry.leader = "me"


def advances_global_counter(process: Invalid) -> None:
    process.is_bad = next(COUNTER) > 1


def depends_on_set_order(process: Invalid) -> None:
    process.is_bad = next(iter(process.names - {"cat"})) == "ann"


def depends_on_frozenset_order(process: Invalid) -> None:
    process.is_bad = next(iter(process.fixed)) == "ann"


def uses_message_result(process: Invalid) -> None:
    process.is_bad = process.receiver.hear() == 3  # type: ignore[func-returns-value]


def swallows_usage_error(process: Invalid) -> None:
    try:
        process.is_bad = process.receiver.has_heard
    except Exception:  # noqa: BLE001  # the behaviour under test
        process.names.clear()


def sends_private(process: Invalid) -> None:
    process.receiver._hear()


class Memory(Shared):
    count = 0


class LearnsMemory(Process):
    has_learned = False

    def learn(self, memory: Memory) -> None:
        memory.count += 1
        self.has_learned = True


class Teacher(Process):
    pupil: LearnsMemory
    memory: Memory

    @may
    def teach(self) -> None:
        self.pupil.learn(self.memory)


def invalid_case(action: Callable[[Any], None], expected: str) -> tuple[Callable[[], System], str, Any, str]:
    """Return a test case in which a process has `action`, and the error contains `expected`."""
    cls = type("WithAction", (Invalid,), {"go": may(action), "__module__": __name__})
    return lambda: System(p=cls(), receiver=Receiver()), "always", lambda p: not p.is_bad, expected


SYSTEMS: dict[str, tuple[Callable[[], System], str, Callable[..., object], str]] = {
    "alias": (lambda: System(p=Batcher()), "always", lambda p: p.history == [[]], "p.history is [[1]]"),
    "alias after its list": (
        lambda: System(p=Batcher()), "always", lambda p: p.batch is not None and p.history == [[]], "history",
    ),
    "alias in a condition": (lambda: System(p=Batcher()), "always", lambda p: not p.has_looked, "is yes"),
    "alias in a step": (lambda: System(p=Batcher()), "each_step", history_stays, "was [[]] and is [[1]]"),
    "alias in liveness": (lambda: System(p=Batcher()), "eventually", lambda p: p.history == [[1, 1]], HOLDS),
    "step changes": (lambda: System(p=Batcher()), "each_step", nothing_changes, "p.batch was [] and is [1]"),
    "1": (lambda: System(p=Writer()), "always", lambda p: repr(p.found) != "1", "p.found is 1"),
    "True": (lambda: System(p=Writer()), "always", lambda p: p.found is not True, "p.found is yes"),
    "1.0": (lambda: System(p=Writer()), "always", lambda p: repr(p.found) != "1.0", "p.found is 1.0"),
    "first in a dict": (lambda: System(p=Writer()), "always", lambda p: p.first != "ann", "is ann"),
    "last in a dict": (lambda: System(p=Writer()), "always", lambda p: p.first != "bob", "is bob"),
    "name of a process": (
        lambda: System(a=Owned(), b=Owned()),
        "always", lambda a: not isinstance(a.owner, str), "a.owner is b",
    ),
    "class of a process": (lambda: System(a=May(), b=Will()), "always", only_may, "b.is_done is yes"),
    "will and may": (lambda: System(a=May(), b=Will()), "eventually", lambda a: a.is_done, "a.is_done is no"),
    "deliver": (
        lambda: System(a=Courier(), b=Sender(), receiver=Receiver()),
        "eventually", lambda a: a.is_done, "a.is_done is no",
    ),
    "timeout and may": (
        lambda: System(a=Waiter(), b=Sender(), receiver=Receiver()),
        "always", lambda b, receiver: receiver.has_heard or not b.is_early, "b.is_early is yes",
    ),
    "choice": (lambda: System(p=Coin()), "eventually", lambda p: p.has_won, "p.has_won is no"),
}  # fmt: skip
"""System, property kind, predicate, and either part of the violation message or HOLDS."""

REJECTED = {
    "singleton": invalid_case(changes_singleton, "it changes the global REGISTRY"),
    "class": invalid_case(changes_class, "it changes the global Registry"),
    "counter": invalid_case(advances_global_counter, "it changes the global COUNTER"),
    "set difference order": invalid_case(depends_on_set_order, "depends on the iteration order of a set"),
    "frozenset order": invalid_case(depends_on_frozenset_order, "depends on the iteration order of a set"),
    "message result": invalid_case(uses_message_result, "hear to receiver is a message and has no result"),
    "swallowed error": invalid_case(swallows_usage_error, "receiver.has_heard is read by another process"),
    "private message": invalid_case(sends_private, "_hear is sent to receiver, and is private"),
    "shared by a message": (
        lambda: System(pupil=LearnsMemory(), teacher=Teacher(), memory=Memory(), limits={"messages": 1}),
        "always", lambda pupil: not pupil.has_learned, "memory is shared, but not with this process",
    ),
}  # fmt: skip
"""The same for unsupported usage, with part of the error message."""


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
@pytest.mark.parametrize(("make", "kind", "predicate", "expected"), SYSTEMS.values(), ids=SYSTEMS)
def test_verdict(
    make: Callable[[], System], kind: str, predicate: Callable[..., object], expected: str, engine: str
) -> None:
    scenario = Scenario(make)
    getattr(scenario, kind)(predicate)
    report = check(scenario, engine=Engine(engine))
    assert ("holds" if expected == HOLDS else "violated") == report.verdict
    assert report.trace is None or expected in report.trace.finding


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
@pytest.mark.parametrize(("make", "kind", "predicate", "message"), REJECTED.values(), ids=REJECTED)
def test_unsupported_usage_is_rejected(make, kind, predicate, message, engine):
    """There is no verdict, and the error gives the file and line."""
    scenario = Scenario(make)
    getattr(scenario, kind)(predicate)
    with pytest.raises(WrongUsage, match=rf"{message}.*\(test_regressions.py, line \d+\)"):
        check(scenario, engine=Engine(engine))
