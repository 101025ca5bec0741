"""The verdict on shared globals stays the same if something unrelated has the name of one."""

import gc
import sys
from importlib import import_module

import pytest
from simulated import fuzzed

from seatrial import CheckFailed, ModelWarning, WrongUsage

pytestmark = pytest.mark.slow

TEST = """
import pytest
from hypothesis.stateful import invariant
from seatrial import *
import renamed_program as program

class Register:
    value = None
    def write(self, value): self.value = value
    def read(self): return self.value

class Test(FuzzAsyncio):
    hosts = 2
    faults = []
    seconds = 2
    never = ["message"]
    async def boot(self, host): return object()
"""


@pytest.fixture
def load(tmp_path, monkeypatch):
    """Import a test and its program, with a name in the place of ``NAME``."""

    def load(program, test, name="", **others):
        for module, source in {"program": program, "test": TEST + test, **others}.items():
            (tmp_path / f"renamed_{module}.py").write_text(source.replace("NAME", name))
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("renamed_test")

    yield load
    for name in [*sys.modules]:
        if name.startswith("renamed_"):
            del sys.modules[name]


def spellings(colliding):
    return pytest.mark.parametrize("name", [colliding, "other"])


COMPARING = """
    async def boot(self, host): return program.Node()
    @operation
    async def write(self, host, value): host.app.NAME["x"] = value
    @after_recovery
    def copies_agree(self): assert self.cluster[0].app.NAME == self.cluster[1].app.NAME
"""


@spellings("app")
def test_a_compared_attribute_may_be_called_app(load, name):
    with pytest.raises(WrongUsage, match="one object on all hosts"):
        fuzzed(load("class Node: NAME = {}", COMPARING, name).Test)


LOCAL_IMPORT = """
    @after_recovery
    def copies_agree(self):
        from renamed_limits import LIMIT
        NAME = self.cluster[0].app
        assert all(len(copy) <= LIMIT for copy in [NAME.data])
"""


@spellings("renamed_limits")
def test_a_variable_is_not_taken_for_a_module_from_which_the_check_imports(load, name):
    test = COMPARING.partition("    @after_recovery")[0].replace("NAME", "data") + LOCAL_IMPORT
    with pytest.raises(WrongUsage, match="one object on all hosts"):
        fuzzed(load("class Node: data = {}", test, name, limits="LIMIT = 3").Test)


@spellings("data")
def test_an_attribute_of_other_hosts_does_not_hide_a_compared_one(load, name):
    program = "class Node: data = {}\nclass Proxy: NAME = {}"
    test = """
    hosts = 4
    async def boot(self, host):
        if host.name in ("n3", "n4"):
            program.Proxy.NAME[host.name] = object()
            return program.Proxy()
        program.Node.data[host.name] = 0
        return program.Node()
    @after_recovery
    def copies_agree(self):
        assert program.Proxy.NAME and self.cluster[0].app.data == self.cluster[1].app.data
"""
    with pytest.raises(WrongUsage, match=r"reads host\.app\.data"):
        fuzzed(load(program, test, name).Test)


@spellings("cache")
@pytest.mark.parametrize("limit", ["NAME", "program.NAME"])
def test_a_check_that_reads_a_global_does_not_read_an_attribute(load, name, limit):
    program = "NAME = 2\nclass Node: cache = {}"
    test = f"""
    async def boot(self, host): return program.Node()
    @operation
    async def write(self, host, value): host.app.cache[host.name] = object()
    @after_recovery
    def all_are_up(self): assert {limit} == len(self.live)
NAME = 2
"""
    assert "2 runs" in fuzzed(load(program, test, name).Test)


STORING = """
    specification = Register
    def before_run(this):
        Node.count = 0
        {reset}
    async def boot(self, host): return Node()
    @operation
    async def write(self, host, value): host.app.data["x"] = value
    @operation
    async def read(self, host): return host.app.data.get("x")
class Node: data = dict()
class Replica(Node): pass
class Log: NAME = 0
NAME = []
"""


@spellings("data")
@pytest.mark.parametrize("reset", ["this.NAME = 0", "NAME.clear()", "program.NAME = 0", "Log.NAME = 0"])
def test_a_store_is_no_fake_because_its_namesake_is_reset(load, name, reset):
    with pytest.raises(WrongUsage, match=r"share renamed_test\.Node\.data"):
        fuzzed(load("NAME = 0", STORING.format(reset=reset), name).Test)


@pytest.mark.parametrize("reset", ["Node.data.clear()", "Replica.data.clear()", "n = Node; n.data.clear()"])
def test_resetting_a_store_does_not_excuse_it(load, reset):
    with pytest.raises(WrongUsage, match=r"share renamed_test\.Node\.data"):
        fuzzed(load("", STORING.format(reset=reset), "other").Test)


