"""Every declaration, in every place where Python allows it, takes effect or is reported with its line.

Each model violates its property if, and only if, the declaration has its documented effect. So a pass without
a word means that it was ignored. `#!` marks the lines that an error or a warning may name.
"""

import re
import warnings
from itertools import permutations, product
from textwrap import indent

import pytest
from source_models import load  # noqa: F401  # a fixture

from seatrial import CheckFailed, ModelWarning, WrongUsage, check

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

EFFECT, REFUSED, WARNED, HOLDS = "effect", "refused", "warned", "holds"

HEADER = """
import contextlib, copy, dataclasses, functools, typing
import attrs, seatrial
from seatrial import *

def wrapping(function):
    return functools.wraps(function)(lambda self: function(self))

def hiding(function):
    functions = [function]
    return lambda self: functions[0](self)
"""

MODEL = """{above}

class Flag(Shared):
    raised = False
{shared}

class Node({bases}Process):
    flag: Flag
    ticks = 0
{body}

    @may
    def tick(self):
        self.ticks = 1
{step}
{below}

@scenario
def model():
{build}
    return System(flag=Flag(), node=Node(), {options})

@model.always
def never_raised(flag, node):
    return not (flag.raised or node.ticks == 2 or getattr(getattr(node, "part", None), "ticks", 0) == 2)
{end}
"""

DEPTHS = {"shared": 4, "body": 4, "step": 8, "build": 4}


def model_with(declaration, *, options="", **parts):
    """Return the source of a model. `HERE` in a part stands for the declaration, indented like that word."""
    texts = dict.fromkeys(("above", "shared", "bases", "body", "step", "below", "build", "end"), "")
    for name, part in parts.items():
        placed = re.sub(r"( *)HERE", lambda match: indent(declaration, match[1]), part)
        texts[name] = indent(placed, " " * DEPTHS.get(name, 0))
    return MODEL.format(options=options, **texts)


def outcome(load, source, **arguments):
    """Check a model. An error or a warning must have a remedy, and name one of the marked lines."""
    source = HEADER + source
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", ModelWarning)
        try:
            check(load(source).model, deepen=False, **arguments)
        except CheckFailed as failure:
            if "no-failure" in failure.report.result.violated:
                raise
            return EFFECT if failure.report.verdict == "violated" else failure.report.verdict
        except WrongUsage as error:
            result, text = REFUSED, str(error)
        else:
            if not caught:
                return HOLDS
            result, text = WARNED, str(caught[0].message)
    lines = re.findall(r"\.py, line (\d+)", text)
    assert any("#!" in source.splitlines()[int(line) - 1] for line in lines), text
    assert "; " in text
    return result


def pairs(declarations, places):
    return [pytest.param(*pair, id=" ".join(pair)) for pair in product(declarations, places)]


def each_once(declarations, places, *typical):
    """Put the first declaration in every place, and the others, which share its code, in the typical ones."""
    first, *others = declarations
    return [*pairs([first], places), *pairs(others, typical)]


# Actions

MARKS = ["may", "will", "will(strong=True)", "timeout", "initially", "seatrial.may"]


def action(*decorators, name="fire"):
    lines = [f"@{decorator}  #!" for decorator in decorators]
    return "\n".join([*lines, f"def {name}(self):  #!", "    self.ticks = self.raised = 2"])


def on_node(text):
    return text.replace("self.ticks = self.raised", "self.ticks")


def on_flag(text):
    return text.replace("self.ticks = self.raised", "self.raised")


HELPER = "class Part:  #!\n    ticks = 0\n    HERE"

