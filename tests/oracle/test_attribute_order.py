"""Models that use instance dictionaries reach the same states as the same classes in plain Python."""

import copy
from textwrap import indent

import pytest
from console import run_in_process
from outcomes import search
from source_models import load  # noqa: F401  # a fixture

from seatrial import (
    CheckFailed,
    Durable,
    Process,
    Shared,
    System,
    WrongUsage,
    check,
    choose,
    may,
    replay,
    require,
    scenario,
)
from seatrial.checker.search.engines import COMPILED, REFERENCE
from seatrial.objects.predicates.views import CachedViews
from seatrial.objects.steps.fast_path import FastPath

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

MODEL = """
import copy, json, pickle
from functools import cached_property, partial
from operator import attrgetter, methodcaller
from types import SimpleNamespace
from seatrial import Process, System, may, scenario

fields = vars
HELPER = {helper}

class Box:
    pass

class Node({base}):
    def __init__(self):
        self.y = 0
        self.x = 0
        self.box = {box}()
        self.seen = None
{members}
    @may
    def first(self):
        {first}

    @may
    def second(self):
        {second}

    @may
    def look(self):
        self.seen = {look}

@scenario
def s():
    return System(nodes=[Node(), Node()])
"""
DEFAULTS = {
    "helper": "None",
    "box": "Box",
    "members": "",
    "first": "self.box.b = 1",
    "second": "self.box.a = 1",
}
CACHED = "@cached_property\ndef b(self): return 1\n@cached_property\ndef a(self): return 1"
OWN = {"first": "self.x = 1", "second": "self.y = 1", "look": "self.x, [*vars(self)]"}
CASES = {
    "vars": {"look": "list(vars(self.box))"},
    "dict": {"look": "[*self.box.__dict__.items()]"},
    "alias": {"look": "list(fields(self.box))"},
    "by name": {"look": "list(attrgetter('__dict__')(self.box))"},
    "by path": {"look": "list(attrgetter('box.__dict__')(self))"},
    "global getter": {"helper": "attrgetter('box.__dict__')", "look": "list(HELPER(self))"},
    "methodcaller": {"helper": "methodcaller('__getstate__')", "look": "list(HELPER(self.box) or ())"},
    "unbound method": {"helper": "object.__getstate__", "look": "list(HELPER(self.box) or ())"},
    "global name": {"helper": "'__dict__'", "look": "list(getattr(self.box, HELPER))"},
    "class constant": {"members": "    KEY = '__dict__'", "look": "list(getattr(self.box, self.KEY))"},
    "tuple": {"look": "[list(getattr(self.box, name, ())) for name in ('__dict__', 'c')]"},
    "template": {"look": "'{0.__dict__}'.format(self.box)"},
    "bound template": {"helper": "'{0.__dict__}'.format", "look": "HELPER(self.box)"},
    "partial": {"helper": "partial(json.dumps, default=vars)", "look": "HELPER(self.box)"},
    "encoder": {"helper": "json.JSONEncoder(default=vars).encode", "look": "HELPER(self.box)"},
    "global percent": {"helper": "'%s'", "look": "HELPER % self.box", "box": "SimpleNamespace"},
    "repr alias": {"helper": "repr", "look": "HELPER(self.box)", "box": "SimpleNamespace"},
    "getstate": {"look": "list(self.box.__getstate__() or ())"},
    "json": {"look": "json.dumps(self.box, default=vars)"},
    "pickle": {"look": "pickle.dumps(self.box, 0).find(b'Va')", "box": "SimpleNamespace"},
    "repr": {"look": "f'{self.box}'", "box": "SimpleNamespace"},
    "ties": {"look": "sorted(vars(self.box), key=len)"},
    "own": OWN,
    "type": OWN | {"look": "type(vars(self)) is dict, vars(self) is self.__dict__"},
    "deepcopy": OWN | {"look": "copy.deepcopy(vars(self))['x']"},
    "missing key": OWN | {"first": "try: vars(self)['look']\n        except KeyError: self.x = 1"},
    "deleted": OWN | {"first": "del self.y; self.y = 0"},
    "popped": OWN | {"first": "self.x = vars(self).pop('x')"},
    "replaced": OWN | {"first": "self.__dict__ = dict(reversed(vars(self).items()))"},
    "cached": OWN | {"members": indent(CACHED, "    "), "first": "self.a", "second": "self.b"},
}


def source(parts, base="Process"):
    return MODEL.format(base=base, **DEFAULTS | parts)


def reachable(initial):
    """Return the objects that the three methods lead to, in plain Python."""
    found = {}
    pending = [initial]
    while pending:
        node = pending.pop()
        if found.setdefault(repr(vars(node) | {"box": vars(node.box)}), node) is node:
            for method in ("first", "second", "look"):
                pending.append(copy.deepcopy(node))
                getattr(pending[-1], method)()
    return list(found.values())


