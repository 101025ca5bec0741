"""Every run begins with the same state of the user's modules, while a test's results last."""

import sys
from importlib import import_module

import pytest
from prerequisites import required_module
from simulated import fuzzed

from seatrial import CheckFailed, ModelWarning, WrongUsage
from seatrial.aio.restoring import cells
from seatrial.testing.time_budget import TIME_BUDGET

pytestmark = pytest.mark.slow

IMPORTS = "import asyncio, collections, functools, itertools, time\n"

TEST = """
from seatrial import *
import state_program as program

class Register:
    value = None
    def write(self, value): self.value = value
    def read(self): return self.value

class Test(FuzzAsyncio):
    hosts = 1
    faults = []
    seconds = 2
    never = ["message"]
    async def boot(self, host): return object()
"""


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(program, test, plugin=""):
        for name, source in {"program": program, "test": TEST + test, "plugin": plugin}.items():
            (tmp_path / f"state_{name}.py").write_text(IMPORTS + source)
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("state_test")

    yield load
    for name in ("state_program", "state_test", "state_plugin", "state_installed", "test_state_later"):
        sys.modules.pop(name, None)


GROW = """
def grow(items):
    items.append(0)
    return len(items)
"""

COUNTERS = {
    "global": "N = 0\ndef count():\n global N\n N += 1\n return N",
    "new global": "def count(): return grow(globals().setdefault('NEW', []))",
    "deep": "A = [[[[[[[[[]]]]]]]]]\ndef count(): return grow(A[0][0][0][0][0][0][0][0])",
    "wide": "A = [[] for _ in range(500)]\ndef count(): return grow(A[499])",
    "class": "class A: items = []\ndef count(): return grow(A.items)",
    "method": "class A:\n def __init__(s): s.a = []\n def count(s): return grow(s.a)\ncount = A().count",
    "closure": "def make(a): return lambda: grow(a)\ncount = make([])",
    "default": "class A:\n @staticmethod\n def f(*, a=[]): return grow(a)\ndef count(): return A.f()",
    "function attribute": "def count(): return grow(count.a)\ncount.a = []",
    "partial": "count = functools.partial(grow, [])",
    "subclass": "class A(dict): pass\na = A()\na.b = []\ndef count(): return grow(a.b)",
    "cache": "@functools.cache\ndef a(): return []\ndef count(): return grow(a())",
    "lru_cache": "@functools.lru_cache\ndef a(): return []\ndef count(): return grow(a())",
    "filled lru_cache": "@functools.lru_cache\ndef a(): return []\na()\ndef count(): return grow(a())",
    "new key": "@functools.lru_cache\ndef a(key): return []\na(0)\ndef count(): return grow(a(1))",
    "queue": "Q = asyncio.Queue()\ndef count():\n Q.put_nowait(0)\n return Q.qsize()",
    "count": "IDS = itertools.count(1)\ndef count(): return next(IDS)",
}

COUNTING = """
    @after_recovery
    def counts(self): assert [1, 2] == [program.count(), program.count()]
"""


@pytest.mark.parametrize("kind", COUNTERS)
def test_each_run_counts_from_the_start(load, kind):
    module = load(GROW + COUNTERS[kind], COUNTING)
    assert "2 runs" in fuzzed(module.Test, 2)
    assert "1 run" in fuzzed(module.Test, 1)


def test_an_object_of_a_library_stays_consistent(load):
    required_module("sortedcontainers")
    program = """
from sortedcontainers import SortedDict
A = SortedDict()
def count():
    A[len(A)] = 0
    return len(list(A))
"""
    module = load(program, COUNTING)
    assert "3 runs" in fuzzed(module.Test, 3)
    assert [0, 1] == list(module.program.A)


def test_a_late_import_lasts_and_its_module_is_restored(load):
    program = "PLUGINS = {}\ndef count():\n __import__('state_plugin')\n return PLUGINS['a']()"
    plugin = COUNTERS["global"] + "\nimport state_program\nstate_program.PLUGINS['a'] = count"
    module = load(program, COUNTING, plugin)
    for _ in range(2):
        assert "3 runs" in fuzzed(module.Test, 3)


def test_results_are_collected_over_all_runs(load):
    test = """
    @after_recovery
    def records(self):
        SEEN.append(len(SEEN))
        program.work()
SEEN = []
"""
    module = load("STATS = {}\ndef work(): STATS['n'] = STATS.get('n', 0) + 1", test)
    fuzzed(module.Test, 3)
    assert [0, 1, 2] == module.SEEN[:3]
    assert module.program.STATS["n"] >= 3