PLACES = {
    "process": (EFFECT, {"body": "HERE"}),
    "mixin": (EFFECT, {"above": "class Mixin:\n    HERE", "bases": "Mixin, "}),
    "base": (EFFECT, {"above": "class Base(Process):\n    HERE", "bases": "Base, "}),
    "assigned in the class": (EFFECT, {"above": "HERE", "body": "other = fire"}),
    "assigned to the class": (EFFECT, {"below": "HERE\nNode.fire = fire"}),
    "helper": (REFUSED, {"above": HELPER, "body": "part = Part()"}),
    "dataclass": (REFUSED, {"above": f"@dataclasses.dataclass\n{HELPER}", "body": "part = Part()"}),
    "attrs class": (REFUSED, {"above": f"@attrs.define\n{HELPER}", "body": "part = Part()"}),
    "helper in a dict": (REFUSED, {"above": HELPER, "body": "parts = {1: [Part()]}"}),
    "helper of a shared object": (REFUSED, {"above": HELPER, "shared": "part = Part()"}),
    "helper's base": (REFUSED, {"above": f"{HELPER}\nclass Sub(Part): pass", "body": "part = Sub()"}),
    "helper from a step": (REFUSED, {"above": HELPER, "body": "part = None", "step": "self.part = Part()"}),
    "helper that is also a mixin": (
        REFUSED,
        {"above": f"{HELPER}\nclass Other(Part, Process): pass", "body": "part = Part()"},
    ),
    "nested class": (REFUSED, {"body": f"{HELPER}\npart = Part()"}),
    "unused nested class": (HOLDS, {"body": HELPER}),
    "unused helper above": (HOLDS, {"above": HELPER}),
    "unused helper below": (HOLDS, {"below": HELPER}),
    "helper that a step calls": (
        HOLDS,
        {"above": HELPER, "body": "spare = Part()", "step": "self.spare.fire()"},
    ),
    "function above": (HOLDS, {"above": "HERE"}),
    "function below": (REFUSED, {"below": "HERE"}),
    "inside a method": (REFUSED, {"body": "def _unused(self):  #!\n    HERE"}),
    "after a return": (REFUSED, {"body": "def _unused(self):  #!\n    return 1\n    HERE"}),
    "inside __init__": (REFUSED, {"body": "def __init__(self):  #!\n    HERE"}),
    "inside the scenario": (REFUSED, {"build": "HERE"}),
    "default value": (REFUSED, {"above": "HERE", "body": "actions = [fire]"}),
    "default argument": (REFUSED, {"above": "HERE", "body": "def _unused(self, then=fire): pass"}),
    "replaced by a method": (REFUSED, {"body": "HERE\ndef fire(self): pass"}),
    "replaced by a field": (REFUSED, {"body": "HERE\nfire = False"}),
    "setter": (REFUSED, {"body": "size = property(len)\n@size.setter  #!\nHERE"}),
}


@pytest.mark.parametrize(("mark", "place"), each_once(MARKS, PLACES, "process", "helper", "inside a method"))
def test_an_action_in_each_place(load, mark, place):
    expected, parts = PLACES[place]
    assert expected == outcome(load, model_with(on_node(action(mark)), **parts))


@pytest.mark.parametrize("mark", MARKS)
def test_an_action_of_a_shared_object(load, mark):
    assert outcome(load, model_with(on_flag(action(mark)), shared="HERE")) == EFFECT


# The places in which the scope of a definition, or its neighbours, decide.
@pytest.mark.parametrize(
    "place",
    [
        "process", "mixin", "assigned to the class", "helper", "unused helper below", "function above",
        "function below", "inside a method", "inside the scenario", "default value", "replaced by a method",
    ],
)  # fmt: skip
def test_an_action_in_a_model_that_a_function_defines(load, place):
    """The function runs twice, as it does for two tests."""
    expected, parts = PLACES[place]
    body = indent(model_with(on_node(action("may")), **parts), "    ")
    assert expected == outcome(load, f"def build():\n{body}\n    return model\nbuild()\nmodel = build()")


OTHER_DECORATORS = [
    "wrapping", "hiding", "property", "staticmethod", "classmethod", "functools.cached_property",
    "functools.cache", "functools.partialmethod", "functools.partial",
    "contextlib.contextmanager", "typing.final",
]  # fmt: skip


@pytest.mark.parametrize("is_above", [True, False], ids=["above", "below"])
@pytest.mark.parametrize(
    ("mark", "other"), each_once(["may", "initially"], OTHER_DECORATORS, "wrapping", "property")
)
def test_an_action_with_another_decorator(load, mark, other, is_above):
    decorators = (mark, other) if is_above else (other, mark)
    source = model_with(on_node(action(*decorators)), body="HERE")
    assert outcome(load, source) in {EFFECT, REFUSED}


@pytest.mark.parametrize(("outer", "inner"), list(permutations(["may", "will", "timeout", "initially"], 2)))
def test_two_marks(load, outer, inner):
    """`will` only adds fairness to `may`, so that order is harmless."""
    source = model_with(on_node(action(outer, inner)).replace("= 2", "= 1"), body="HERE")
    assert (HOLDS if (outer, inner) == ("will", "may") else REFUSED) == outcome(load, source)


# Properties

PROPERTY_DECORATORS = [
    "always", "each_step", "sometimes", "eventually", "eventually(after=lambda node: True)",
    "always_eventually", "eventually_always",
]  # fmt: skip

