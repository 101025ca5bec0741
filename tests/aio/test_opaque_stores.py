"""Hosts must not pass by sharing a store whose content is not in Python's variables and collections.

The oracle is ``host.import_private``, which gives each host a real copy of the program.
"""

import gc
import sys
from importlib import import_module
from itertools import permutations

import pytest
from simulated import fuzzed

from seatrial import CheckFailed, WrongUsage

pytestmark = pytest.mark.slow

PROGRAM = """
import array, collections, configparser, functools, io, queue, sqlite3, weakref
class Box:
    def __init__(self, value): self.value = value
class Row(tuple): pass
def connect(**options):
    database = sqlite3.connect(":memory:", **options)
    database.execute("create table t(v)")
    return database
{}
class Node:
    def __init__(self): self.kept = []
    def box(self, value):
        self.kept.append(Box(value))
        return self.kept[-1]
    def put(self, value): {}
    def has(self, value): return {}
"""

INSERT = "execute('insert into t values (?)', [value])"
SELECT = "execute('select v from t where v = ?', [value]).fetchone()"

STORES = {
    "sqlite": ("S = connect()", f"S.{INSERT}", f"S.{SELECT}"),
    "row factory": (
        "S = connect(); S.row_factory = sqlite3.Row",
        f"S.{INSERT}",
        "any(row['v'] == value for row in S.execute('select v from t'))",
    ),
    "empty database": (
        "S = sqlite3.connect(':memory:')",
        "S.execute(f'pragma user_version = {value}')",
        "S.execute('pragma user_version').fetchone() == (value,)",
    ),
    "large constants": (
        "import numpy; S = connect(); TABLES = (numpy.ones(2_000_000).reshape(2, -1), numpy.ones(9))",
        f"S.{INSERT}",
        f"S.{SELECT}",
    ),
    "closed connection": ("S = connect(); OLD = connect(); OLD.close()", f"S.{INSERT}", f"S.{SELECT}"),
    "cursor": ("S = connect(); C = S.cursor()", f"C.{INSERT}; S.commit()", f"C.{SELECT}"),
    "method": ("S = connect().execute; execute = S", INSERT, SELECT),
    "item": ("S = {'main': connect()}", f"S['main'].{INSERT}", f"S['main'].{SELECT}"),
    "cache": (
        "S = connect(); CACHE = set()",
        f"CACHE.add(value); S.{INSERT}",
        f"value in CACHE or S.{SELECT}",
    ),
    "array": ("S = array.array('q')", "S.append(value)", "value in S"),
    "numpy": ("import numpy; S = numpy.zeros(1)", "S[0] = value", "S[0] == value"),
    "stream": ("S = io.StringIO()", "S.write(f'<{value}>')", "f'<{value}>' in S.getvalue()"),
    "weak values": ("S = weakref.WeakValueDictionary()", "S[value] = self.box(value)", "value in S"),
    "weak keys": (
        "KEY = Box(0); S = weakref.WeakKeyDictionary({KEY: []})",
        "S[KEY].append(value)",
        "value in S[KEY]",
    ),
    "weak values by identity": (
        "KEY = Box(0); FIRST = Box(0); S = weakref.WeakValueDictionary({KEY: FIRST})",
        "assert KEY in S; S[value] = self.box(value)",
        "value in S",
    ),
    "weak set": ("S = weakref.WeakSet()", "S.add(self.box(value))", "any(box.value == value for box in S)"),
}
"""Programs that replicate nothing: the variables, and the code to put a value and to look for it."""

SETTINGS = ("S = configparser.ConfigParser()", "S[str(value)] = {}", "str(value) in S")

