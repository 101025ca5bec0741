"""The rarer refusals of Python models, each on a minimal model. test_refusals.py has the common mistakes."""

import re
from textwrap import indent

import pytest
from source_models import load  # noqa: F401  # a fixture

from seatrial import Cluster, WrongUsage, check

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

SOURCE = """
import collections, copy, math, threading, types, weakref
from seatrial import Process, Shared, System, choose, initially, may, remote, require, scenario

class Box:
    pass

class Memory(Shared):
    items = []

class Peer(Process):
    count = 0

    def take(self, value):
        pass

class Node(Process):
    peers: list[Peer]
    x = None
    y = None
{members}

    @may
    def step(self):
        require(self.x is None)
{step}

@scenario
def model({parameters}):
    return System(node=Node(), peer=Peer(), {arguments})

@model.always
def holds(node):
    return True

{after}
"""


def source(step="self.x = 1", *, members="", parameters="", arguments="", after=""):
    return SOURCE.format(
        step=indent(step, " " * 8),
        members=indent(members, " " * 4),
        parameters=parameters,
        arguments=arguments,
        after=after,
    )


DECLARATIONS = {
    "@may takes a method, not 3": source(members="other = may(3)"),
    "is not an instance method": source(members="@staticmethod\n@may\ndef other(): pass"),
    "@scenario takes no arguments": source(after="scenario('name')"),
    "no parameter 'size'": source(after="model.wide = {'size': 3}"),
    "the wide value of size is -1": source(parameters="size=1", after="model.wide = {'size': -1}"),
    "seconds is a parameter of model and an argument of check": source(parameters="seconds=1"),
    "System has no such option (did you mean crashes?)": source(arguments="crashs=1"),
    "there are two processes named spare1": source(arguments="spares=[Peer()], spare1=Peer()"),
    "'a b' is not a valid field name": source(members="def __init__(self): setattr(self, 'a b', 0)"),
    "cannot measure NaN": source("self.x = math.nan", arguments="limits={'node.x': 1}"),
    "reads another process; name that one directly": source(
        "self.x = self.peers[0]", arguments="limits={'node.x.count': 1}"
    ),
}

PROPERTIES = {
    "the System has no nod (did you mean node?)": source(
        after="@model.each_step\ndef same(before: System, after: System): return after.nod"
    ),
    "a step property of the whole system takes": source(
        after="@model.each_step\ndef same(before: System, after: System, node): return True"
    ),
    "each_step supports one process": source(
        after="@model.each_step\ndef same(before: Node, after: Peer): return True"
    ),
    "has different types in the property and in after=": source(
        after="def begun(p: Peer): return True\n"
        "@model.eventually(after=begun)\ndef ends(p: Node): return True"
    ),
    "only an action or a handler can send a message": source(
        members="def __init__(self): remote('peer').take(1)"
    ),
}

STEPS = {
    "node itself cannot be copied": source("self.x = copy.copy(self)"),
    "is defined again by each step": source("self.x = [type('Local', (), {}) for _ in range(2)]"),
    "an RLock is held between steps": source("self.x = threading.RLock()\nself.x.acquire()"),
    "keys change while an iterator over it is kept": source(
        "self.y = {1: 1}\nself.x = iter(self.y)\nself.y[2] = 2"
    ),
    "is kept between steps; iterate over list": source("self.x = iter(collections.deque([1]))"),
    "is nested too deeply": source("for _ in range(2000): self.x = [self.x]"),
    "that contains itself": source("items = []\nself.x = map(len, items)\nitems.append(self.x)"),
    "is a Peer that is not in the System": source("self.x = Peer()"),
    "has a recursive nested function": source("def again(): return again()\nself.x = again"),
    "has a weak reference; send the object itself": source(
        "self.x = Box()\nself.peers[0].take(weakref.ref(self.x))"
    ),
    "is also stored elsewhere": source("self.y = types.SimpleNamespace()\nself.x = vars(self.y)"),
    "node changes peers, which System filled in": source("getattr(self, 'PEERS'.lower()).clear()"),
    "node sets z, which Node does not declare": source("del self.y\nsetattr(self, chr(122), 1)"),
}

THREADS = {
    "is rearranged during a loop": source(
        "self.y = {1: 1, 2: 2}\nfor key in self.y:\n    yield\n    self.y[1] = self.y.pop(1)"
    ),
    "`yield from` needs a new generator": source(
        "yield from self.helper()", members="def helper(self): return [1]"
    ),
    "a helper with yield cannot use nonlocal": source(
        "yield from make()()",
        after="def make():\n    n = 0\n    def helper(): nonlocal n; yield\n    return helper",
    ),
    "its source is not available": source("yield from helper()", after="exec('def helper(): yield')"),
    "reads a thread's variable that refers to a shared field": source(
        "items = self.memory.items\nself.y = 1\nyield\nitems.append(1)",
        members="memory: Memory",
        arguments="memory=Memory()",
        after="@model.always\ndef empty(node): return node.y is None or not node.items",
    ),
    "reserved or unknown label 'done'": source(
        "yield from self.helper()", members="def helper(self): yield 'done'"
    ),
}

MODELS = DECLARATIONS | PROPERTIES | STEPS | THREADS


@pytest.mark.parametrize("message", MODELS)
def test_an_invalid_model_is_refused(load, message):
    with pytest.raises(WrongUsage, match=re.escape(message)):
        check(load(MODELS[message]).model)


def test_the_model_without_a_mistake_holds(load):
    assert "holds" == check(load(source("self.x = 1\nself.peers[0].take(1)")).model).verdict


def test_a_mutant_must_replace_a_process(load):
    module = load(source(after="class Absent(Node): pass\nclass Mutant(Absent):\n    def step(self): pass"))
    with pytest.raises(WrongUsage, match="Mutant replaces no process"):
        check(module.model, mutant=module.Mutant)


def test_a_listed_mutant_must_name_a_property(load):
    module = load(source(after="class Idle(Node):\n    def step(self): pass\nMUTANTS = {Idle: 'absent'}"))
    with pytest.raises(WrongUsage, match="idle in MUTANTS: there is no property 'absent'"):
        check(f"{module.__name__}:model")


def test_too_many_symmetric_processes(load):
    module = load(source(arguments="spares=[Spare() for _ in range(8)]", after="class Spare(Process): pass"))
    with pytest.raises(WrongUsage, match="at most 5,040 renamings, but this system has 40,320"):
        check(module.model, symmetry=True)


def test_too_many_initial_states(load, monkeypatch):
    monkeypatch.setattr("seatrial.objects.steps.start.MAX_OUTCOMES", 2)
    module = load(source(members="@initially\ndef begin(self): self.y = choose(range(3))"))
    with pytest.raises(WrongUsage, match="more than 2 initial states"):
        check(module.model)


def test_an_anonymous_message_has_no_source_to_select(load):
    cluster = Cluster(load(source("self.peers[0].take(1)", arguments="anonymous_messages=True")).model)
    cluster.take("step")
    with pytest.raises(WrongUsage, match="messages are anonymous; omit the source"):
        cluster.deliver("node")
