"""Threads: a method with `yield` between its atomic steps does what Python's own generator does."""

import linecache
from itertools import count
from types import SimpleNamespace
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st
from systems import threads

from seatrial import Process, System, check, may, scenario, will
from seatrial.checker.check import check as search
from seatrial.core.errors import WrongUsage
from seatrial.examples import peterson, ticket_lock
from seatrial.objects.actions import compiled
from seatrial.objects.scenario import Scenario
from seatrial.objects.values import Unset


@pytest.mark.parametrize(
    ("thread", "hand"), [(peterson.peterson, threads.flags), (ticket_lock.ticket_lock, threads.tickets)]
)
def test_it_has_the_states_of_the_same_lock_by_hand(thread: Any, hand: Any) -> None:
    """As many states and steps as a method for each step gives; so a variable is forgotten in time."""
    report = check(thread)
    counted = report.result.states, report.result.transitions
    by_hand = search(hand).result
    assert counted == (by_hand.states, by_hand.transitions)


def test_a_run_says_what_each_step_does() -> None:
    """A step is told by its first line, a place by its name or number, a variable as a field."""
    with pytest.raises(AssertionError) as told:
        check(ticket_lock.ticket_lock, mutant=ticket_lock.Careless)
    assert "thread1 goes on: mine = self.memory.next" in str(told.value)
    assert "thread1: at outside → yield 2; mine unset → 0" in str(told.value)


# What Python's generators do


def made(method: str, fields: str = "log = []") -> Any:
    """Return a class of process with a method, whose source is in no file but in Python's cache of lines."""
    text = f"class Made(Process):\n    {fields}\n" + "".join(f"    {line}\n" for line in method.splitlines())
    file = f"made{next(numbers)}.py"
    linecache.cache[file] = (len(text), None, text.splitlines(keepends=True), file)
    names = {"__name__": __name__, "Process": Process, "will": will, "may": may}
    names |= {"Manager": Manager, "helper": helper}
    exec(compile(text, file, "exec"), names)  # noqa: S102  # a class is made of a text to be read again
    return names["Made"]


numbers = count()


def logs_of(process: Process) -> list[list[Any]]:
    """Return the log of a process that is alone, in each state of its only run."""
    system = System(one=process)
    core = compiled(system)
    world, found = core.initial(), []
    while True:
        assert not hasattr(world.locals[0], "error"), world.locals[0]
        found.append(system.thaw([world.locals[0]])["one"].log)
        after = [world for _, world, _ in core.actions(world)]
        if not after:
            return found
        (world,) = after


def indented(lines: list[str]) -> list[str]:
    return [f"    {line}" for line in lines]


LOOPS = {
    "while": ["{i} = 0", "while {i} < 2:", "    {i} += 1"],
    "endless": ["{i} = 0", "while True:", "    {i} += 1", "    if {i} > 2:", "        break"],
    "for": ["for {i}, x in enumerate([x, 3]):"],
    "range": ["for {i} in range(x % 4):"],
}
"""Loops that end, as each counts in a variable of its own."""

CLAUSES = {
    "try": [
        ["try:", "finally:"],
        ["try:", "except KeyError:"],
        ["try:", "except KeyError as error:", "else:", "finally:"],
    ],
    "with": [["with Manager(self.log, x % 2) as y:"], ["with Manager(self.log, 0), Manager(self.log, 1):"]],
}


class Manager:
    def __init__(self, log, suppresses):
        self.log, self.suppresses = log, suppresses

    def __enter__(self):
        self.log.append("enter")
        return 1

    def __exit__(self, cls, *_):
        self.log.append(cls)
        return self.suppresses


def helper(log, count):
    try:
        for index in range(count):
            yield
            if index:
                return (yield from helper(log, count - 1)) + 1
        return 0
    finally:
        yield
        log.append(count)


SIMPLE = (
    *("y = yield from helper(self.log, x % 3)", "f = lambda: x", "self.log.append(f())"),
    *(
        "x += 1",
        "y: int = x",
        "x, y = y, x",
        "y = sum(x for x in range(x % 3))",
        "y = len([x for x in range(3)])",
    ),
    *("self.log.append((1, x, y))", "self.log.append(2)", "yield", "yield", "yield"),
)


@st.composite
def blocks(draw: Any, depth: int = 0, *, in_loop: bool = False) -> list[str]:
    """Return the lines of a little program that ends."""
    lines: list[str] = []
    for _ in range(draw(st.integers(1, 3))):
        kind = draw(
            st.sampled_from(
                ["simple", "simple", "jump", "if", "try", "try", "with", *LOOPS] if depth < 3 else ["simple"]
            )
        )
        if kind == "simple":
            lines.append(draw(st.sampled_from(SIMPLE)))
        elif kind == "jump":
            jump = draw(st.sampled_from(["return", "raise KeyError(x)", *["break", "continue"] * in_loop]))
            lines += [f"if {draw(st.sampled_from(['x % 2', 'y', 'x > y']))}:", f"    {jump}"]
        elif kind in CLAUSES:
            for clause in draw(st.sampled_from(CLAUSES[kind])):
                lines += [clause, *indented(draw(blocks(depth + 1, in_loop=in_loop)))]
        else:
            lines += [line.format(i=f"i{depth}") for line in LOOPS.get(kind, ["if x % 2:"])]
            lines += indented(draw(blocks(depth + 1, in_loop=in_loop or kind != "if")))
            if draw(st.booleans()):
                lines += ["else:", *indented(draw(blocks(depth + 1, in_loop=in_loop)))]
    return lines