CLIENT = """
CACHE = {}
LOCK = asyncio.Lock()
LOCKS = collections.defaultdict(asyncio.Lock)

async def greet(reader, writer):
    writer.write(b"hello\\n")
    writer.close()

async def fetch(host):
    async with asyncio.timeout(1):
        reader, writer = await asyncio.open_connection(host.peers[0].address, 7000)
        try:
            await reader.readuntil()
        finally:
            writer.close()
"""

ASKING = """
    hosts = 2
    seconds = 10
    async def boot(self, host):
        await asyncio.start_server(program.greet, host.address, 7000)
        return asyncio.Semaphore(2)
    @operation(key=[1, 2, 3])
    async def ask(self, host, key): await program.ask(host, key)
"""

LEAK = """
async def ask(host, key):
    if CACHE.get(key, 0) <= time.monotonic():
        await host.app.acquire()
        await fetch(host)
        host.app.release()
        CACHE[key] = time.monotonic() + 0.5
"""


def test_a_cache_with_an_expiry_does_not_hide_a_leak(load):
    test = load(CLIENT + LEAK, ASKING).Test
    assert "state_program.CACHE" in fuzzed(test, 10)
    with pytest.raises(CheckFailed, match="never finishes"):
        fuzzed(test, 50, faults=["partition"])


def test_later_runs_that_do_far_less_give_a_warning(load):
    with pytest.warns(ModelWarning, match="later runs do far less than the first: it had .* messages"):
        fuzzed(load(CLIENT + LEAK, ASKING).Test, 20, shared_globals=["state_program.CACHE"])


@pytest.mark.parametrize(("name", "lock"), [("LOCK", "LOCK"), ("LOCKS", "LOCKS[0]")])
def test_a_shared_lock_is_not_the_programs_error(load, name, lock):
    program = f"async def ask(host, key):\n async with {lock}: await asyncio.sleep(0.2)"
    with pytest.raises(WrongUsage, match=f"fails only .* share state_program.{name}, .*import_private"):
        fuzzed(load(CLIENT + program, ASKING).Test)


def test_a_shared_lock_does_not_excuse_a_bug(load):
    program = "async def ask(host, key):\n await LOCK.acquire()\n raise KeyError"
    with pytest.raises(CheckFailed, match="KeyError"):
        fuzzed(load(CLIENT + program, ASKING).Test)


STORING = """
    hosts = 2
    specification = Register
    def before_run(self): {reset}
    @operation
    async def write(self, host, value): {store}["x"] = value
    @operation
    async def read(self, host): return {store}.get("x")
DATABASE = dict()
class Fake(dict): pass
"""

SINGLETONS = """
@functools.lru_cache
def store(): return {}

class Store:
    @classmethod
    @functools.lru_cache(maxsize=1)
    def get(cls): return {}
"""


@pytest.mark.parametrize("name", ["store", "Store.get"])
def test_a_cached_singleton_is_no_replicated_store(load, name):
    test = load(SINGLETONS, STORING.format(reset="pass", store=f"program.{name}()")).Test
    with pytest.raises(WrongUsage, match=f"share state_program.{name}, .*not linearizable"):
        fuzzed(test)
    assert "linearizable histories: 2" in fuzzed(test, hosts=1)


@pytest.mark.parametrize(
    ("reset", "store"), [("DATABASE.clear()", "DATABASE"), ("program.db = Fake()", "program.db")]
)
def test_a_fake_that_the_test_defines_and_resets_must_be_listed(load, reset, store):
    with pytest.raises(WrongUsage, match=f"{store}, .*set shared_globals"):
        fuzzed(load("", STORING.format(reset=reset, store=store)).Test)


def test_a_fake_does_not_excuse_the_programs_store(load):
    test = STORING.format(reset="DATABASE.clear()", store="DATABASE.setdefault(host.name, program.STORE)")
    with pytest.raises(WrongUsage, match=r"state_program\.STORE"):
        fuzzed(load("STORE = {}", test).Test)


@pytest.mark.parametrize("expression", ["program.N", "program.total()"])
def test_an_inspected_variable_adds_up_but_no_verdict_depends_on_that(load, expression):
    program = COUNTERS["global"] + "\ndef total(): return N"
    module = load(program, COUNTING + f"def test_total(): return {expression}")
    fuzzed(module.Test, 3)
    assert 6 == module.test_total()
    fuzzed(module.Test, 2)
    assert 10 == module.test_total()