CALLING = """
    hosts = 1
    @after_recovery
    def calls(self): program.Node().call()
"""


@spellings("seen")
def test_a_variable_is_read_if_its_namesake_is_assigned(load, name):
    program = """
seen = []
def visit(items):
    assert not items
    items.append(0)
class Node:
    def call(self): self.NAME = visit(seen)
"""
    assert "3 runs" in fuzzed(load(program, CALLING, name).Test, 3)


@spellings("data")
def test_an_attribute_of_a_library_is_restored_if_its_namesake_is_assigned(load, name):
    program = """
import collections
seen = collections.UserList()
class Node:
    def call(self):
        self.NAME = 0
        seen.append(0)
        assert 1 == len(seen)
"""
    assert "3 runs" in fuzzed(load(program, CALLING, name).Test, 3)


@spellings("test_and_set")
def test_a_method_of_the_program_may_be_named_like_a_test(load, name):
    test = """
    hosts = 1
    async def boot(self, host):
        assert Lock().NAME()
        HOLDERS.append(host.name)
    @after_recovery
    def is_up(self): assert self.live
HOLDERS = []
class Lock:
    def NAME(self): return not HOLDERS
"""
    assert "3 runs" in fuzzed(load("", test, name).Test, 3)


@spellings("tickets")
def test_a_variable_is_no_result_because_the_test_names_an_attribute(load, name):
    test = """
    @after_recovery
    def counts(self): self.NAME = take()
tickets = []
def take():
    tickets.append(0)
    assert 1 == len(tickets)
"""
    assert "3 runs" in fuzzed(load("", test, name).Test, 3)


@spellings("calls")
def test_a_local_variable_of_a_fixture_keeps_no_total_of_an_earlier_test(load, name):
    program = "calls = 0\ndef call():\n global calls\n calls += 1\n return calls"
    test = """
    @after_recovery
    def counts(self): program.call()
class Later(Test):
    @after_recovery
    def counts(self): assert program.call() > 1
@pytest.fixture
def unrelated():
    NAME = []
    return NAME
"""
    module = load(program, test, name)
    fuzzed(module.Test, 2)
    with pytest.raises(CheckFailed, match="counts fails"):
        fuzzed(module.Later, 2)


METRICS = """
REGISTRY = set()
def register(name):
    assert name not in REGISTRY
    REGISTRY.add(name)
"""

IMPORTING = """
    async def boot(self, host): return host.import_private("renamed_service")
    @after_recovery
    def is_up(self): assert self.live
"""

SERVICE = "import renamed_metrics\nrenamed_metrics.register('calls')"


@pytest.mark.parametrize(
    "helper",
    [
        "def names(): import renamed_metrics",
        "def names():\n def inner(): from renamed_metrics import REGISTRY",
        "class Reader:\n @staticmethod\n def names(): import renamed_metrics",
        "import contextlib\n@contextlib.contextmanager\ndef names(): import renamed_metrics",
    ],
)
def test_a_helper_must_not_read_the_unused_original_of_a_registry(load, helper):
    module = load(helper, IMPORTING, metrics=METRICS, service=SERVICE)
    import_module("renamed_metrics")
    with pytest.raises(WrongUsage, match=r"from which renamed_program\.\w+ imports"):
        fuzzed(module.Test)


@spellings("renamed_metrics")
def test_an_attribute_may_have_the_name_of_a_registry(load, name):
    module = load("def read(node): return node.NAME", IMPORTING, name, metrics=METRICS, service=SERVICE)
    import_module("renamed_metrics")
    assert "each host has a copy: renamed_metrics" in fuzzed(module.Test)


STORES = {
    "class": ("class Node: data = {}", "data"),
    "module": ("store = {}\nclass Node:\n def __init__(self): self.data = store", "data"),
    "getter": ("store = {}\nclass Node:\n def data(self): return store", "data()"),
    "property": ("store = {}\nclass Node:\n data = property(lambda self: store)", "data"),
    "part": ("class Disk: data = {}\nclass Node:\n def __init__(self): self.disk = Disk()", "disk.data"),
    "shard": ("class S: data = {}\nclass Node:\n def __init__(self): self.all = [S()]", "all[0].data"),
    "item": ("class Node: tables = {'main': {}}", "tables['main']"),
    "subclass": ("class Table(dict): pass\nclass Node: data = Table()", "data"),
    "finalizer": ("class Table(dict):\n def __del__(self): pass\nclass Node: data = Table()", "data"),
    "read-only": ("class T(dict): x = property()\nclass Node: data = T(); vars(data)['x'] = 1", "data"),
    "instance": ("from collections import UserDict\nclass Node: data = UserDict()", "data"),
    "module as app": ("import sys\ndata = {}\ndef Node(): return sys.modules[__name__]", "data"),
    "default": ("class Node:\n def __init__(self, data={}): self.data = data", "data"),
}
"""Programs that replicate nothing, each with the way from an app to its shared store."""

