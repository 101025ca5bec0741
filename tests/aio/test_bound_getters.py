"""Hosts must not pass by reading one shared object through a bound method, a ``partial`` or another holder.

The oracle is ``host.import_private``, which gives each host a real copy of the program.
"""

import sys
from importlib import import_module
from itertools import pairwise

import pytest
from simulated import fuzzed

from seatrial import CheckFailed, ModelWarning, WrongUsage, after_recovery

pytestmark = pytest.mark.slow

PROGRAM = """
from collections import namedtuple
from configparser import ConfigParser
from functools import lru_cache, partial
from types import MappingProxyType
from weakref import WeakKeyDictionary
class Store:
    def __init__(self): self.items = dict()
    def get(self, key): return self.items[key]
    @lru_cache(8)
    def cached(self, key): return self.items[key]
class Box:
    def __init__(self, item): self.item = item
def look_up(key, store): return store.get(key)
STORE = Store()
TABLE = dict()
PARSER = ConfigParser(converters=dict(list=list))
PARSER.add_section("node")
{}
class Node:
    def __init__(self, value):
        {}
        self.read = {}
"""

TEST = """
from seatrial import *
import getter_program

class Test(FuzzAsyncio):
    hosts = 3
    faults = []
    seconds = 2
    never = ["message"]
    async def boot(self, host):
        host.app = {program}.Node({value})
    @after_recovery
    def agree(self):
        getters = [host.app.read for host in self.cluster]
        first, second, third = [read("key") for read in getters]
        assert first == second or first == third or second == third
"""

STORE = "STORE.items['key'] = value"
CONFIGURE = "PARSER['node']['key'] = value"

GETTERS = {
    "method": ("get = STORE.get", STORE, "partial(get)"),
    "partial method": ("get = partial(STORE.get)", STORE, "get"),
    "argument": ("get = partial(Store.get, STORE)", STORE, "get"),
    "keyword": ("get = partial(look_up, store=STORE)", STORE, "get"),
    "attribute": ("STORE.read = partial(STORE.get)", STORE, "STORE.read"),
    "own attribute": ("get = partial(STORE.get); get.store = STORE", "get.store.items['key'] = value", "get"),
    "cached method": ("get = STORE.cached", STORE, "partial(get)"),
    "tuple": ("ALL = (partial(STORE.get),)", STORE, "ALL[0]"),
    "inner tuple": ("ALL = (('get', partial(STORE.get)),)", STORE, "ALL[0][1]"),
    "named tuple": ("ALL = namedtuple('All', 'get')(partial(STORE.get))", STORE, "ALL.get"),
    "frozen set": ("ALL = frozenset([partial(STORE.get)])", STORE, "next(iter(ALL))"),
    "key": ("get = STORE.get; ALL = {(get, 1): partial(get)}", STORE, "ALL[get, 1]"),
    "collection": ("get = partial(TABLE.get)", "TABLE['key'] = value", "get"),
    "proxy": ("VIEW = MappingProxyType(TABLE)", "TABLE['key'] = value", "partial(look_up, store=VIEW)"),
    "subclass": ("get = type('Sub', (partial,), {})(STORE.get)", STORE, "get"),
    "changed keyword": ("get = partial(lambda key, v: v, v=0)", "get.keywords['v'] = value", "get"),
    "cycle": ("get = partial(STORE.get); get.again = get", STORE, "get.again"),
    "weak key": (
        "A = Box(STORE); ALL = WeakKeyDictionary({A: STORE.get})",
        f"ALL[A]; {STORE}",
        "partial(STORE.get)",
    ),
    "id of a list": ("A = [STORE]; ALL = {id(A): 1}", f"ALL[id(A)]; {STORE}", "partial(STORE.get)"),
    "id and getter": ("A = [STORE]; ALL = {id(A): partial(STORE.get)}", STORE, "ALL[id(A)]"),
    "id of a tuple": ("A = (STORE,); ALL = {id(A): 1}", f"ALL[id(A)]; {STORE}", "partial(STORE.get)"),
    "callable store": ("Store.__call__ = Store.get", STORE, "STORE"),
    "callable reader": ("Store.__call__ = lambda _, key: TABLE[key]", "TABLE['key'] = value", "Store()"),
    "converter of a section": ("", CONFIGURE, "PARSER['node'].getlist"),
    "converter of a parser": ("", CONFIGURE, "partial(PARSER.getlist, 'node')"),
    "late converter": ("", f"PARSER.converters['set'] = set; {CONFIGURE}", "PARSER['node'].getset"),
}
"""The code to define a getter, to write a value, and to take the getter."""