def test_a_cache_in_the_module_of_the_test_is_restored(load):
    test = """
    async def boot(self, host):
        assert "key" not in CACHE
        CACHE["key"] = 1
        return object()
    @after_recovery
    def is_up(self): assert self.live
CACHE = {}
"""
    assert "3 runs" in fuzzed(load("", test).Test, 3)


def test_the_summary_names_state_that_cannot_be_restored(load):
    test = "    @after_recovery\n    def counts(self): assert next(program.IDS) >= 0"
    assert "resets them: state_program.IDS" in fuzzed(load("IDS = iter(range(99))", test).Test, 2)


def test_a_program_that_pip_installed_from_a_directory_is_restored(load, tmp_path, monkeypatch):
    metadata = tmp_path / "site-packages" / "state_installed-1.dist-info"
    metadata.mkdir(parents=True)
    (metadata / "direct_url.json").write_text('{"url": "file:///project", "dir_info": {}}')
    (metadata / "RECORD").write_text("state_installed.py,,")
    (metadata.parent / "state_installed.py").write_text(COUNTERS["global"])
    monkeypatch.syspath_prepend(metadata.parent)
    assert "3 runs" in fuzzed(load("from state_installed import count", COUNTING).Test, 3)


def test_totals_are_left_for_any_reader_but_not_for_later_runs(load):
    program = """
LOG = []
GROUPS = {}
LEADER = 0
def count():
    global LEADER
    LEADER = LEADER or 7
    assert len(LOG) == len(GROUPS.setdefault("a", []))
    grow(GROUPS["a"])
    return grow(LOG)
"""
    module = load(GROW + program, COUNTING)
    fuzzed(module.Test, 3)
    module.program.GROUPS["b"] = []
    fuzzed(module.Test, 2)
    assert [0] * 10 == module.program.LOG
    assert {"a": [0] * 10, "b": []} == module.program.GROUPS
    assert 7 == module.program.LEADER


@pytest.fixture
def load_installed(load, tmp_path, monkeypatch):
    """Load a program that is installed as from an index."""

    def load_installed(program, test, *, has_adapter=False):
        site = tmp_path / "site-packages"
        site.mkdir()
        (site / "state_installed.py").write_text(IMPORTS + program)
        monkeypatch.syspath_prepend(site)
        if has_adapter:
            return load("from state_installed import *", test)
        return load("", test + "import state_installed as program")

    return load_installed


def test_private_state_of_an_installed_package_is_restored(load_installed):
    module = load_installed(COUNTERS["global"].replace("N", "_N"), COUNTING)
    assert "3 runs" in fuzzed(module.Test, 3)
    assert "2 runs" in fuzzed(module.Test, 2)


@pytest.mark.parametrize("has_adapter", [False, True])
def test_an_installed_cache_does_not_hide_a_leak(load_installed, has_adapter):
    test = load_installed((CLIENT + LEAK).replace("CACHE", "_CACHE"), ASKING, has_adapter=has_adapter).Test
    fuzzed(test, 10)
    with pytest.raises(CheckFailed, match="never finishes"):
        fuzzed(test, 50, faults=["partition"])


def test_an_installed_singleton_is_no_replicated_store(load_installed):
    test = load_installed(SINGLETONS, STORING.format(reset="pass", store="program.store()")).Test
    with pytest.raises(WrongUsage, match=r"share state_installed\.store, .*not linearizable"):
        fuzzed(test)


def test_a_private_store_of_an_installed_package_is_refused(load_installed):
    program = "_DATA = {}\ndef connect(): return _DATA"
    test = load_installed(program, STORING.format(reset="pass", store="program.connect()")).Test
    with pytest.raises(WrongUsage, match=r"share state_installed\._DATA, "):
        fuzzed(test)


@pytest.mark.parametrize(
    ("expression", "expected"),
    [("IDS", [0, 1, 2]), ("program.STATS", {"a": {"orders": 3}}), ("program.size()", 3)],
)
def test_a_later_test_reads_exact_values(load, expression, expected):
    program = """
ORDERS = {}
STATS = {}
def size(): return len(ORDERS)
def order():
    stats = STATS.setdefault("a", {"orders": 0})
    stats["orders"] += 1
    return ORDERS.setdefault(size(), size())
"""
    test = f"""
    @after_recovery
    def orders(self): IDS.append(program.order())
IDS = []
def test_later(): return {expression}
"""
    module = load(program, test)
    fuzzed(module.Test, 3)
    assert expected == module.test_later()


