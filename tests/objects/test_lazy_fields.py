"""Fields load on first use and results are memoized by them. No way to reach a field may give a stale result.

Each case is one line of a model. The same source also runs as plain Python, without seatrial.
"""

import sys
from copy import deepcopy
from functools import partial
from textwrap import indent

import pytest
from outcomes import counts, search, steps

from seatrial import Process, Shared, System, WrongUsage, may, require
from seatrial.checker.search.engines import COMPILED
from seatrial.registry.modules import load_module

pytestmark = [
    pytest.mark.slow,
    pytest.mark.filterwarnings("ignore::seatrial.ModelWarning"),
    pytest.mark.filterwarnings("ignore:'return' in a 'finally' block:SyntaxWarning"),
]

search_once = partial(search, engines=[COMPILED])
"""Both engines use the same memos, so the long lists of cases run on one."""

SOURCE = """
import copy, functools, inspect, operator
{imports}

class Node(Process):
    def __init__(self):
        self.a, self.b, self.out, self.items, self.spare, self.table = 0, 0, None, [0, [0]], [0], {{}}

    @may
    def flip_a(self):
        self.a, self.out = 1 - self.a, None

    @may
    def flip_b(self):
        self.b, self.out = 1 - self.b, None

    @may
    def flip_item(self):
        self.items[1][0], self.out = 1 - self.items[1][0], None

    @may
    def flip_key(self):
        self.out = None
        if not self.table.pop("k", 0):
            self.table["k"] = 1

    @may
    def probe(self):
{probe}
{members}

def read(self):
    return {expression}
"""

READS = {
    "self.b": "",
    "vars(self)['b']": "",
    "self.__dict__.get('b')": "",
    "getattr(self, '__di' + 'ct__')['b']": "",
    "getattr(self, chr(98))": "",
    "object.__getattribute__(self, 'b')": "",
    "getattr(object, '__getattr' + 'ibute__')(self, 'b')": "",
    "self.__getattribute__('b')": "",
    "self.raw(self, 'b')": "raw = staticmethod(object.__getattribute__)",
    "self.raw()": "def raw(self):\n    return super().__getattribute__('b')",
    "self.peek()": "def peek(self, get=object.__getattribute__):\n    return get(self, 'b')",
    "inspect.getattr_static(self, 'b')": "",
    "operator.attrgetter('b')(self)": "",
    "'{0.b}'.format(self)": "",
    "self.derived": "@property\ndef derived(self):\n    return self.b",
    "self.alias": "def __getattr__(self, name):\n    return self.b if name == 'alias' else object.missing",
    "self.matched()": "def matched(self):\n    match self:\n        case Node(b=b):\n            return b",
    "self.careful()": "def careful(self):\n    try:\n        return vars(self)['b']\n"
    "    except BaseException:\n        return 0",
    "self.final()": "def final(self):\n    b = 0\n    try:\n        b = self.__dict__['b']\n"
    "    finally:\n        return b",
    "self.items[1][0]": "",
    "[1] in self.items": "",
    "repr(self.items)": "",
    "copy.copy(self.items)[1][0]": "",
    "list.__getitem__(self.items, 1)[0]": "",
    "([] + self.items)[1][0]": "",
    "len(self.table)": "",
    "len({**self.table})": "",
}
"""Expressions that read a field that one action flips, each with the class members that it needs."""

