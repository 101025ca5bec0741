"""Small systems of which an engine once said the wrong thing, mostly that they hold.

Each is as small as it can be, and has the verdict that plain Python gives it; both engines say the same.
"""

from collections.abc import Callable
from itertools import count
from typing import Any, Literal

import pytest

from seatrial import Process, Shared, System, WrongUsage, may, require, timeout, will
from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.objects.scenario import Scenario

HOLDS = "holds"

# One list in two fields


class Batcher(Process):
    """The list that it fills is in its history, too."""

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


# Values that Python takes to be equal, and the order of a dict


class Writer(Process):
    found: Any = 0
    first = ""
    ages = {}  # type: ignore[var-annotated]  # noqa: RUF012  # as above

    @may
    def find(self, which: Literal[0, 1, 2]) -> None:
        require(not self.found)
        self.found = (1, True, 1.0)[which]

    @may
    def meet(self, who: Literal["ann", "bob"]) -> None:
        self.ages.setdefault(who, 1)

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


# Two classes with equal names of what they do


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


def only_may(one: Process) -> bool:
    return type(one) is May or not one.is_done


class Courier(Process):
    is_done = False

    @may
    def deliver(self) -> None:
        self.is_done = True


class Teller(Process):
    hearer: "Hearer"
    has_told = is_early = False

    @will
    def tell(self) -> None:
        require(not self.has_told)
        self.has_told = True
        self.hearer.hear()

    @may
    def retry(self) -> None:
        require(self.has_told)
        self.is_early = True


class Hearer(Process):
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
    """It is tossed again and again, and may never show heads."""

    has_won = False
    tosses = 0

    @will
    def toss(self, heads: bool) -> None:  # noqa: FBT001  # the outside chooses
        require(not self.has_won)
        self.has_won = heads
        self.tosses = (self.tosses + 1) % 3


# What a process cannot do: with what else it could be, the property would hold


class Registry:
    leader: str | None = None


REGISTRY, NUMBERS = Registry(), count()


class Cheat(Process):
    hearer: Hearer
    is_bad = False
    names = {"ann", "bob", "cat"}  # noqa: RUF012  # as above
    fixed = frozenset(names)


def changes_singleton(_: Cheat) -> None:
    REGISTRY.leader = "me"


def changes_class(_: Cheat) -> None:
    Registry.leader = "me"


def counts_for_all(one: Cheat) -> None:
    one.is_bad = next(NUMBERS) > 1


def takes_any(one: Cheat) -> None:
    one.is_bad = next(iter(one.names - {"cat"})) == "ann"


def takes_any_fixed(one: Cheat) -> None:
    one.is_bad = next(iter(one.fixed)) == "ann"


def uses_answer(one: Cheat) -> None:
    one.is_bad = one.hearer.hear() == 3  # type: ignore[func-returns-value]


def hides_mistake(one: Cheat) -> None:
    try:
        one.is_bad = one.hearer.has_heard
    except Exception:  # noqa: BLE001  # what is tested
        one.names.clear()


def sends_private(one: Cheat) -> None:
    one.hearer._hear()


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


def cheats(does: Callable[[Any], None], told: str) -> tuple[Callable[[], System], str, Any, str]:
    """Return a system in which a process may do that, and the expected error."""
    kind = type("Cheater", (Cheat,), {"go": may(does), "__module__": __name__})
    return lambda: System(p=kind(), hearer=Hearer()), "always", lambda p: not p.is_bad, told


SYSTEMS: dict[str, tuple[Callable[[], System], str, Callable[..., object], str]] = {
    "alias": (lambda: System(p=Batcher()), "always", lambda p: p.history == [[]], "p.history is [[1]]"),
    "alias after its list": (
        lambda: System(p=Batcher()), "always", lambda p: p.batch is not None and p.history == [[]], "history",
    ),
    "alias in a condition": (lambda: System(p=Batcher()), "always", lambda p: not p.has_looked, "is yes"),
    "alias in a step": (lambda: System(p=Batcher()), "each_step", history_stays, "was [[]] and is [[1]]"),
    "alias in the end": (lambda: System(p=Batcher()), "eventually", lambda p: p.history == [[1, 1]], HOLDS),
    "two moments": (lambda: System(p=Batcher()), "each_step", nothing_changes, "p.batch was [] and is [1]"),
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
        lambda: System(a=Courier(), b=Teller(), hearer=Hearer()),
        "eventually", lambda a: a.is_done, "a.is_done is no",
    ),
    "time-out and may": (
        lambda: System(a=Waiter(), b=Teller(), hearer=Hearer()),
        "always", lambda b, hearer: hearer.has_heard or not b.is_early, "b.is_early is yes",
    ),
    "choice": (lambda: System(p=Coin()), "eventually", lambda p: p.has_won, "p.has_won is no"),
}  # fmt: skip
"""A system, its property, and part of the counterexample's message; or that it holds."""

REFUSED = {
    "singleton": cheats(changes_singleton, "it changes the global REGISTRY"),
    "class": cheats(changes_class, "it changes the global Registry"),
    "counter": cheats(counts_for_all, "it changes the global NUMBERS"),
    "order of a difference": cheats(takes_any, "depends on the iteration order of a set"),
    "order of a frozenset": cheats(takes_any_fixed, "depends on the iteration order of a set"),
    "answer": cheats(uses_answer, "hear to hearer is a message and has no result"),
    "hidden mistake": cheats(hides_mistake, "hearer.has_heard is read by another process"),
    "private message": cheats(sends_private, "_hear is sent to hearer, and is private"),
    "shared by a message": (
        lambda: System(pupil=LearnsMemory(), teacher=Teacher(), memory=Memory(), limits={"messages": 1}),
        "always", lambda pupil: not pupil.has_learned, "memory is shared, but not with this process",
    ),
}  # fmt: skip
"""The same for unsupported usage, with part of the error message."""


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
@pytest.mark.parametrize(("make", "when", "says", "told"), SYSTEMS.values(), ids=SYSTEMS)
def test_verdict(
    make: Callable[[], System], when: str, says: Callable[..., object], told: str, engine: str
) -> None:
    """The verdict is that of plain Python."""
    scenario = Scenario(make)
    getattr(scenario, when)(says)
    report = check(scenario, engine=Engine(engine))
    assert ("holds" if told == HOLDS else "violated") == report.verdict
    assert report.trace is None or told in report.trace.finding


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
@pytest.mark.parametrize(("make", "when", "predicate", "message"), REFUSED.values(), ids=REFUSED)
def test_refusal(make, when, predicate, message, engine):
    """Unsupported usage gets no verdict, and the error has the file and the line."""
    scenario = Scenario(make)
    getattr(scenario, when)(predicate)
    with pytest.raises(WrongUsage, match=rf"{message}.*\(test_once_held.py, line \d+\)"):
        check(scenario, engine=Engine(engine))