def test_a_maximum_covers_all_runs(load):
    program = "PEAK = 0\ndef note(size):\n global PEAK\n if size > PEAK: PEAK = size"
    test = """
    shared_globals = ["state_test.SIZES"]
    @after_recovery
    def notes(self): program.note(SIZES.pop() if SIZES else 1)
SIZES = [9]
"""
    module = load(program, test)
    fuzzed(module.Test, 3)
    assert 9 == module.program.PEAK


def test_set_up_may_assign_the_value_that_an_earlier_test_left(load):
    test = """
    @after_recovery
    def starts(self): program.READY = program.READY or True
class Later(Test):
    def setup_method(self): program.READY = True
    @after_recovery
    def starts(self): assert program.READY
"""
    module = load("READY = False", test)
    fuzzed(module.Test, 2)
    module.Later().setup_method()
    assert "2 runs" in fuzzed(module.Later, 2)


UNIQUE = """
    @after_recovery
    def ids_are_unique(self):
        for number in (program.count(), program.count()):
            assert number not in SEEN
            SEEN.add(number)
SEEN = set()
"""


def test_ids_need_not_be_unique_across_runs(load):
    module = load(COUNTERS["global"], UNIQUE)
    assert "3 runs" in fuzzed(module.Test, 3)
    assert {1, 2, 3, 4, 5, 6} == module.SEEN
    assert 6 == module.program.N


def test_ids_that_wrap_around_in_a_later_run_fail(load):
    with pytest.raises(CheckFailed, match="ids_are_unique"):
        fuzzed(load(COUNTERS["global"] + " % 5", UNIQUE).Test, 3)


def test_a_check_may_compare_runs(load):
    test = """
    @after_recovery
    def runs_agree(self):
        program.count()
        ANSWERS.add(random.random())
        assert 1 == len(ANSWERS)
import random
ANSWERS = set()
"""
    with pytest.raises(CheckFailed, match="runs_agree"):
        fuzzed(load(COUNTERS["global"], test).Test, 3)


def test_ids_must_be_unique_within_a_run(load):
    with pytest.raises(CheckFailed, match="ids_are_unique"):
        fuzzed(load(COUNTERS["global"] + " // 3", UNIQUE).Test, 3)


def test_repeated_ids_are_not_blamed_for_another_failure(load):
    test = """
    shared_globals = ["state_test.FUEL"]
    @after_recovery
    def runs_out(self):
        assert FUEL
        FUEL.pop()
FUEL = [1]
SEEN ="""
    with pytest.raises(CheckFailed, match="runs_out fails"):
        fuzzed(load(COUNTERS["global"], UNIQUE.replace("SEEN =", test)).Test, 3)


def test_each_host_keeps_what_a_bounded_cache_held_before_the_test(load):
    program = "@functools.lru_cache\ndef section(name): return {}\nsection('server')['port'] = 80"
    test = """
    @operation
    async def connect(self, host):
        assert 80 == program.section(host.name).get("port", program.section("server")["port"])
"""
    assert "3 runs" in fuzzed(load(program, test).Test, 3)


@pytest.mark.parametrize("key", ["'early'", "'late'"])
def test_a_bounded_cache_in_use_is_no_replicated_store(load, key):
    program = "@functools.lru_cache\ndef store(name): return {}\nstore('early')"
    store = f"program.store({key})"
    with pytest.raises(WrongUsage, match=r"share state_program\.store"):
        fuzzed(load(program, STORING.format(reset=f"{store}.clear()", store=store)).Test)


CALLING = "    @after_recovery\n    def calls(self): program.call()\n"


def test_an_installed_singleton_behind_an_adapter_is_named(load_installed):
    test = STORING.format(reset="pass", store="program.store()")
    with pytest.raises(WrongUsage, match=r"share state_installed\.store"):
        fuzzed(load_installed(SINGLETONS, test, has_adapter=True).Test)


CLIENTS = """
class Client:
    def __init__(self, data): self._data = data
DATA = {}
NEAR = Client({})
def connect(): return Client([[[Client({})]]])
FAR = connect()
"""


@pytest.mark.parametrize("store", ["program.DATA", "program.NEAR._data"])
def test_an_installed_store_that_an_adapter_imports_by_name_is_refused(load_installed, store):
    test = STORING.format(reset=f"{store}.clear()", store=store)
    with pytest.raises(WrongUsage, match=r"share state_installed\..*not linearizable"):
        fuzzed(load_installed(CLIENTS, test, has_adapter=True).Test)


