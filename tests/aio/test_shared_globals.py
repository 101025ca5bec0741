"""A test is refused if it passes only because its hosts share a global variable."""

import sys
from importlib import import_module

import pytest
from simulated import fuzzed

from seatrial import CheckFailed, WrongUsage

pytestmark = pytest.mark.slow

TEST = """
from seatrial import *
import shared_program

class Register:
    value = None
    def write(self, value): self.value = value
    def read(self): return self.value

class Test(FuzzAsyncio):
    specification = Register
    seconds = 3
    never = ["message"]
    def before_run(self): shared_program.Node().write(None)
    async def boot(self, host): return shared_program.Node()
    @operation
    async def write(self, host, value): host.app.write(value)
    @operation
    async def read(self, host): return host.app.read()
"""

NODE = """
import types
{setup}
class Node:
    data = {{}}
    def __init__(self, default={{}}): self.default = default
    def write(self, value):
        global VALUE
        {place} = value
    def read(self): return {place}
"""

STORES = {
    "STORE": ("STORE = {}", "STORE['x']"),
    "VALUE": ("", "VALUE"),
    "Node.data": ("", "self.data['x']"),
    "Node.value": ("", "Node.value"),
    "Node.__init__": ("", "self.default['x']"),
    "app.state.x": ("app = types.SimpleNamespace(state=types.SimpleNamespace())", "app.state.x"),
    "box.x": ("class Box: __slots__ = ('x',)\nbox = Box()", "box.x"),
    "store": ("import functools\n@functools.cache\ndef store(): return {}", "store()['x']"),
    "bounded": ("import functools\n@functools.lru_cache\ndef bounded(): return {}", "bounded()['x']"),
    "TABLES": ("TABLES = {'rows': [0]}", "TABLES['rows'][0]"),
}


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(variable, addition=""):
        setup, place = STORES[variable]
        (tmp_path / "shared_program.py").write_text(NODE.format(setup=setup, place=place))
        (tmp_path / "shared_test.py").write_text(TEST + addition)
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("shared_test").Test

    yield load
    sys.modules.pop("shared_program")
    sys.modules.pop("shared_test")


@pytest.mark.quick
@pytest.mark.parametrize("variable", STORES)
def test_servers_that_never_replicate_are_refused(load, variable):
    with pytest.raises(WrongUsage, match=f"share shared_program.{variable}, .*not linearizable") as refused:
        fuzzed(load(variable))
    assert "host.import_private('shared_program')" in str(refused.value)


def test_a_private_import_reveals_the_bug(load):
    addition = """
    async def boot(self, host):
        host.app = host.import_private("shared_program").Node()
        host.app.write(None)
"""
    with pytest.raises(CheckFailed, match="not linearizable"):
        fuzzed(load("STORE", addition))


def test_a_global_must_not_stand_in_for_a_disk(load):
    with pytest.raises(WrongUsage, match="survives their crashes"):
        fuzzed(load("STORE"), hosts=1, faults=["crash"])


@pytest.mark.parametrize("reading", ["data", "read()"])
def test_copies_must_not_agree_by_being_one_object(load, reading):
    addition = f"""
    specification = None
    @after_recovery
    def copies_agree(self):
        assert self.cluster[0].app.{reading} == self.cluster[1].app.{reading}
"""
    with pytest.raises(WrongUsage, match=r"share shared_program\.Node\.data"):
        fuzzed(load("Node.data", addition))


def test_a_global_that_the_verdict_does_not_need_is_named_in_the_summary(load):
    summary = fuzzed(load("STORE"), specification=None)
    assert "globals that hosts share (see host.import_private): shared_program.STORE" in summary


@pytest.mark.parametrize("path", ["shared_program", "shared_program.STORE"])
def test_a_global_can_be_shared_on_purpose(load, path):
    assert "globals" not in fuzzed(load("STORE"), shared_globals=[path])


def test_the_test_may_keep_its_own_records(load):
    addition = """
    specification = None
    def before_run(self): BOOTED.clear()
    async def boot(self, host):
        BOOTED.add(host.name)
        return Register()
    @after_recovery
    def all_have_booted(self): assert len(BOOTED) == 3
BOOTED = set()
"""
    assert "shared_test.BOOTED" in fuzzed(load("STORE", addition))


def test_a_store_is_no_record_just_because_a_check_names_it(load):
    addition = """
    @after_recovery
    def is_small(self): assert len(shared_program.STORE) < 2
"""
    with pytest.raises(WrongUsage, match="not linearizable"):
        fuzzed(load("STORE", addition))


def test_what_earlier_runs_have_left_does_not_hide_the_sharing(load):
    addition = """
    specification = None
    read = None
    def before_run(self): pass
    @after_recovery
    def is_everywhere(self):
        self.cluster[0].app.write(0)
        assert self.cluster[1].app.read() == 0
"""
    with pytest.raises(WrongUsage, match="is_everywhere fails"):
        fuzzed(load("STORE", addition))


def test_a_misspelt_global_is_refused(load):
    with pytest.raises(WrongUsage, match=r"lists 'shared_program\.STOER'"):
        fuzzed(load("STORE"), 1, shared_globals=["shared_program.STOER"])


def test_ids_must_not_be_unique_through_one_counter(load):
    addition = """
    specification = None
    seen = set()
    @operation
    async def read(self, host):
        number = next(shared_program.IDS)
        assert number not in self.seen
        self.seen.add(number)
import itertools
shared_program.IDS = itertools.count()
"""
    with pytest.raises(WrongUsage, match=r"share shared_program\.IDS,"):
        fuzzed(load("STORE", addition))


def test_an_operation_must_not_succeed_only_through_a_global(load):
    addition = """
    specification = None
    faults = ()
    async def boot(self, host):
        shared_program.STORE[host.name] = True
        return shared_program.Node()
    @operation
    async def read(self, host):
        if len(shared_program.STORE) < 3:
            raise Rejected
    def before_run(self): shared_program.STORE.clear()
"""
    with pytest.raises(WrongUsage, match="If each has its own copy, read never succeeds"):
        fuzzed(load("STORE", addition))