COMPARISONS = {
    "helper": "self.data_of(self.cluster[0].app) == self.data_of(self.cluster[1].app)",
    "own list": "eq(*map(self.data_of, self.apps))",
    "apps first": "eq(*map(self.data_of, [host.app for host in self.live]))",
}

VIEWING = """
    def before_run(self): self.apps = []
    async def boot(self, host):
        host.app = program.Node()
        self.apps.append(host.app)
    @operation
    async def write(self, host, value): host.app.NAME[value] = host.name
    def data_of(self, app): return app.NAME
    @after_recovery
    def copies_agree(self): assert {}
from operator import eq
"""


# The way to the store and the way to the apps are independent, so each is varied on its own.
@pytest.mark.parametrize(
    ("store", "comparison"),
    [*((store, "helper") for store in STORES), ("class", "own list"), ("getter", "apps first")],
)
def test_a_check_cannot_pass_by_comparing_a_store_with_itself(load, store, comparison):
    program, way = STORES[store]
    module = load(program, VIEWING.format(COMPARISONS[comparison]), way)
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(module.Test)
    assert "__getattribute__" not in vars(module.program.Node)


@pytest.mark.parametrize("store", STORES)
def test_a_helper_may_read_a_cache_whose_sharing_makes_no_difference(load, store):
    program, way = STORES[store]
    test = VIEWING.format("all(None not in self.data_of(host.app) for host in self.live)")
    assert "2 runs" in fuzzed(load(program, test, way).Test)


@pytest.mark.parametrize(
    ("store", "comparison"), [("module", "helper"), ("getter", "own list"), ("property", "apps first")]
)
def test_naming_a_compared_store_does_not_make_it_a_record(load, store, comparison):
    program, way = STORES[store]
    test = VIEWING.format(f"None not in program.store and {COMPARISONS[comparison]}")
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(load(program, test, way).Test)


@spellings("data")
def test_a_check_may_read_its_own_namesake_of_a_shared_attribute(load, name):
    test = VIEWING.replace("NAME", "data").format("self.NAME") + "Test.NAME = True"
    assert "2 runs" in fuzzed(load(STORES["class"][0], test, name).Test)


def test_a_check_may_compare_the_apps_with_a_record_of_the_program(load):
    program = "started = []\nclass Node:\n def __init__(self, name): self.name = name; started.append(name)"
    test = """
    async def boot(self, host): return program.Node(host.name)
    @after_recovery
    def all_have_started(self):
        record = program.started
        assert all(host.app.name in record for host in self.live)
"""
    with pytest.warns(ModelWarning, match="If it is a record"):
        assert "2 runs" in fuzzed(load(program, test).Test)


def test_a_program_is_not_blamed_for_a_reference_that_cannot_be_copied(load):
    program = "seen = set()\nadd = (seen.add,)\nclass Node:\n def call(self):\n  add[0](1)\n  assert seen"
    assert "2 runs" in fuzzed(load(program, CALLING).Test)


@pytest.mark.parametrize("name", ["renamed_program", "other"])
@pytest.mark.parametrize("count", ["len(NAME.acked)", "max(len(NAME.acked) for _ in self.live)"])
def test_a_check_may_import_its_record_under_any_name(load, name, count):
    test = f"""
    def before_run(self): self.count = 0; program.acked.clear()
    @operation
    async def write(self, host, value): self.count += 1; program.acked.append(value)
    @after_recovery
    def all_are_recorded(self):
        import renamed_program as NAME
        assert self.count == {count}
"""
    with pytest.warns(ModelWarning, match="If it is a record"):
        assert "2 runs" in fuzzed(load("acked = []", test, name).Test)


def test_a_check_may_take_the_parts_of_all_apps_first(load):
    test = VIEWING.format("eq(*(disk.data for disk in [host.app.disk for host in self.live]))")
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(load(STORES["part"][0], test, "disk.data").Test)


def test_a_client_keeps_its_own_variables_while_it_reads_an_app(load):
    program = """
import asyncio
pending = {}
class Node: port = 1
async def ask(node):
    await asyncio.sleep(0.1)
    pending[node] = node.port
    await asyncio.sleep(0.1)
    pending["last"] = pending.pop(node)
"""
    test = """
    async def boot(self, host): return program.Node()
    @after_recovery
    async def answers(self): await program.asyncio.gather(*[program.ask(host.app) for host in self.live])
"""
    assert "2 runs" in fuzzed(load(program, test).Test)


@pytest.mark.parametrize("method", ["__del__", "__copy__", "__reduce_ex__"])
def test_copying_a_global_runs_none_of_its_code(load, method):
    program = """
import io
journal = io.StringIO()
class Stats:
    def NAME(self, *args): journal.write("called")
stats = Stats()
class Node:
    def call(self): stats.last = object()
"""
    module = load(program, CALLING, method)
    fuzzed(module.Test)
    gc.collect(0)
    assert not module.program.journal.getvalue()