PROPERTY_PLACES = {
    "module": (EFFECT, "HERE"),
    "helper class": (EFFECT, "class Checks:\n    HERE"),
    "inside a property": (REFUSED, "@model.always  #!\ndef outer(node):\n    HERE\n    return True"),
    "after a property": (REFUSED, "@model.always  #!\ndef outer(node):\n    return True\n    HERE"),
}


def failing_property(decorator):
    parameters = "before: Node, after: Node" if decorator == "each_step" else "node"
    return f"@model.{decorator}  #!\ndef fails({parameters}):\n    return False"


@pytest.mark.parametrize(
    ("decorator", "place"), each_once(PROPERTY_DECORATORS, PROPERTY_PLACES, "module", "after a property")
)
def test_a_property_in_each_place(load, decorator, place):
    expected, text = PROPERTY_PLACES[place]
    if expected == EFFECT and decorator == "sometimes":
        expected = "vacuous"
    assert expected == outcome(load, model_with(failing_property(decorator), end=text))


# A decorator that never runs is recognized by its name, which the test above varies.
@pytest.mark.parametrize(
    ("decorator", "is_reached"), [*product(PROPERTY_DECORATORS, [True]), ("always", False)]
)
def test_a_property_inside_the_scenario(load, decorator, is_reached):
    declaration = indent(failing_property(decorator), "    ")
    source = model_with("").replace("@scenario", "@scenario  #!")
    line = "    return System(flag=Flag(), node=Node(), )"
    source = source.replace(line, f"{declaration}\n{line}" if is_reached else f"{line}\n{declaration}")
    assert outcome(load, source) == REFUSED


# Crashes

RESTART_PLACES = {
    "process": (EFFECT, {"body": "HERE"}),
    "mixin": (EFFECT, {"above": "class Mixin:\n    HERE", "bases": "Mixin, "}),
    "decorated": (EFFECT, {"body": "@wrapping\nHERE"}),
    "shared object": (REFUSED, {"shared": "HERE"}),
    "helper": (HOLDS, {"above": HELPER, "body": "part = Part()"}),
    "nested class": (HOLDS, {"body": f"{HELPER}\npart = Part()"}),
    "helper that is restarted": (
        EFFECT,
        {"above": HELPER, "body": "part = Part()\ndef restart(self): self.part.restart()"},
    ),
    "function above": (HOLDS, {"above": "HERE"}),
    "function below": (REFUSED, {"below": "HERE"}),
    "below a base": (REFUSED, {"above": "class Base:\n    def f(self): pass\nHERE", "bases": "Base, "}),
    "function below another class": (HOLDS, {"below": "class Other(Process):\n    def f(self): pass\nHERE"}),
    "function for another class": (HOLDS, {"below": "HERE\nclass Other(Node):\n    restart = restart"}),
    "inside a method": (REFUSED, {"body": "def _unused(self):\n    HERE"}),
    "property": (REFUSED, {"body": "@property  #!\nHERE"}),
    "cached property": (REFUSED, {"body": "@functools.cached_property  #!\nHERE"}),
    "static method": (REFUSED, {"body": "@staticmethod  #!\nHERE"}),
    "class method": (REFUSED, {"body": "@classmethod  #!\nHERE"}),
}


@pytest.mark.parametrize("place", RESTART_PLACES)
def test_restart_in_each_place(load, place):
    expected, parts = RESTART_PLACES[place]
    source = model_with(on_node(action(name="restart")), options="crashes=1", **parts)
    assert expected == outcome(load, source)


def test_a_misplaced_restart_is_harmless_without_crashes(load):
    assert outcome(load, model_with(on_node(action(name="restart")), below="HERE")) == HOLDS


COUNTER = """
{above}
class Disk(Shared):  #!
    size = 1
{shared}
class Node({bases}Process):  #!
    disk: Disk
    ticks = 0
{body}
    @may
    def tick(self):
        require(self.ticks == 0)
        self.ticks = 1
        {field} += 1
        {step}

@scenario
def model():
    return System(disk=Disk(), node=Node(), crashes=1)

@model.always
def counts_once(disk, node):
    return {read} < 2
"""

INIT = "def __init__(self, count: HERE = 0):  #!\n    self.count = count"
PART = "class Part:  #!\n    count: HERE = 0"

