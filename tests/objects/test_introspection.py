"""Introspection sees what it sees in plain Python: no unloaded field, and no stand-in for a container."""

from textwrap import indent

import pytest
from outcomes import search
from source_models import load  # noqa: F401  # a fixture

from seatrial import System, WrongUsage

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

SOURCE = """
import contextlib, copy, functools, inspect, operator, sys, typing, weakref
from builtins import locals as variables
{imports}

@typing.runtime_checkable
class HasB(typing.Protocol):
    b: int

def caller(name):
    return sys._getframe(1).f_locals[name]

@functools.wraps(len)
def size(value):
    return type(value).__name__

@functools.wraps(require)
def must(value):
    require(isinstance(value, list))

class Other(Process):
    pass

class Settings:
    pass

class OtherSettings(Settings):
    pass

SETTINGS = Settings()

class Node(Process):
    a = 0

    def __init__(self):
        self.b, self.items, self.table, self.names, self.fixed = 0, [1], {{"k": 1}}, {{"x"}}, frozenset("y")
        self.helper, self.out = Settings(), None

    @may
    def up(self):
        require(self.out is None)
        self.a = self.b = 7

    @may
    def probe(self):
        require(self.out is None)
        self.out = repr(self.read())

    def read(self):
{body}
"""
MODEL = "from seatrial import Process, may, require"
PLAIN = "Process, may, require = object, lambda method: method, lambda condition: condition or 1 / 0"

READS = [
    "return isinstance(self, HasB)",
    "return getattr(inspect, 'getattr_' + 'static'.lower())(self, 'a')",
    "return dict(inspect.getmembers_static(self))['a']",
    "return 'b' in object.__dir__(self)",
    "return weakref.proxy(self).a",
    "return size(self.items), size(self.table)",
    "return must(self.items)",
    "items = self.items; return type(caller('items')).__name__, items[0]",
    "items = self.items; return type(variables()['items']).__name__, items[0]",
    "x = self.items; return type(inspect.getargvalues(sys._getframe()).locals['x']).__name__, x[0]",
    "return [hasattr(value, '__dict__') for value in (self.names, self.fixed, {1})]",
    "return hasattr({1}, 'source')",
    "return [*map(operator.attrgetter('__class__.__name__'), [self.names, self.fixed])]",
    "return type(self.names) is set, type(copy.copy(self.fixed)) is frozenset, self.__class__.__name__",
    "self.helper.__class__ = OtherSettings; return type(self.helper).__name__",
]
STEPS = [
    (
        "with contextlib.suppress(AttributeError):\n    object.__delattr__(self, 'b')\n"
        "found, self.b = hasattr(self, 'b'), 1\nreturn found"
    ),
]


def source_of(imports, body):
    return SOURCE.format(imports=imports, body=indent(body, " " * 8))


def plain_results(body):
    """Return what the body gives in plain Python, by the value of the field `a`."""
    namespace = {"__name__": "plain"}
    exec(source_of(PLAIN, body), namespace)  # noqa: S102  # the model
    nodes = namespace["Node"](), namespace["Node"]()
    nodes[1].up()
    return {node.a: repr(node.read()) for node in nodes}


def search_node(module, **properties):
    return search(lambda: System(node=module.Node()), **properties)


@pytest.mark.parametrize("body", READS + STEPS)
def test_a_step_sees_plain_objects(load, body):
    expected = plain_results(body)
    report = search_node(
        load(source_of(MODEL, body)), always=lambda node: node.out in {None, expected[node.a]} or node.out
    )
    assert ("holds", 4) == (report.verdict, report.result.states), report.result.violation


@pytest.mark.parametrize("body", READS[:4])
def test_a_property_sees_plain_objects(load, body):
    expected = plain_results(body)
    module = load(source_of(MODEL, body))
    assert search_node(module, always=lambda node: repr(node.read()) == expected[node.a]).verdict == "holds"


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("self.__class__ = Other", "assigns the __class__ of node"),
        ("setattr(self, '__cla' + 'ss__'.lower(), Other)", "assigns the __class__ of node"),
        ("object.__setattr__(self, '__class__', Other)", "assigns the __class__ of node"),
        (
            "try:\n    self.__class__ = Other\nexcept BaseException:\n    pass",
            "assigns the __class__ of node",
        ),
        ("SETTINGS.__class__ = OtherSettings", "changes the global SETTINGS"),
    ],
)
def test_a_class_outside_the_state_cannot_change(load, body, message):
    with pytest.raises(WrongUsage, match=message):
        search_node(load(source_of(MODEL, body)), always=lambda node: True)


def test_a_property_cannot_change_a_class(load):
    module = load(source_of(MODEL, "return 0"))
    with pytest.raises(WrongUsage, match="assigns the __class__ of node"):
        search_node(module, always=lambda node: setattr(node, "__class__", module.Other) is None)


def test_a_constructor_can_choose_the_class(load):
    source = source_of(MODEL, "return 0") + "class Special(Node): pass\n"
    module = load(source.replace("self.helper, self.out", "self.__class__ = Special; self.helper, self.out"))
    assert search_node(module, always=lambda node: type(node) is module.Special).verdict == "holds"