WRITES = [
    "self.b = 0",
    "self.spare = [0]; self.table = {}; self.items = [0, [0]]",
    "self.items[1] = [0]",
    "self.items[1][0] = 0",
    "self.table['k'] = 1",
    "self.table.clear()",
    "self.out = self.b if self.a else self.items[1][0]",
    "require(self.a == self.b); self.out = len(self.table)",
    "vars(self)['b'] = 0",
    "vars(self).update(b=self.a)",
    "self.__dict__ = {**vars(self), 'b': 0}",
    "setattr(self, chr(98), 0)",
    "object.__setattr__(self, 'b', 0)",
    "del self.b; self.b = 0",
    "b = self.b; del self.b; self.out = hasattr(self, 'b'); self.b = b",
    "self.b = 0; del self.b; self.out = getattr(self, 'b', 'gone'); self.b = 1",
    "try:\n    delattr(self, 'b')\nexcept AttributeError:\n    self.out = 'absent'\nself.b = 0",
    "self.spare = self.items[1]",
    "self.spare = self.items[1] if self.a else list(self.spare)",
    "self.spare, self.items[1] = self.items[1], self.spare",
    "if self.a:\n    self.items[1] = self.spare\nelse:\n    self.spare[0] = 0",
    "self.out = self.spare is self.items[1]; self.spare = self.items[1] if self.b else [0]",
    "try:\n    self.b = 0\n    require(self.table)\nfinally:\n    self.out = self.a",
]


class DisabledError(Exception):
    """A condition of the plain model is false."""


def plain_require(condition):
    if not condition:
        raise DisabledError


def summary(node):
    return repr((node.a, node.b, node.out, node.items, node.spare, node.table, node.spare is node.items[1]))


def explore_plain(source):
    """Return the summaries of the reachable states and the number of transitions."""
    namespace = {"Process": object, "may": lambda method: method, "require": plain_require}
    exec(source, namespace)  # noqa: S102  # the model
    pending, transitions = [namespace["Node"]()], 0
    found = {summary(pending[0])}
    for node in pending:
        for action in ("flip_a", "flip_b", "flip_item", "flip_key", "probe"):
            after = deepcopy(node)
            try:
                getattr(after, action)()
            except DisabledError:
                continue
            transitions += summary(after) != summary(node)
            if summary(after) not in found:
                found.add(summary(after))
                pending.append(after)
    return frozenset(found), transitions


def source_of(imports, probe="self.out = 0", members="", expression="0"):
    probe, members = indent(probe, " " * 8), indent(members, " " * 4)
    return SOURCE.format(imports=imports, probe=probe, members=members, expression=expression)


@pytest.fixture
def load(tmp_path):
    """Return a function that imports a variant of the model."""
    name = f"lazy_{tmp_path.name}"

    def load(**parts):
        path = tmp_path / f"{name}.py"
        path.write_text(source_of("from seatrial import Process, may, require", **parts), encoding="utf-8")
        load_module(str(path), name)
        return sys.modules[name]

    yield load
    sys.modules.pop(name, None)


def assert_like_plain_python(cls, **parts):
    """Every state is one that plain Python reaches, and there are as many."""
    expected, transitions = explore_plain(source_of("", **parts))
    report = search_once(lambda: System(node=cls()), always=lambda node: summary(node) in expected)
    assert (None, (len(expected), transitions)) == (steps(report), counts(report))


@pytest.mark.parametrize("probe", WRITES)
def test_a_write_takes_effect_in_every_state(load, probe):
    """That includes a write that changes nothing in the state in which it first runs."""
    assert_like_plain_python(load(probe=probe).Node, probe=probe)


@pytest.mark.parametrize("kind", ["always", pytest.param("each_step", marks=pytest.mark.deep)])
@pytest.mark.parametrize("expression", READS)
def test_a_step_and_a_property_read_the_current_value(load, expression, kind):
    """Each property is satisfied first, and then violated in a state that differs in one field."""
    parts = {"probe": f"self.out = {expression}", "members": READS[expression], "expression": expression}
    module = load(**parts)
    cls, read = module.Node, module.read
    assert_like_plain_python(cls, **parts)
    initial = read(cls())

    def of_state(node):
        return not node.a or read(node) == initial

    def of_step(before: System, after: System):
        return not before.node.a or read(after.node) == initial

    prop = {kind: of_state if kind == "always" else of_step}
    assert 2 == len(steps(search_once(lambda: System(node=cls()), **prop)) or ())