def test_a_store_that_may_be_a_fake_asks_for_shared_globals(load):
    test = VIEWING.format("all(dict(program.store) == host.app.NAME for host in self.live)")
    module = load(STORES["getter"][0], test, "data()")
    with pytest.warns(ModelWarning, match=r"set shared_globals = \['renamed_program.store'\]"):
        fuzzed(module.Test)
    module.Test.shared_globals = ["renamed_program.store"]
    assert "2 runs" in fuzzed(module.Test)


def test_every_run_is_repeated_if_a_check_reads_a_shared_store(load, monkeypatch):
    monkeypatch.setattr("seatrial.aio.sharing.verdict.REPEATED_RUNS", 0)
    module = load(STORES["getter"][0], VIEWING.format(COMPARISONS["helper"]), "data()")
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(module.Test, 3)


ANSWERING = """
import asyncio, contextlib
store = {}
class Node:
    def __init__(self): self.data = store
    def has(self, key): return key in store
    __contains__ = has
    def __getitem__(self, key): return store[key]
    def scan(self): yield from store
    async def stream(self):
        for key in store: yield key
    async def snapshot(self):
        await asyncio.sleep(0.1)
        return dict(store)
    async def in_task(self): return await asyncio.create_task(self.snapshot())
    async def in_thread(self): return await asyncio.to_thread(lambda: dict(store))
    @contextlib.asynccontextmanager
    async def session(self):
        store[self] = True
        yield
        del store[self]
    def reader(self): return lambda: dict(store)
    async def expire(self):
        store[self] = True
        asyncio.get_running_loop().call_later(0.1, lambda: store.pop(self))
        await asyncio.sleep(0.2)
        assert self not in store
    async def request(self):
        future = asyncio.get_running_loop().create_future()
        store["pending"] = ("ping", future)
        await future
async def answer():
    await asyncio.sleep(0.1)
    store.pop("pending")[1].set_result(None)
async def ask(node): return await node.snapshot()
"""


@pytest.mark.parametrize(
    "check",
    [
        "key in host.app.data",
        "key in host.app",
        "host.app.has(key)",
        "host.app[key]",
        "key in host.app.scan()",
        "host.app.data == program.store",
    ],
)
def test_a_check_that_expects_the_content_of_the_shared_store_warns(load, check):
    test = VIEWING.format(f"all({check} for key in program.store for host in self.live)")
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(load(ANSWERING, test, "data").Test)


def test_a_named_store_may_be_compared_through_apps_of_a_built_in_class(load):
    program = "import types\nstore = {}\ndef Node(): return types.SimpleNamespace(data=store)"
    test = VIEWING.format("None not in program.store and eq(*(host.app.data for host in self.live))")
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(load(program, test, "data").Test)


@pytest.mark.parametrize(
    "copies",
    [
        "await program.asyncio.gather(*[host.app.snapshot() for host in self.live])",
        "[[*method()] for method in [host.app.scan for host in self.live]]",
        "await program.asyncio.gather(*[host.app.in_task() for host in self.live])",
        "await program.asyncio.gather(*[host.app.in_thread() for host in self.live])",
        "await program.asyncio.gather(*[program.ask(host.app) for host in self.live])",
        "[read() for read in [host.app.reader() for host in self.live]]",
        "map(list, [host.app.scan() for host in self.live])",
        "[[key async for key in keys] for keys in [host.app.stream() for host in self.live]]",
    ],
)
def test_a_method_that_runs_later_sees_the_store_of_its_host(load, copies):
    test = VIEWING.format(f"eq(*{copies})").replace("def copies_agree", "async def copies_agree")
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(load(ANSWERING, test, "data").Test)


@pytest.mark.parametrize(
    "role", ["class Role(enum.Enum): UP = 1", "class Role: name = 'up'\nRole.UP = Role()"]
)
def test_a_constant_of_all_apps_belongs_to_no_host(load, role):
    program = f"""
import enum
{role}
cache = dict()
class Node:
    def __init__(self): self.role = Role.UP; cache[self] = True
    def status(self): return Role.UP.name and cache[self]
"""
    test = """
    async def boot(self, host): return program.Node()
    @after_recovery
    def are_up(self):
        assert all(host.app.role for host in self.live) and all(host.app.status() for host in self.live)
"""
    assert "2 runs" in fuzzed(load(program, test).Test)


@pytest.mark.parametrize(
    "use",
    [
        "async with first.session(), second.session(): pass",
        "await program.asyncio.sleep(0.1); await program.asyncio.gather(first.expire(), second.expire())",
    ],
)
def test_a_check_may_use_a_table_of_sessions(load, use):
    assert "2 runs" in fuzzed(load(ANSWERING, using_two_apps(use), "data").Test)