DURABLE_PLACES = {
    "process": (EFFECT, {"body": "count: HERE = 0"}),
    "mixin": (EFFECT, {"above": "class Mixin:\n    count: HERE = 0", "bases": "Mixin, "}),
    "attribute in __init__": (EFFECT, {"body": "def __init__(self):\n    self.count: HERE = 0"}),
    "parameter and field": (EFFECT, {"body": f"count: HERE\n{INIT}"}),
    "parameter": (REFUSED, {"body": INIT}),
    "parameter of a handler": (REFUSED, {"body": "count = 0\ndef _set(self, count: HERE): pass  #!"}),
    "property": (REFUSED, {"body": "count = 0\n@property  #!\ndef total(self) -> HERE: return self.count"}),
    "property with a field's name": (
        REFUSED,
        {"body": "count = 0\ntotal: HERE\n@property\ndef total(self): return self.count"},
    ),
    "default value": (REFUSED, {"body": "count = 0\ntotal: int = HERE"}),
    "item": (REFUSED, {"body": "count = 0\nlog: list[HERE] = []"}),
    "class variable": (REFUSED, {"body": "count = 0\ntotal: typing.ClassVar[HERE] = 0"}),
    "helper": (REFUSED, {"above": PART, "body": "count = 0\npart = Part()"}),
    "nested class": (REFUSED, {"body": f"count = 0\n{PART}\npart = Part()"}),
    "helper from a step": (
        HOLDS,
        {"above": PART, "body": "count = 0\npart = None", "step": "self.part = Part()"},
    ),
    "helper of a shared object": (HOLDS, {"above": PART, "body": "count = 0", "shared": "part = Part()"}),
    "shared object": (REFUSED, {"body": "count = 0", "shared": "count: HERE = 0"}),
    "every field of a shared object": (HOLDS, {"body": "count = 0", "shared": "size: HERE = 1"}),
}


@pytest.mark.parametrize(
    ("hint", "place"),
    each_once(
        ["Durable[int]", "Durable", "'Durable[int]'"],
        DURABLE_PLACES,
        "process",
        "attribute in __init__",
        "parameter",
        "default value",
        "item",
    ),
)
def test_durable_in_each_place(load, hint, place):
    """The count reaches 2 only if it survives the crash."""
    expected, parts = DURABLE_PLACES[place]
    if place == "default value" and hint.startswith("'"):
        expected = HOLDS  # an ordinary string
    texts = dict.fromkeys(("above", "shared", "bases", "body", "step"), "")
    for name, part in parts.items():
        texts[name] = indent(part.replace("HERE", hint), "    " if name in {"shared", "body"} else "")
    assert expected == outcome(load, COUNTER.format(field="self.count", read="node.count", **texts))


# Other declarations. They must not pass silently, but some fail as they do in plain Python.

USE = "@may  #!\ndef fire(self):  #!\n    {}.raised = True"

OTHERS = {
    "wiring in a process": {"body": "other: Flag\n" + USE.format("self.other")},
    "wiring in a mixin": {
        "above": "class Mixin:\n    other: 'Flag'",
        "bases": "Mixin, ",
        "body": USE.format("self.other"),
    },
    "wiring in a helper": {
        "above": "class Part:\n    other: 'Flag'",
        "body": "part = Part()\n" + USE.format("self.part.other"),
    },
    "wiring in __init__": {"body": "def __init__(self):\n    self.other: Flag\n" + USE.format("self.other")},
    "wiring as a default value": {"body": "other = Flag\n" + USE.format("self.other")},
    "wiring with a default value": {"body": "other: Flag = None\n" + USE.format("self.other")},
    "wiring in a class variable": {"body": "other: typing.ClassVar[Flag]\n" + USE.format("self.other")},
    "wiring in a parameter": {"body": "@may  #!\ndef fire(self, other: Flag):\n    other.raised = True"},
    "choice": {"body": "@may\ndef fire(self, to: typing.Literal[1, 2] = 1):\n    self.ticks = to"},
    "choice as a default value": {"body": "@may  #!\ndef fire(self, to=typing.Literal[1, 2]): pass"},
    "async action": {"body": "@may  #!\nasync def fire(self):  #!\n    self.ticks = 2"},
    "private action": {"body": on_node(action("may", name="_fire"))},
    "action hidden by an attribute": {"body": f"def __init__(self): self.fire = 0\n{on_node(action('may'))}"},
    "marked class": {"body": "@may  #!\nclass Part: pass"},
    "property as a method": {
        "end": "class Checks:\n    @model.always  #!\n    def fails(self): return False"
    },
    "marked property": {"end": "@model.always  #!\n@may  #!\ndef fails(node): return False"},
}


@pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")
@pytest.mark.parametrize("case", OTHERS)
def test_other_declarations(load, case):
    with pytest.raises((CheckFailed, WrongUsage), match=r"never-raised|fails|line \d+"):
        check(load(HEADER + model_with("", **OTHERS[case])).model, deepen=False)