@pytest.mark.parametrize("client", ["program.FAR", "program.OWN"])
def test_a_store_deep_inside_an_installed_client_is_refused(load_installed, client):
    store = f"{client}._data[0][0][0]._data"
    module = load_installed(CLIENTS, STORING.format(reset=f"{store}.clear()", store=store), has_adapter=True)
    module.program.OWN = module.program.connect()
    with pytest.raises(WrongUsage, match=r"set shared_globals = .*\._data"):
        fuzzed(module.Test)


def test_a_store_behind_a_bound_method_keeps_its_depth_in_an_installed_client(load_installed):
    hiding = "def hide(): return Client([[[Client([{0: Client({})}.get])]]])"
    store = "program.OWN._data[0][0][0]._data[0](0)._data"
    test = STORING.format(reset=f"{store}.clear()", store=store)
    module = load_installed(CLIENTS + hiding, test, has_adapter=True)
    module.program.OWN = module.program.hide()
    with pytest.raises(WrongUsage, match=r"set shared_globals = .*\._data"):
        fuzzed(module.Test)


def test_a_package_is_not_restored_if_its_state_changes_no_run(load_installed):
    test = "    @after_recovery\n    def calls(self): SEEN.append(program.call())\nSEEN = []\n"
    module = load_installed("_MEMO = {}\ndef call(): return _MEMO.setdefault(0, object())", test)
    assert "outlive a run: state_installed._MEMO" in fuzzed(module.Test)
    assert [module.program.call()] * 2 == module.SEEN


def test_state_of_a_package_does_not_fail_a_later_run(load_installed):
    program = "_CALLS = []\ndef call():\n _CALLS.append(0)\n assert len(_CALLS) < 4"
    assert "6 runs" in fuzzed(load_installed(program, CALLING).Test, 6)


WARM = """
CALLS = []
@functools.lru_cache(maxsize=2)
def entry(key, kind=None):
    CALLS.append(key)
    return []
FIRST = entry(0, kind="a")
"""


def test_a_cache_in_use_computes_once_and_keeps_its_entries(load):
    call = """
def call():
    assert entry(0, kind="a") is FIRST
    for key in (1, 1, 2, 3): entry(key)
    assert [0, 1, 2, 3] == CALLS
    entry.cache_clear()
    assert entry(0, kind="a") is not FIRST
"""
    module = load(WARM + call, CALLING)
    original = module.program.entry
    fuzzed(module.Test, 3)
    assert module.program.entry is original
    assert original(0, kind="a") is module.program.FIRST


def test_a_cache_in_use_that_cannot_be_replaced_gives_a_warning(load):
    with pytest.warns(ModelWarning, match=r"state_program\.entry outlives a run"):
        fuzzed(load(WARM + "call = functools.partial(entry, 1)", CALLING).Test, 2)


@pytest.mark.parametrize("is_installed", [False, True])
def test_a_cache_of_unknown_layout_gives_a_warning(load, load_installed, monkeypatch, is_installed):
    monkeypatch.setattr(cells, "_cache_entries", lambda _function: {})
    monkeypatch.setattr(cells, "_has_known_cache_layout", cells._has_known_cache_layout.__wrapped__)
    program = WARM + "def call():\n entry(1)\n assert entry(0, kind='a') is FIRST"
    with pytest.warns(ModelWarning, match=r"\.entry outlives a run"):
        fuzzed((load_installed if is_installed else load)(program, CALLING).Test, 2)


def test_a_later_test_reads_the_statistics_of_a_cache(load):
    program = "@functools.lru_cache\ndef call(): return []"
    module = load(program, CALLING + "def test_later(): return program.call.cache_info().hits")
    for runs in (3, 4):
        fuzzed(module.Test, runs)
        assert runs - 1 == module.test_later()


NUMBERING = "IDS = []\ndef call(): IDS.append(len(IDS))\ndef last(): return IDS[-1]"


def test_a_test_in_another_file_reads_exact_values(load, tmp_path):
    source = "import state_program\ndef test_later(): return state_program.IDS"
    (tmp_path / "test_state_later.py").write_text(source)
    module = load(NUMBERING, CALLING)
    later = import_module("test_state_later")
    fuzzed(module.Test, 3)
    assert [0, 1, 2] == later.test_later()


def test_a_time_budget_leaves_no_time_to_repeat_all_runs(load, monkeypatch):
    monkeypatch.setattr("seatrial.aio.sharing.stale_results.run_plan", lambda *_: pytest.fail("repeated"))
    module = load(NUMBERING, CALLING + "def test_later(): return program.IDS")
    token = TIME_BUDGET.set(1e-9)
    try:
        assert "1 run" in fuzzed(module.Test)
    finally:
        TIME_BUDGET.reset(token)