def using_two_apps(statements):
    check = f"""
        from asyncio import gather
        first, *_, second = [host.app for host in self.live]
        {statements}
"""
    return VIEWING.replace("def copies_agree(self): assert {}", f"async def opens(self):{check}")


REQUESTING = "await program.asyncio.sleep(0.1); await gather(first.request(), program.answer())"


@pytest.mark.parametrize("entry", ['("ping", future)', "[0, future]", "{1: future}"])
def test_a_table_of_the_clients_requests_asks_for_shared_globals(load, entry):
    invariant = """
    @invariant()
    def keeps_its_store(self): assert all(h.app.has(key) for h in self.live for key in h.app.scan())
"""
    program = ANSWERING.replace('("ping", future)', entry)
    module = load(program, invariant + using_two_apps(REQUESTING), "data")
    with pytest.warns(ModelWarning, match=r"because it shares renamed_program\.store"):
        fuzzed(module.Test)
    module.Test.shared_globals = ["renamed_program.store"]
    assert "2 runs" in fuzzed(module.Test)


def test_a_request_does_not_excuse_the_rest_of_its_table(load):
    test = using_two_apps(f"assert await first.snapshot() == await second.snapshot(); {REQUESTING}")
    with pytest.raises(WrongUsage, match="opens fails"):
        fuzzed(load(ANSWERING, test, "data").Test)


@pytest.mark.parametrize(
    ("kind", "add", "copies", "end"),
    [
        ("dict", "setdefault", 3, "pass"),
        ("dict", "setdefault", 3, "first.clear()"),
        ("list", "append", 2, "first.clear()"),
        ("set", "add", 1, "first.clear()"),
    ],
)
def test_a_store_may_have_caches_and_be_emptied_after_use(load, kind, add, end, copies):
    names = [f"table{number}" for number in range(copies)]
    program = f"""
{"; ".join(f"{name} = {kind}()" for name in [*names, "unused"])}
def tables(): return [{", ".join(names)}]
class Node:
    def __init__(self): self.data = dict()
    def put(self): return [table.{add}(1) for table in tables()]
    def get(self): return any(tables())
    def clear(self): return [table.clear() for table in tables()]
"""
    test = using_two_apps(f"first.put(); assert second.get(); {end}")
    listed = ", ".join(f"renamed_program.{name}" for name in names)
    with pytest.raises(WrongUsage, match=f"share {listed}, which"):
        fuzzed(load(program, test, "data").Test)


def test_a_counter_may_number_the_requests_of_the_client(load):
    program = """
import asyncio, itertools
numbers = itertools.count()
pending = {}
class Node:
    def __init__(self): self.data = {}
    async def request(self):
        future = pending[next(numbers)] = asyncio.Future()
        await future
async def answer():
    await asyncio.sleep(0.1)
    while pending: pending.popitem()[1].set_result(None)
"""
    test = using_two_apps(REQUESTING.replace("first.request()", "first.request(), second.request()"))
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(load(program, test, "data").Test)


HANDING_OVER = """
import asyncio
table = {"version": 1}
slot = None
class Node:
    def __init__(self): self.data = {}
    async def wait(self): await table.setdefault("key", asyncio.Future())
    async def wake(self): table.pop("key").set_result(None)
    def swap(self, new):
        global slot
        old, slot = slot, new
        return old
"""


@pytest.mark.parametrize(
    "use", ["await gather(first.wait(), second.wake())", "first.swap(1); assert second.swap(None)"]
)
def test_hosts_must_not_share_a_variable_for_a_moment(load, use):
    module = load(HANDING_OVER, using_two_apps(use), "data")
    with pytest.raises(WrongUsage, match="opens fails"):
        fuzzed(module.Test)
    assert "__getattribute__" not in vars(module.program.Node)


def test_a_large_table_does_not_hide_a_brief_variable(load, monkeypatch):
    monkeypatch.setattr("seatrial.aio.sharing.transients.COMPARISONS", 500)
    program = HANDING_OVER + "TABLE = [[number] for number in range(500)]"
    with pytest.raises(WrongUsage, match="opens fails"):
        fuzzed(load(program, using_two_apps("first.swap(1); assert second.swap(None)"), "data").Test)


def test_no_run_is_repeated_if_no_global_changes(load):
    module = load(HANDING_OVER, using_two_apps("Test.checked += 1") + "Test.checked = 0", "data")
    fuzzed(module.Test)
    assert 2 == module.Test.checked


@pytest.mark.parametrize(
    "check", ["first.leader == second.leader", "len({first.leader, second.leader}) == 1"]
)
def test_hosts_may_choose_the_same_global_object(load, check):
    program = """
class Peer:
    def __init__(self): self.seen = {}
peers = [Peer(), Peer()]
class Node:
    leader = property(lambda self: peers[0])
"""
    module = load(program, using_two_apps(f"assert {check}"), "leader.seen")
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(module.Test)
    assert "__eq__" not in vars(module.program.Peer)


