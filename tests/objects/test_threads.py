"""Threads: a method that yields between atomic steps behaves like the equivalent Python generator."""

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
from seatrial.objects.scenario import Scenario
from seatrial.objects.state.values import Unset
from seatrial.objects.steps.actions import compile_system

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("threaded", "explicit"), [(peterson.peterson, threads.flags), (ticket_lock.ticket_lock, threads.tickets)]
)
def test_counts_match_a_hand_written_state_machine(threaded: Any, explicit: Any) -> None:
    """Equal counts show that local variables are cleared as soon as they are dead."""
    report = check(threaded)
    counts = report.result.states, report.result.transitions
    expected = search(explicit).result
    assert counts == (expected.states, expected.transitions)


def test_trace_describes_thread_steps() -> None:
    """A trace shows each step's first line, the label or number of the yield, and changed variables."""
    with pytest.raises(AssertionError) as excinfo:
        check(ticket_lock.ticket_lock, mutant=ticket_lock.Careless)
    assert "thread1 continues: mine = self.memory.next" in str(excinfo.value)
    assert "thread1: at outside → yield 2; mine unset → 0" in str(excinfo.value)


# Equivalence with Python generators


def make_class(method: str, fields: str = "log = []") -> Any:
    """Compile a process class with `method`, registering its source in `linecache`."""
    text = f"class Generated(Process):\n    {fields}\n" + "".join(
        f"    {line}\n" for line in method.splitlines()
    )
    file = f"generated{next(FILE_IDS)}.py"
    linecache.cache[file] = (len(text), None, text.splitlines(keepends=True), file)
    names = {"__name__": __name__, "Process": Process, "will": will, "may": may}
    names |= {"Manager": Manager, "helper": helper}
    exec(compile(text, file, "exec"), names)  # noqa: S102  # generated test code
    return names["Generated"]


FILE_IDS = count()


def logs_along_run(process: Process) -> list[list[Any]]:
    """Run a single deterministic process and return its log in each state."""
    system = System(thread=process)
    core = compile_system(system)
    state, logs = core.initial(), []
    while True:
        assert not hasattr(state.locals[0], "error"), state.locals[0]
        logs.append(system.thaw([state.locals[0]])["thread"].log)
        successors = [state for _, state, _ in core.actions(state)]
        if not successors:
            return logs
        (state,) = successors


def indented(lines: list[str]) -> list[str]:
    return [f"    {line}" for line in lines]


LOOPS = {
    "while": ["{i} = 0", "while {i} < 2:", "    {i} += 1"],
    "endless": ["{i} = 0", "while True:", "    {i} += 1", "    if {i} > 2:", "        break"],
    "for": ["for {i}, x in enumerate([x, 3]):"],
    "range": ["for {i} in range(x % 4):"],
}
"""Terminating loops. Each nesting level has its own counter `i`."""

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
    """Draw the lines of a small terminating program."""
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
@settings(max_examples=10)
@given(blocks(depth=1))
@example(["for x in range(3):", "    y = yield from helper(self.log, x)"])
@example(["f = lambda: x", "yield", "x += 1", "yield", "y = f() + len([x for x in range(x)])"])
@example(LEFT_BY_BREAK.splitlines())
@example(LEFT_BY_CONTINUE.splitlines())
def test_thread_matches_a_real_generator(block: list[str]) -> None:
    """The logs, which also record the local variables, agree after every step."""
    block = ["try:", *indented(block), "except KeyError as caught:", "    self.log.append(caught.args)"]
    lines = ["x = y = 0", "f = int", "self.log.append(x)", *block, "self.log.append((x, y))", "yield"]
    cls = make_class("\n".join(["@will", "def run(self):", *indented(lines)]))
    plain, expected = SimpleNamespace(log=[]), list[list[Any]]([[]])
    for _ in cls.run.__wrapped__(plain):
        expected.append(list(plain.log))
    expected.append(list(plain.log))
    assert expected == logs_along_run(cls())


def test_unbound_variable_stays_unbound_after_yield() -> None:
    """Reading it raises UnboundLocalError at the line in the user's file."""
    cls = make_class(
        "@will\ndef run(self):\n    if self.log:\n        x = 1\n    yield\n    self.log.append(x)"
    )

    @scenario
    def unset() -> System:
        return System(thread=cls())

    with pytest.raises(
        AssertionError, match=r"UnboundLocalError: [^(]* \(generated\d+.py,\s+line 8, in run\)"
    ):
        check(unset)


class Base(Process):
    def _value(self) -> int:
        return 1


def class_with_closure(offset: int) -> type:
    """Return a class whose thread uses a closure variable, `super()` and a private name."""

    class Inner(Base):
        log: list[int] = []  # noqa: RUF012  # each object gets its own
        __private = 2

        def _value(self) -> int:
            return 100

        @may
        def run(self) -> Any:
            """A docstring must not count as a step."""
            self.log.append(super()._value() + self.__private + offset)
            yield "there"
            self.log.append(0)

    return Inner


def test_thread_keeps_closure_super_and_private_names() -> None:
    assert [[], [6], [6, 0]] == logs_along_run(class_with_closure(3)())


def test_crash_restarts_a_thread() -> None:
    """The thread returns to its first `yield` with its variables unset."""

    @scenario
    def crashing() -> System:
        return System(memory=ticket_lock.Memory(), thread=ticket_lock.Thread(), crashes=1)

    @crashing.each_step
    def restarts(before: ticket_lock.Thread, after: ticket_lock.Thread) -> bool:
        return (before.at, after.at) != ("waiting", "outside") or after.mine is Unset.UNSET

    @crashing.sometimes
    def waits_for_another_ticket(thread: ticket_lock.Thread, memory: ticket_lock.Memory) -> bool:
        return thread.at == "waiting" and thread.mine != memory.serving

    check(crashing)


# Unsupported threads


@pytest.mark.parametrize(
    ("body", "message"),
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
def test_unsupported_yield_is_rejected(body: str, message: str) -> None:
    with pytest.raises(WrongUsage) as excinfo:
        make_class("\n".join(["@will", "def run(self):", *indented(body.splitlines())]))
    assert message in str(excinfo.value)


def test_invalid_thread_declarations() -> None:
    """A class has at most one thread, which takes no arguments and reserves the attribute `at`."""
    with pytest.raises(WrongUsage, match="has `yield` in run and walk"):
        make_class("@will\ndef run(self):\n    yield\n@may\ndef walk(self):\n    yield")
    with pytest.raises(WrongUsage, match="takes only self"):
        make_class("@will\ndef run(self, other):\n    yield")
    with pytest.raises(WrongUsage, match="rename the attribute Generated"):
        make_class("@will\ndef run(self):\n    yield", "at = 3")


@pytest.mark.parametrize("kind", ["always", "each_step", "eventually"])
def test_unknown_label_in_a_property_is_rejected(kind: str) -> None:
    """Otherwise a misspelled label would make the property hold trivially."""
    model = Scenario(peterson.peterson.make)

    def nobody_inside(threads: list[peterson.Thread]) -> bool:
        return all(thread.at != "insid" for thread in threads)

    def stays_out(before: peterson.Thread, after: peterson.Thread) -> bool:
        return before.at == after.at or after.at != "insid"

    getattr(model, kind)(stays_out if kind == "each_step" else nobody_inside)
    with pytest.raises(WrongUsage, match="no thread of that class is ever at 'insid'"):
        check(model)