UNCHECKED = {
    "no copy": ("S = queue.SimpleQueue()", "S.put(value)", "S.qsize()"),
    "unfaithful copy": (
        "S = connect(); S.create_function('same', 1, lambda value: value)",
        "S.execute('insert into t values (same(?))', [value])",
        f"S.{SELECT}",
    ),
    "subclass of tuple": ("S = connect(); ALL = Row([S])", f"ALL[0].{INSERT}", f"ALL[0].{SELECT}"),
    "failing baseline": (
        "S = connect(); HITS = {}; ALL = Row([HITS])",
        f"HITS[value] = 1; assert ALL[0][value]; S.{INSERT}",
        f"S.{SELECT}",
    ),
    "large": ("S = array.array('b', bytes(11_000_000))", "S[0] = value", "S[0] == value"),
}

TEST = """
import asyncio
from seatrial import *
{imports}

class Test(FuzzAsyncio):
    hosts = 2
    faults = []
    seconds = 2
    never = ["message"]
    async def boot(self, host):
        {boot}
        host.app = program.Node()
"""

WAYS_TO_IMPORT = {
    "module": ("import opaque_program as program", ""),
    "boot": ("", "import opaque_program as program"),
    "private": ("", "program = host.import_private('opaque_program')"),
}

REPLICATES = """
    @after_recovery
    def replicates(self):
        first, second = [host.app for host in self.cluster]
        first.put(7)
        assert second.has(7)
"""

REMEMBERS = """
    @operation
    async def remember(self, host):
        host.app.put(7)
        assert host.app.has(7)
"""

STARTS_EMPTY = """
    @after_recovery
    def starts_empty(self):
        assert not self.cluster[0].app.has(7)
        self.cluster[0].app.put(7)
"""


@pytest.fixture
def load(tmp_path, monkeypatch):
    monkeypatch.setattr("seatrial.aio.sharing.opaque_verdict._changed_by_tests", set())

    def load(store, methods, way="module"):
        imports, boot = WAYS_TO_IMPORT[way]
        (tmp_path / "opaque_program.py").write_text(PROGRAM.format(*store))
        (tmp_path / "opaque_test.py").write_text(TEST.format(imports=imports, boot=boot) + methods)
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("opaque_test").Test

    yield load
    for name in ("opaque_program", "opaque_test"):
        sys.modules.pop(name, None)


@pytest.mark.parametrize("store", STORES)
def test_a_pass_that_needs_a_shared_store_is_refused(load, store):
    with pytest.raises(WrongUsage, match=r"share opaque_program\.S, .* replicates fails"):
        fuzzed(load(STORES[store], REPLICATES))


@pytest.mark.parametrize("store", ["sqlite", "array", "weak set"])
def test_the_same_test_fails_with_private_imports(load, store):
    with pytest.raises(CheckFailed, match="replicates fails"):
        fuzzed(load(STORES[store], REPLICATES, "private"))


@pytest.mark.parametrize("store", STORES)
def test_a_store_that_need_not_be_shared_passes_silently(load, store):
    assert "NOT checked" not in fuzzed(load(STORES[store], REMEMBERS))


@pytest.mark.parametrize("name", [":memory:", "data.db"])
def test_a_database_with_uncommitted_changes_is_judged(load, name):
    setup = f"S = sqlite3.connect({name!r}); S.execute('create table t(v)')\n"
    setup += "S.execute('delete from t')"
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load((setup, *STORES["sqlite"][1:]), REPLICATES))


def test_a_store_is_found_in_a_tuple(load):
    store = ("S = connect(); ALL = (S,)", f"ALL[0].{INSERT}", f"ALL[0].{SELECT}")
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load(store, REPLICATES))


def test_a_store_is_found_if_boot_imports_it(load):
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load(STORES["sqlite"], REPLICATES, "boot"))


def test_a_store_is_found_if_before_run_creates_it(load):
    methods = REPLICATES + "    def before_run(self): program.S = program.connect()"
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load(("S = None", *STORES["sqlite"][1:]), methods))