def test_a_check_may_listen_to_one_host(load):
    program = """
listeners = []
def listen(listener): listeners.append(listener)
def leave(): listeners.pop()
class Node:
    def __init__(self): self.data = {}
    def publish(self):
        for listener in listeners: listener(1)
"""
    use = "seen = []; program.listen(seen.append); first.publish(); program.leave(); assert seen"
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(load(program, using_two_apps(use), "data").Test)


def test_a_counter_may_number_the_entries_of_a_table_that_no_scan_sees(load):
    program = """
import asyncio
count = 0
pending = set()
async def request():
    global count
    number = count = count + 1
    pending.add(number)
    await asyncio.sleep(0.5)
    pending.remove(number)
"""
    test = """
    async def boot(self, host): await program.request()
    @after_recovery
    def are_up(self): assert self.live
"""
    assert "2 runs" in fuzzed(load(program, test).Test)


def test_a_check_may_change_a_global_of_its_own_while_it_reads_apps(load):
    program = HANDING_OVER + "def enter(): table[1] = 1\ndef leave(): del table[1]"
    test = using_two_apps("for host in self.live: program.enter(); assert host.app; program.leave()")
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(load(program, test, "data").Test)


def test_parts_of_apps_must_not_share_a_variable_for_a_moment(load):
    program = HANDING_OVER + "Part = Node\nclass Node:\n def __init__(self): self.part = Part()"
    test = using_two_apps("a, b = first.part, second.part; a.swap(1); assert b.swap(None)")
    with pytest.raises(WrongUsage, match="opens fails"):
        fuzzed(load(program, test, "part.data").Test)


def test_a_module_as_app_must_not_share_a_variable_for_a_moment(load):
    program = STORES["module as app"][0] + "\nqueue = []\ndef put(): queue.append(1)\ndef get(): queue.pop()"
    module = load(program, using_two_apps("first.put(); second.get()"), "data")
    with pytest.raises(WrongUsage, match=r"share renamed_program\.queue"):
        fuzzed(module.Test)
    assert type(module.program) is type(sys)


# The kind of method, and whether the entry lasts, are independent.
@pytest.mark.parametrize(
    ("decorator", "read"),
    [
        ("operation", "store.pop(1, None)"),
        ("client_operation", "store.get(1)"),
        ("after_recovery", "store.get(1)"),
    ],
)
def test_any_method_of_a_test_may_read_the_app_of_another_host(load, decorator, read):
    program = f"store = dict()\nclass Node:\n def set(self): store[1] = self\n def get(self): return {read}"
    test = f"""
    async def boot(self, host): return program.Node()
    @invariant()
    def has_hosts(self): assert self.cluster
    @{decorator}
    async def write(self, host):
        own, other = host.app, host.peers[0].app
        if own and other:
            own.set()
            assert other.get() is own
"""
    with pytest.raises(WrongUsage, match=r"share renamed_program\.store"):
        fuzzed(load(program, test).Test)


@pytest.mark.parametrize(
    ("wait", "check"),
    [
        ("pass", "self.live[0].app.data == self.live[1].app.data"),
        ("while program.has_mail(host.peers[0].name): await program.asyncio.sleep(0.01)", "self.live"),
    ],
)
def test_hosts_must_not_exchange_messages_through_a_global(load, wait, check):
    program = """
import asyncio
mail = {}
def send(name, value): mail.setdefault(name, []).append(value)
def has_mail(name): return name in mail
class Node:
    def __init__(self, name): self.data = set(); self.task = asyncio.create_task(self.run(name))
    async def run(self, name):
        while True:
            await asyncio.sleep(0.05)
            self.data.update(mail.pop(name, []))
"""
    test = f"""
    async def boot(self, host): return program.Node(host.name)
    @operation
    async def write(self, host, value):
        for target in self.cluster: program.send(target.name, value)
        async with program.asyncio.timeout(1):
            {wait}
    @after_recovery
    def agree(self): assert {check}
"""
    with pytest.raises(WrongUsage, match=r"share renamed_program\.mail"):
        fuzzed(load(program, test).Test)


POLLING = """
    async def boot(self, host): return program.Node()
    @after_recovery
    def are_up(self): assert self.live
    @operation
    async def write(self, host, value):
        from asyncio import sleep, timeout
        while not host.peers[0].app: await sleep(0.1)
        other = host.peers[0]
        {}
"""