HOLDERS = {
    "tuple": ("({},)", "[0]"),
    "list": ("[{}]", "[0]"),
    "dict": ("dict(item={})", "['item']"),
    "object": ("Box({})", ".item"),
}
"""The code to put a value into a holder that never changes, and to take it out."""

# Each holder is the outer one and the inner one. An instance in an instance needs a second level of copies.
for outer, inner in [*pairwise([*HOLDERS, "tuple"]), ("object", "object")]:
    holder = HOLDERS[outer][0].format(HOLDERS[inner][0].format("STORE"))
    getter = f"partial(lambda holder, key: holder{HOLDERS[outer][1]}{HOLDERS[inner][1]}.get(key), HOLDER)"
    GETTERS[f"{inner} in {outer}"] = (f"HOLDER = {holder}", STORE, getter)


@pytest.fixture(params=GETTERS)
def load(request, tmp_path, monkeypatch):
    def load(value, program="getter_program"):
        (tmp_path / "getter_program.py").write_text(PROGRAM.format(*GETTERS[request.param]))
        (tmp_path / "getter_test.py").write_text(TEST.format(program=program, value=value))
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("getter_test").Test

    yield load
    for name in ("getter_program", "getter_test"):
        sys.modules.pop(name, None)


# A private import copies nothing, so it cannot depend on the kind of getter.
@pytest.mark.parametrize("load", ["method", "cycle", "late converter", "object in object"], indirect=True)
def test_different_values_fail_with_private_imports(load):
    with pytest.raises(CheckFailed, match="agree fails"):
        fuzzed(load("host.name", "host.import_private('getter_program')"), runs=1)


THROUGH_INSTANCES = ["callable store", *(name for name in GETTERS if "object" in name)]


@pytest.mark.parametrize("load", [name for name in GETTERS if name not in THROUGH_INSTANCES], indirect=True)
def test_different_values_are_refused(load):
    with pytest.raises(WrongUsage, match="agree fails"):
        fuzzed(load("host.name"), runs=1)


@pytest.mark.parametrize("load", THROUGH_INSTANCES, indirect=True)
def test_different_values_behind_an_instance_give_a_warning(load):
    with pytest.warns(ModelWarning, match=r"passes only because it shares getter_program\.STORE"):
        fuzzed(load("host.name"), runs=1)


@pytest.mark.parametrize("load", ["object in object"], indirect=True)
def test_a_check_may_ask_whether_hosts_have_chosen_the_same_holder(load):
    class Test(load("'same'")):
        @after_recovery
        def chosen(self):
            assert 1 == len({host.app.read.args for host in self.cluster})

    assert "2 runs" in fuzzed(Test)


@pytest.mark.parametrize("load", ["callable reader"], indirect=True)
def test_a_check_may_call_an_instance_with_keywords(load):
    class Test(load("'same'")):
        @after_recovery
        def called(self):
            assert all(host.app.read(key="key") for host in self.cluster)

    assert "2 runs" in fuzzed(Test)


def test_equal_values_pass(load):
    assert "2 runs" in fuzzed(load("'same'"), faults=["crash"])


@pytest.mark.parametrize("load", ["late converter"], indirect=True)
@pytest.mark.parametrize("section", [None, "node"])
def test_a_check_may_read_a_parser_to_which_each_host_adds_a_converter(load, section):
    class Test(load("'same'")):
        async def boot(self, host):
            await super().boot(host)
            parser = import_module("getter_program").PARSER
            host.app.settings = parser[section] if section else parser

        @after_recovery
        def configured(self):
            assert all(host.app.settings for host in self.cluster)

    assert "2 runs" in fuzzed(Test)