def test_an_operation_must_not_wait_for_a_shared_store(load):
    methods = """
    may_hang = ["replicate"]
    @operation
    async def replicate(self, host, value):
        host.app.put(value)
        async with asyncio.timeout(1):
            while not host.peers[0].app.has(value):
                await asyncio.sleep(0.1)
"""
    with pytest.raises(WrongUsage, match="replicate succeeds less often"):
        fuzzed(load(STORES["array"], methods))


@pytest.mark.parametrize("store", UNCHECKED)
def test_the_summary_names_a_store_that_cannot_be_separated(load, store):
    summary = fuzzed(load(UNCHECKED[store], REPLICATES))
    others = "opaque_program.HITS, " if store == "failing baseline" else ""
    assert f"NOT checked: whether the hosts must share {others}opaque_program.S" in summary


@pytest.mark.parametrize("store", [STORES["sqlite"], UNCHECKED["no copy"]])
def test_a_listed_store_is_left_alone(load, store):
    assert "NOT checked" not in fuzzed(load(store, REPLICATES), shared_globals=["opaque_program.S"])


def test_a_failure_names_the_store_that_an_earlier_run_has_filled(load):
    setup, put, has = STORES["sqlite"]
    with pytest.raises(CheckFailed, match=r"before_run resets them: opaque_program\.S\.$"):
        fuzzed(load((f"{setup}; OTHER = connect()", put, has), STARTS_EMPTY))


def test_a_store_is_not_blamed_for_another_failure(load):
    methods = REMEMBERS + "    @after_recovery\n    def ends(self): assert next(RUNS) < 3\n"
    test = load(STORES["sqlite"], methods + "RUNS = iter(range(1000))")
    with pytest.raises(CheckFailed, match="ends fails") as failure:
        fuzzed(test, 5)
    assert "opaque_program.S" not in str(failure.value)


def test_a_config_parser_is_restored_like_a_dict(load):
    assert "2 runs" in fuzzed(load(SETTINGS, STARTS_EMPTY))


def test_a_shared_config_parser_is_refused_like_a_dict(load):
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load(SETTINGS, REPLICATES))


@pytest.mark.parametrize("store", ["sqlite", "numpy"])
def test_the_data_of_an_earlier_test_does_not_give_a_silent_pass(load, store):
    test = load(STORES[store], REPLICATES)
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(test)
    assert "NOT checked" in fuzzed(test)


@pytest.mark.parametrize("mode", ["delete", "wal"])
def test_the_data_of_an_earlier_process_does_not_give_a_silent_pass(load, mode):
    setup = (
        f"S = sqlite3.connect('data.db', isolation_level=None); S.execute('pragma journal_mode = {mode}'); "
        "S.execute('create table if not exists t(v)')"
    )
    test = load((setup, *STORES["sqlite"][1:]), REPLICATES)
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(test)
    program = sys.modules["opaque_program"]
    assert (2,) == program.S.execute("select count(*) from t").fetchone()
    program.S = program.sqlite3.connect("data.db", isolation_level=None)
    assert "NOT checked" in fuzzed(test)


def test_a_check_may_read_its_own_database(load):
    methods = f"""
    @operation
    async def record(self, host, value):
        LOG.{INSERT}
        self.recorded.append(value)
    recorded = []
    @after_recovery
    def has_all(self): assert all(LOG.{SELECT} for value in self.recorded)
LOG = program.connect()
"""
    assert "2 runs" in fuzzed(load(STORES["sqlite"], methods))


def test_repeated_runs_add_nothing_to_the_records_of_the_test(load):
    methods = REMEMBERS + "    @after_recovery\n    def count(self): RUNS[0] += 1\n"
    summary = fuzzed(load(STORES["sqlite"], methods + "RUNS = program.array.array('q', [0])"))
    assert "NOT checked: whether the hosts must share opaque_program.S" in summary
    assert [2] == [*sys.modules["opaque_test"].RUNS]


def test_no_run_is_repeated_for_a_constant(load):
    methods = "    @after_recovery\n    def count(self): Test.checked += 1\nTest.checked = 0"
    test = load(("S = connect(); TABLE = array.array('q', [1])", "pass", "True"), methods)
    fuzzed(test)
    assert 2 == test.checked