# The test of comparisons tries every store. An app holds the first of these, and fetches the second.
@pytest.mark.parametrize("store", ["module", "getter"])
def test_an_operation_must_not_wait_for_its_own_write_in_another_app(load, store):
    program, way = STORES[store]
    use = """host.app.NAME[host.name] = 1
        async with timeout(1):
            while host.name not in other.app.NAME: await sleep(0.1)"""
    with pytest.raises(WrongUsage, match="write never succeeds"):
        fuzzed(load(program, POLLING.format(use), way).Test)


def test_an_operation_may_read_the_metric_of_another_host(load):
    use = "other.call(lambda: other.app.data.update({value: 1})); assert value in other.app.data"
    assert "2 runs" in fuzzed(load(STORES["module"][0], POLLING.format(use)).Test)


@pytest.mark.parametrize(
    ("guard", "check"), [("host.name == 'n1'", "True"), ("False", "0 not in program.store")]
)
def test_waiting_for_a_shared_store_warns_despite_an_early_return_or_a_record(load, guard, check):
    use = f"""if {guard}: return
        host.app.data[host.name] = 1
        async with timeout(1):
            while host.name not in other.app.data: await sleep(0.1)"""
    test = POLLING.format(use).replace("assert self.live", f"assert {check}")
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(load(STORES["module"][0], test).Test)


def test_a_client_operation_keeps_its_requests_after_reading_an_app(load):
    program = """
import asyncio
pending = {}
class Node: pass
async def request(node):
    future = asyncio.Future()
    pending[future] = True
    asyncio.get_running_loop().call_later(0.01, lambda: pending.pop(future, False) and future.set_result(1))
    await asyncio.wait_for(future, 1)
"""
    test = POLLING.format("await program.request(host.app)").replace("@operation", "@client_operation")
    assert "2 runs" in fuzzed(load(program, test).Test)


BINDING = """
from collections import Counter, defaultdict
from functools import partial
store = {}()
get = store.get
put = {}
class Node:
    def __init__(self): self.data = dict()
    def put(self): put(0, 1)
    def has(self): return get(0)
"""


@pytest.mark.parametrize(
    ("kind", "put"),
    [
        ("dict", "partial(store.__setitem__)"),
        ("defaultdict", "lambda key, value: store.setdefault(key, value)"),
        ("Counter", "store.__setitem__"),
    ],
)
def test_a_bound_method_reads_the_store_of_its_host(load, kind, put):
    test = using_two_apps("first.put(); assert second.has()")
    with pytest.raises(WrongUsage, match="opens fails"):
        fuzzed(load(BINDING.format(kind, put), test, "data").Test)


def test_a_store_that_cannot_be_copied_warns(load):
    test = using_two_apps("first.put(); assert second.has()")
    put = "type('Subclass', (tuple,), {'__call__': lambda self, *item: self[0].update([item])})([store])"
    with pytest.warns(ModelWarning, match="shared_globals"):
        fuzzed(load(BINDING.format("dict", put), test, "data").Test)


@pytest.mark.parametrize(
    ("kind", "view"),
    [
        ("dict", "None"),
        ("dict", "put(9, [store])"),
        ("defaultdict", "store.keys()"),
        ("Counter", "store.keys().mapping"),
    ],
)
def test_a_store_is_found_through_its_bound_methods(load, kind, view):
    program = BINDING.format(kind, "store.__setitem__") + f"store = {view}"
    module = load(program, using_two_apps("first.put(); assert second.has()"), "data")
    with pytest.raises(WrongUsage, match=r"shared_globals = \['renamed_program.get'\]"):
        fuzzed(module.Test)
    assert "2 runs" in fuzzed(module.Test, shared_globals=["renamed_program.get"])


@pytest.mark.parametrize("records", ["[]", "program.Fake.rows"])
def test_a_bound_method_may_write_to_the_test_or_to_a_listed_fake(load, records):
    program = "class Fake: rows = []\nhook = Fake.rows.append\ndef start(): hook(1)"
    test = f"""
    shared_globals = ["renamed_program.Fake"]
    def before_run(self):
        self.records = {records}
        self.records.clear()
        program.hook = self.records.append
    async def boot(self, host): program.start()
    @after_recovery
    def all_started(self): assert len(self.records) == 2
"""
    assert "2 runs" in fuzzed(load(program, test).Test)


@pytest.mark.parametrize("listed", ["Fake", "Fake.get", "Fake.put", "put"])
def test_any_name_of_a_bound_method_lists_its_store(load, listed):
    program = BINDING.format("dict", "store.__setitem__") + "del store\nclass Fake: get, put = get, put"
    module = load(program, using_two_apps("first.put(); assert second.has()"), "data")
    assert "2 runs" in fuzzed(module.Test, shared_globals=[f"renamed_program.{listed}"])