def test_a_cached_property_keeps_its_first_value(load):
    """It is unset, 0 or 1 beside 16 other states, and `out` is None or the same."""
    members = "@functools.cached_property\ndef first(self):\n    return self.b"
    cls = load(probe="self.out = self.first", members=members).Node
    assert 16 * (1 + 2 * 2) == search(lambda: System(node=cls())).result.states
    report = search(lambda: System(node=cls()), always=lambda node: node.first == node.b)
    assert ["node probes", "node flips b"] == steps(report)


def test_deleting_a_field_is_refused_even_if_it_was_never_read(load):
    cls = load(probe="if self.a:\n    del self.b").Node
    with pytest.raises(WrongUsage, match="node deletes b"):
        search(lambda: System(node=cls()))


@pytest.mark.parametrize("write", ["setattr(self, 'b', 0)", "vars(self).update(b=0)", "self.table.clear()"])
def test_a_write_in_a_property_is_refused_once_it_changes_something(load, write):
    module = load(expression=f"{write} or True")
    with pytest.raises(WrongUsage, match="it changes node"):
        search(lambda: System(node=module.Node()), always=lambda node: module.read(node))  # noqa: PLW0108  # names the process


class Memory(Shared):
    def __init__(self):
        self.cells, self.noise = [0], 0


class Incrementer(Process):
    memory: Memory

    @may
    def run(self):
        cells = self.memory.cells
        yield
        old = cells[0]
        yield
        cells[0] = old + 1


class Noise(Process):
    memory: Memory

    @may
    def flip(self):
        self.memory.noise ^= 1


def test_threads_see_shared_fields_through_their_variables():
    """An unrelated field doubles the states, and the lost update is still found."""

    def build(*noise):
        return lambda: System(
            memory=Memory(), threads=[Incrementer(), Incrementer()], noises=[n() for n in noise]
        )

    def no_update_is_lost(memory, threads):
        return any(thread.at != "done" for thread in threads) or memory.cells == [2]

    # By position: 9 with neither done, 2 x 4 with one done (the other has read 0 or 1), 2 with both done.
    assert [19, 38] == [search(build(*noise)).result.states for noise in ((), (Noise,))]
    assert 6 == len(steps(search(build(Noise), always=no_update_is_lost)))


def test_a_step_reaches_a_shared_object_through_a_field_that_changes():
    class Cell(Shared):
        n = 0

    class Pointer(Process):
        cells: list[Cell]
        target = None

        @may
        def aim(self, *, is_second: bool):
            self.target = self.cells[is_second]

        @may
        def mark(self):
            require(self.target)
            self.target.n = 1

    # No target yet; or two targets, with any cells marked.
    assert 1 + 2 * 4 == search(lambda: System(pointer=Pointer(), cells=[Cell(), Cell()])).result.states


class Dial(Process):
    value = 0

    @may
    def turn(self):
        require(self.value != "off")
        self.value = {0: 1, 1: 2, 2: 3, 3: 2.5, 2.5: "off"}[self.value]


LIMIT = 9


def test_a_comparison_with_a_global_uses_its_current_value(monkeypatch):
    def is_low(dial):
        return dial.value < LIMIT

    for limit in (3, 1, 2):
        monkeypatch.setitem(globals(), "LIMIT", limit)
        report = search(lambda: System(dial=Dial()), always=is_low)
        assert f"dial.value is {limit}" == report.result.violation.message


def test_a_comparison_is_memoized_by_its_result_and_the_type():
    """The values 0, 1 and 2 share a result, and the message still has the actual value."""
    report = search(lambda: System(dial=Dial()), always=lambda dial: dial.value < 3)
    assert "dial.value is 3" == report.result.violation.message
    report = search(lambda: System(dial=Dial()), always=lambda dial: dial.value < 9)
    assert 5 == len(report.result.violation.actions)
    assert "TypeError" in report.result.violation.message