@pytest.mark.parametrize(
    "store",
    [
        ("S = array.array('q')", "S.append(value)", "S and S.pop()"),
        ("S = array.array('q', [0] * 20_000)", "S[0] = value", "[S[0], S.__setitem__(0, 0)][0]"),
        ("S = io.BytesIO()", "S.write(b'x')", "[S.seek(0), S.read(), S.seek(0), S.truncate()][1]"),
    ],
)
def test_a_store_that_is_emptied_after_use_is_refused(load, store):
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load(store, REPLICATES))


def test_a_database_with_only_a_new_table_is_refused(load):
    put = "S.execute('create table if not exists new(v)')"
    has = "len(S.execute('select name from sqlite_master').fetchall()) == 2"
    with pytest.raises(WrongUsage, match="replicates fails"):
        fuzzed(load(("S = connect()", put, has), REPLICATES))


def test_the_callbacks_of_a_database_see_only_the_program(load):
    setup = (
        "S = connect(isolation_level=None); SEEN = []; S.set_trace_callback(SEEN.append); "
        "S.set_authorizer(lambda action, *_: SEEN.append(action) if action == sqlite3.SQLITE_PRAGMA else 0)"
    )
    has = "all(str(statement).startswith('insert') for statement in SEEN)"
    assert "2 runs" in fuzzed(load((setup, f"S.{INSERT}", has), REMEMBERS))


def test_an_idle_transaction_gets_no_lock(load):
    setup = (
        "S = sqlite3.connect('data.db', isolation_level=None, timeout=0); S.execute('create table t(v)'); "
        "IDLE = sqlite3.connect('data.db'); IDLE.execute('begin')"
    )
    assert "2 runs" in fuzzed(load((setup, *STORES["sqlite"][1:]), REMEMBERS))


def test_an_unused_weak_collection_is_not_listed(load):
    test = load(("S = weakref.WeakSet(); T = weakref.WeakKeyDictionary()", "pass", "True"), REMEMBERS)
    assert "NOT checked" not in fuzzed(test) + fuzzed(test)


@pytest.mark.parametrize(
    ("read", "pair"),
    [
        *(("['name']", pair) for pair in permutations(range(3), 2)),
        (".get('name')", (0, 1)),
        (".getint('name')", (2, 1)),
    ],
    ids=str,
)
def test_the_sections_of_a_shared_config_parser_are_not_compared_with_themselves(load, read, pair):
    """One run suffices, whichever host boots first."""
    methods = f"""
    hosts = 3
    async def boot(self, host):
        host.app = program.Node()
        host.app.section = program.S["node"]
        host.app.section["name"] = host.name.removeprefix("n")
    @after_recovery
    def agree(self):
        first, second = [self.cluster[index].app.section for index in {pair}]
        assert first{read} == second{read}
"""
    with pytest.raises(WrongUsage, match="agree fails"):
        fuzzed(load(("S = configparser.ConfigParser(); S['node'] = {}", "pass", "True"), methods), runs=1)


def test_a_table_that_a_copy_cannot_read_is_no_error(load):
    setup = (
        "S = connect(); S.create_collation('own', lambda a, b: 0); "
        "S.execute('create table sorted(k collate own primary key) without rowid')"
    )
    assert "NOT checked" in fuzzed(load((setup, *STORES["sqlite"][1:]), REMEMBERS))


@pytest.mark.parametrize("holder", ["weakref.WeakKeyDictionary({Box: File()})", "numpy.array([File()])"])
def test_no_copy_runs_a_finalizer(load, holder):
    setup = (
        f"import numpy\nclass File:\n closed = []\n def __del__(self): self.closed.append(1)\nS = {holder}"
    )
    fuzzed(load((setup, "pass", "True"), REMEMBERS))
    gc.collect()
    assert not sys.modules["opaque_program"].File.closed
