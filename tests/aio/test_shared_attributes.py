"""A test is refused if it passes only because it hands one changing object to several hosts."""

import sys
from importlib import import_module

import pytest
from simulated import fuzzed

from seatrial import ModelWarning, WrongUsage

pytestmark = pytest.mark.slow

PROGRAM = """
DATA = {}

class Node:  # it never replicates anything
    def __init__(self, find, on_write=lambda value: None):
        self.find, self.on_write = find, on_write
    def write(self, value):
        self.find()["k"] = value
        self.on_write(value)
    def read(self): return self.find().get("k")

def node(data, *more): return Node(lambda: data, *more)
def with_global(data):
    global DATA
    DATA = data
    return Node(lambda: DATA)
"""

TEST = """
import collections, dataclasses, functools, types
from hypothesis.stateful import invariant
from seatrial import *

class Register:
    value = None
    def write(self, value): self.value = value
    def read(self): return self.value

@dataclasses.dataclass
class Box:
    data: object
    def find(self): return self.data

def closing_over(data): return lambda: data

class Test(FuzzAsyncio):
    specification = Register
    seconds = 3
    faults = []
    never = ["message"]
    of_class = dict()
    box = Box(dict())
    def before_run(self): {setup}
    async def boot(self, host):
        program = host.import_private("held_node")
        {boot}
    @operation
    async def write(self, host, value): host.app.write(value)
    @operation
    async def read(self, host): return host.app.read()
"""


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(setup, boot, addition=""):
        (tmp_path / "held_node.py").write_text(PROGRAM)
        (tmp_path / "held_test.py").write_text(TEST.format(setup=setup, boot=boot) + addition)
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("held_test").Test

    yield load
    sys.modules.pop("held_test")


DICT = "self.data = {}", "return program.node(self.data)"

STORES = {
    "a dict": DICT,
    "nested": ("self.data = {'a': [({},)]}", "return program.node(dict(self.data)['a'][0][0])"),
    "wrapped": ("self.data = Box(Box({}))", "return program.Node(self.data.data.find)"),
    "an object": ("self.data = Register()", "return self.data"),
    "a library's wrapper": ("self.data = collections.ChainMap()", DICT[1]),
    "a closure": ("self.data = closing_over({})", "return program.Node(self.data)"),
    "a closure of boot": (DICT[0], "return program.Node(lambda: self.data)"),
    "a closure of before_run": (
        f"{DICT[0]}; self.find = lambda: self.data",
        "return program.Node(self.find)",
    ),
    "a private global": (DICT[0], "return program.with_global(self.data)"),
    "a class attribute": ("pass", "return program.node(self.of_class)"),
    "an object of the class": ("self.box.data.clear()", "return program.Node(self.box.find)"),
    "through the class": ("Test.of_class.clear()", "return program.node(Test.of_class)"),
    "from the first boot": ("self.data = None", f"self.data = self.data or {{0: 0}}; {DICT[1]}"),
    "added by the first boot": (DICT[0], "return program.node(self.data.setdefault(0, {}))"),
}


@pytest.mark.parametrize(
    "name", ["a dict", *(pytest.param(name, marks=pytest.mark.slow) for name in STORES if name != "a dict")]
)
def test_hosts_that_agree_through_an_object_of_the_test_are_refused(load, name):
    with pytest.raises(WrongUsage, match=r"several hosts hold self\.\w+, .*not linearizable"):
        fuzzed(load(*STORES[name]), 2)


def test_the_named_setting_allows_it(load):
    test = load(*DICT)
    with pytest.raises(WrongUsage, match=r"shared_globals = \['self.data'\]"):
        fuzzed(test, 2)
    assert "warning" not in fuzzed(test, 2, shared_globals=["self.data"])


CHECK = """
    specification = None
    @after_recovery
    def check(self, host): assert {}
"""


@pytest.mark.parametrize("reading", ["read()", "find()"])
def test_copies_must_not_agree_by_being_one_object(load, reading):
    with pytest.raises(WrongUsage, match="check fails after recovery"):
        fuzzed(load(*DICT, CHECK.format(f"host.app.{reading} == host.peers[0].app.{reading}")), 2)


def test_what_earlier_runs_have_left_in_a_fixture_does_not_hide_the_sharing(load):
    addition = """
    read = None
    @operation
    async def write(self, host):
        if host.index == 0: host.app.write(1)
    def __init__(self): self.data = {}
"""
    with pytest.raises(WrongUsage, match=r"several hosts hold self\.data"):
        fuzzed(
            load("pass", DICT[1], addition + CHECK.format("host.app.read() == host.peers[0].app.read()")), 2
        )


def test_an_operation_must_not_succeed_only_through_the_object(load):
    addition = """
    specification = None
    @operation
    async def read(self, host):
        if len(host.app.find()) < 3: raise Rejected
"""
    with pytest.raises(WrongUsage, match="read never succeeds"):
        fuzzed(load(DICT[0], f"self.data[host.name] = 1; {DICT[1]}", addition), 2)


ACKNOWLEDGED = """
    @operation
    async def write(self, host, value):
        host.app.write(value)
        self.log.append(value)
"""

HARMLESS = {
    "copies": (DICT[0], "return program.node(dict(self.data))", "host.app.find() is not self.data"),
    "one for each host": (
        "self.data = [{}, {}, {}]",
        "return program.node(self.data[host.index])",
        "any(self.data)",
    ),
    "a configuration": ("self.peers = [1]", "return program.node({}, self.peers.count)", "self.peers"),
    "a cache": (*DICT, "host.app"),
    "a record of the apps": (
        "self.apps = {}",
        "self.apps[host] = host.app = program.node({})",
        "self.apps[host]",
    ),
}


@pytest.mark.parametrize("name", HARMLESS)
def test_other_objects_need_no_setting(load, name):
    setup, boot, check = HARMLESS[name]
    addition = ACKNOWLEDGED + CHECK.format(f"self.log and {check}")
    assert "warning" not in fuzzed(load(f"self.log = []; {setup}", boot, addition), 2)


@pytest.mark.parametrize("callback", ["self.log.append", "lambda value: self.log.append(value)"])
def test_a_record_that_the_hosts_write_and_a_check_needs_only_warns(load, callback):
    test = load("self.log = []", f"return program.node({{}}, {callback})", CHECK.format("self.log"))
    with pytest.warns(ModelWarning, match=r"shared_globals = \['self.log'\]"):
        fuzzed(test, 2)