@pytest.mark.parametrize("case", CASES)
def test_states_are_those_of_plain_python(load, case):
    expected = reachable(load(source(CASES[case], "object")).Node())
    seen = [node.seen for node in expected]
    cls = load(source(CASES[case])).Node
    report = search(lambda: System(node=cls()), always=lambda node: node.seen in seen)
    assert ("holds", len(expected)) == (report.verdict, report.result.states)


@pytest.mark.parametrize("case", ["vars", "deleted"])
def test_order_survives_checkpoints_and_symmetry(load, capsys, tmp_path, case):
    size = len(reachable(load(source(CASES[case], "object")).Node()))
    command = "check", f"{load(source(CASES[case])).__name__}:s", "--workers=1", "--format=json"
    assert size * (size + 1) // 2 == run_in_process(capsys, *command, "--symmetry").json["states"]
    assert 20 == run_in_process(capsys, *command, "--max-states=30", "--checkpoint", tmp_path / "saved").code
    assert size**2 == run_in_process(capsys, *command, "--resume", tmp_path / "saved").json["states"]


@pytest.mark.parametrize(
    "lookup",
    [
        "len(vars(self.box))",
        "sorted(self.box.__dict__)",
        "'a' in vars(self.box)",
        "vars(self)['x']",
        "self.box.__dict__.get('a')",
        "vars(self.box) == vars(self.box)",
    ],
)
def test_lookups_add_no_states(load, lookup):
    cls = load(source({"look": f"[{lookup}, None][1]"})).Node
    assert 4 == search(lambda: System(node=cls())).result.states


def test_a_property_observes_the_order(load):
    cls = load(source({"look": "1"})).Node
    report = search(lambda: System(node=cls()), always=lambda node: [*vars(node.box)] != ["a", "b"])
    assert 2 == len(report.trace.actions)


def test_a_crash_keeps_the_order():
    class Node(Process):
        role: object = 0
        term: Durable[int] = 0

        def restart(self):
            self.role = list(vars(self))

    report = search(lambda: System(node=Node(), crashes=1), always=lambda node: node.role != ["role", "term"])
    assert "violated" == report.verdict


def test_a_constructor_sees_the_defaults():
    class Node(Process):
        term = 3

        def __post_init__(self):
            self.initial = dict(vars(self))

    assert {"term": 3} == Node().initial


class Memory(Shared):
    x = 0


@pytest.mark.parametrize("engine", [REFERENCE, COMPILED])
@pytest.mark.parametrize("owner", ["node", "memory"])
def test_keeping_the_dictionary_of_a_process_is_refused(owner, engine):
    class Node(Process):
        memory: Memory
        kept = None

        @may
        def keep(self):
            self.kept = vars(self if owner == "node" else self.memory)

    with pytest.raises(WrongUsage, match=f"node keeps the __dict__ of {owner}"):
        search(lambda: System(node=Node(), memory=Memory()), engines=[engine])


class Note:
    pass


@pytest.mark.parametrize("engine", [REFERENCE, COMPILED])
def test_messages_that_differ_only_in_order_are_refused(engine):
    class Node(Process):
        sent = False

        @may
        def post(self):
            require(not self.sent)
            self.sent = True
            note = Note()
            for name in choose(["ab", "ba"]):
                setattr(note, name, 1)
            self.send(self, note)

        def receive(self, message, sender):
            assert list(vars(message)) == ["a", "b"]

    with pytest.raises(WrongUsage, match="attributes in another order"):
        search(lambda: System(node=Node()), engines=[engine])


@pytest.mark.parametrize("kind", ["always", "eventually"])
@pytest.mark.parametrize("shortcut", [FastPath, CachedViews])
def test_only_the_compiled_engine_takes_the_fast_path(load, monkeypatch, shortcut, kind):
    created = []
    construct = shortcut.__init__

    def record(self, *args, **kwargs):
        created.append(self)
        construct(self, *args, **kwargs)

    monkeypatch.setattr(shortcut, "__init__", record)
    cls = load(source({"look": "1"}).replace("may", "will")).Node
    for engine in (REFERENCE, COMPILED):
        search(lambda: System(node=cls()), engines=[engine], **{kind: lambda node: node.x == 0})
        assert (engine == COMPILED) == bool(created)


class Registry:
    pass


class Hub(Process):
    def __init__(self):
        self.registry = Registry()

    @may
    def register(self):
        setattr(self.registry, choose("ab"), True)


@scenario
def hub():
    return System(hub=Hub())


def b_is_never_before_a(cluster):
    assert list(vars(cluster.hub.registry)) != ["b", "a"]


def test_an_added_property_may_be_the_only_observer():
    with pytest.raises(CheckFailed, match="b-is-never-before-a") as failure:
        check(hub, properties=[b_is_never_before_a])
    assert replay(failure.value.report.trace).finding is not None
    assert 4 == check(hub, properties=[lambda cluster: cluster.hub.registry is not None]).result.states