LEFT_BY_BREAK = """
while y < 3:
    y += 1
    yield
    if y == 2:
        break
else:
    x = 7"""

LEFT_BY_CONTINUE = """
for i in range(3):
    self.log.append(x)
    yield
    if i == 1:
        continue
    x = i"""


@pytest.mark.filterwarnings("ignore::SyntaxWarning")
@settings(max_examples=25)
@given(blocks(depth=1))
@example(["for x in range(3):", "    y = yield from helper(self.log, x)"])
@example(["f = lambda: x", "yield", "x += 1", "yield", "y = f() + len([x for x in range(x)])"])
@example(LEFT_BY_BREAK.splitlines())
@example(LEFT_BY_CONTINUE.splitlines())
def test_it_does_what_a_generator_does(block: list[str]) -> None:
    """After each step the log is the same; the variables are in it, too."""
    block = ["try:", *indented(block), "except KeyError as caught:", "    self.log.append(caught.args)"]
    lines = ["x = y = 0", "f = int", "self.log.append(x)", *block, "self.log.append((x, y))", "yield"]
    kind = made("\n".join(["@will", "def run(self):", *indented(lines)]))
    plain, expected = SimpleNamespace(log=[]), list[list[Any]]([[]])
    for _ in kind.run.__wrapped__(plain):
        expected.append(list(plain.log))
    expected.append(list(plain.log))
    assert expected == logs_of(kind())


def test_a_variable_that_is_not_set_stays_so() -> None:
    """To read it after a `yield` raises what Python raises, with the line of the user's file."""
    kind = made("@will\ndef run(self):\n    if self.log:\n        x = 1\n    yield\n    self.log.append(x)")

    @scenario
    def unset() -> System:
        return System(one=kind())

    with pytest.raises(AssertionError, match=r"UnboundLocalError: [^(]* \(made\d+.py,\s+line 8, in run\)"):
        check(unset)


class Base(Process):
    def _worth(self) -> int:
        return 1


def kind_with(worth: int) -> type:
    """Return a class whose method needs what is around it."""

    class Inner(Base):
        log: list[int] = []  # noqa: RUF012  # each object gets its own
        __mine = 2

        def _worth(self) -> int:
            return 100

        @may
        def run(self) -> Any:
            """Add what is around."""
            self.log.append(super()._worth() + self.__mine + worth)
            yield "there"
            self.log.append(0)

    return Inner


def test_it_knows_what_is_around_it() -> None:
    """The method has its closure, `super` and private names, as before."""
    assert [[], [6], [6, 0]] == logs_of(kind_with(3)())


def test_a_crash_starts_a_thread_anew() -> None:
    """It is at its first `yield` again, and its variables are not set."""

    @scenario
    def crashing() -> System:
        return System(memory=ticket_lock.Memory(), one=ticket_lock.Thread(), crashes=1)

    @crashing.each_step
    def starts_anew(before: ticket_lock.Thread, after: ticket_lock.Thread) -> bool:
        return (before.at, after.at) != ("waiting", "outside") or after.mine is Unset.UNSET

    @crashing.sometimes
    def waits_in_vain(one: ticket_lock.Thread, memory: ticket_lock.Memory) -> bool:
        return one.at == "waiting" and one.mine != memory.serving

    check(crashing)


# What is refused


@pytest.mark.parametrize(
    ("body", "said"),
    [
        ("x = yield", "line 5): `yield` cannot be resumed here; write"),
        ("while (yield):\n  pass", "line 5): `yield` cannot"),
        ("yield 3", "line 5): `yield 3` cannot"),
        ("print(a(), (yield from b))", "line 5): `yield from b` cannot"),
        ("yield\nreturn 3", "line 6): nothing receives the result"),
        ("yield 'a'\nyield 'a'", "line 6): the label 'a' is already in use"),
        ("yield 'done'", "line 5): the label 'done' is already in use"),
    ],
)
def test_what_cannot_be_rewritten_is_refused(body: str, said: str) -> None:
    """One sentence, with the line and what was expected."""
    with pytest.raises(WrongUsage) as refused:
        made("\n".join(["@will", "def run(self):", *indented(body.splitlines())]))
    assert said in str(refused.value)


def test_one_thread_a_class() -> None:
    """Nor can it take arguments, or have its place in a field that the class has."""
    with pytest.raises(WrongUsage, match="has `yield` in run and walk"):
        made("@will\ndef run(self):\n    yield\n@may\ndef walk(self):\n    yield")
    with pytest.raises(WrongUsage, match="takes only self"):
        made("@will\ndef run(self, other):\n    yield")
    with pytest.raises(WrongUsage, match="rename the attribute Made"):
        made("@will\ndef run(self):\n    yield", "at = 3")


@pytest.mark.parametrize("when", ["always", "each_step", "eventually"])
def test_a_place_where_no_thread_is(when: str) -> None:
    """A property that compares `at` with the name of no `yield` is wrong: it would hold for ever."""
    locked = Scenario(peterson.peterson.make)

    def nobody_inside(threads: list[peterson.Thread]) -> bool:
        return all(one.at != "insid" for one in threads)

    def stays_out(before: peterson.Thread, after: peterson.Thread) -> bool:
        return before.at == after.at or after.at != "insid"

    getattr(locked, when)(stays_out if when == "each_step" else nobody_inside)
    with pytest.raises(WrongUsage, match="no thread of that class is ever at 'insid'"):
        check(locked)