def test_a_fake_behind_bound_methods_excuses_no_other_store(load):
    program = BINDING.format("dict", "store.__setitem__") + "Node.data = store\ndel Node.__init__"
    module = load(program, using_two_apps("first.put(); assert second.has()"), "data")
    fake = {}
    module.program.get = fake.get
    module.program.put = fake.__setitem__
    with pytest.raises(WrongUsage, match=r"share renamed_program\.get"):
        fuzzed(module.Test)
    module.program.Node.has = lambda self: module.program.get(0) and self.data.get(0)
    module.program.Node.put = lambda self: module.program.put(0, self.data.setdefault(0, 1))
    with pytest.raises(WrongUsage, match=r"share renamed_program\.store"):
        fuzzed(module.Test, shared_globals=["renamed_program.get"])


def test_a_bound_method_that_hosts_assign_is_no_fake(load):
    program = BINDING.format("dict", "lambda key, value: globals().update(get={key: value}.get)")
    module = load(program + "del store", using_two_apps("first.put(); assert second.has()"), "data")
    with pytest.raises(WrongUsage, match=r"share renamed_program\.get"):
        fuzzed(module.Test)


def test_a_check_may_read_its_record_through_a_bound_method(load):
    test = """
    async def boot(self, host): program.record(host.name)
    @after_recovery
    def all_started(self): assert program.count("n1") and program.count("n2")
"""
    with pytest.warns(ModelWarning, match="If it is a record"):
        assert "2 runs" in fuzzed(load("record = [].append; count = record.__self__.count", test).Test)


def test_a_record_does_not_hide_a_brief_variable_of_its_module(load):
    test = using_two_apps("first.swap(1); assert second.swap(None); program.checked += 1")
    with pytest.raises(WrongUsage, match=r"renamed_program\.slot.*opens fails"):
        fuzzed(load(HANDING_OVER + "checked = 0", test, "data").Test)


def test_a_check_that_needs_a_hosts_globals_does_not_hide_timeouts(load):
    program = """
store = {}
def has_started(): return "started" in store
class Node:
    def __init__(self): store["started"] = True
    data = property(lambda self: store)
"""
    use = """host.app.data[host.name] = 1
        async with timeout(1):
            while host.name not in other.app.data: await sleep(0.1)"""
    test = POLLING.format(use).replace(
        "assert self.live", "assert self.live[0].app and program.has_started()"
    )
    with pytest.warns(ModelWarning, match="write succeeds less often"):
        fuzzed(load(program, test).Test)


def test_timeouts_do_not_excuse_a_history_that_needs_a_shared_record(load):
    test = """
    specification = Register
    async def boot(self, host): return asyncio.create_task(answer(host.name))
    @operation
    async def write(self, host, value):
        mail.add(host.peers[0].name)
        await answered(host.peers[0].name)
        store["x"] = value
    @operation
    async def read(self, host): return store.get("x")
import asyncio
store = {}
mail = set()
async def answered(name):
    async with asyncio.timeout(1):
        while name in mail: await asyncio.sleep(0.01)
async def answer(name):
    while True:
        await asyncio.sleep(0.05)
        mail.discard(name)
"""
    with pytest.raises(WrongUsage, match=r"renamed_test\.store"):
        fuzzed(load("", test).Test, runs=20)


WATCHING = """
import asyncio
store = {}
def slot(): return store.setdefault("key", asyncio.get_running_loop().create_future())
class Node:
    def __init__(self): self.data = {}
    async def set(self): slot().set_result(1)
    async def get(self): return await WAIT
"""


@pytest.mark.parametrize(("wait", "hosts"), [("slot()", 5), ("asyncio.wait_for(slot(), 1)", 2)])
@pytest.mark.parametrize(
    "use",
    [
        "await first.set(); await second.get()",
        "await gather(second.get(), first.set())",
        "program.slot(); await first.set(); await second.get()",
    ],
)
def test_one_host_must_not_answer_the_future_of_another(load, use, wait, hosts):
    module = load(WATCHING.replace("WAIT", wait), using_two_apps(use), "data")
    module.Test.hosts = hosts
    with pytest.raises(WrongUsage, match=r"share renamed_program\.store"):
        fuzzed(module.Test)


@pytest.mark.parametrize(
    "end", ["await committed", "await committed; del store['last']", "pass", "committed.cancel()"]
)
def test_a_store_is_no_table_of_requests_because_it_keeps_their_futures(load, end):
    program = """
import asyncio
store = {}
class Node:
    def data(self): return store
    async def propose(self, value):
        committed = asyncio.get_running_loop().create_future()
        store["last"] = (value, committed)
        asyncio.get_running_loop().call_later(0.1, lambda: committed.done() or committed.set_result(None))
        END
""".replace("END", end)
    test = VIEWING.format(f"not await self.cluster[0].app.propose(1) and {COMPARISONS['helper']}")
    test = test.replace("def copies_agree", "async def copies_agree")
    with pytest.raises(WrongUsage, match="copies_agree fails"):
        fuzzed(load(program, test, "data()").Test)
