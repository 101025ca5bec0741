"""Setup whose effects cannot be undone runs once, while all other module state is still restored."""

import sys
from contextlib import nullcontext
from importlib import import_module
from pathlib import Path

import pytest
from simulated import fuzzed

from seatrial import CheckFailed, ModelWarning, WrongUsage

pytestmark = pytest.mark.slow

GUARDS = {
    "flag": "DONE = False\ndef once():\n global DONE\n if not DONE:\n  effect()\n  DONE = True",
    "class": "class A: done = False\ndef once():\n if not A.done:\n  A.done = True\n  effect()",
    "sentinel": "X = None\ndef once():\n global X\n if X is None:\n  effect()\n  X = object()",
    "version": "V = 0\ndef once():\n global V\n while V < 1:\n  effect()\n  V += 1",
    "key": "STATE = {}\ndef once():\n if 'a' not in STATE:\n  effect()\n  STATE['a'] = 1",
    "set": "NAMES = set()\ndef once():\n if not NAMES:\n  effect()\n  NAMES.add('a')",
    "queue": "TODO = [effect]\ndef once():\n while TODO: TODO.pop()()",
    "attribute": "def once():\n if not hasattr(once, 'done'):\n  effect()\n  once.done = True",
    "cache": "@functools.cache\ndef once(): effect()",
    "lru_cache": "@functools.lru_cache\ndef once(): effect()",
    "lru_cache of an object": "@functools.lru_cache(1)\ndef once(): return effect() or object()",
}

EFFECTS = {
    "table": "DB.execute('CREATE TABLE items (value)')",
    "row": "DB.execute('INSERT INTO rows VALUES (1)')",
}

PROGRAM = """
import functools, itertools, pathlib, sqlite3, tempfile
DB = sqlite3.connect(":memory:")
DB.execute("CREATE TABLE rows (value)")
IDS = itertools.count()
CACHE = {}
def backup(): return pathlib.Path(tempfile.gettempdir(), "backup")
def effect(): %s
"""

TEST = """
import asyncio
from seatrial import *
import once_program as program

class Base(FuzzAsyncio):
    hosts = 2
    seconds = 2
    faults = ["crash"]
    never = ["message"]
    async def boot(self, host): pass
    @operation
    async def call(self, host): pass
    @after_recovery
    def is_restored(self):
        assert 0 == next(program.IDS)
        assert len(program.DB.execute("SELECT * FROM rows").fetchall()) < 2

class Test(Base):
"""

PLACES = {
    "before_run": "    def before_run(self): program.once()",
    "boot": "    async def boot(self, host): program.once()",
    "operation": "    @operation\n    async def call(self, host): program.once()",
    "thread": "    @operation\n    async def call(self, host): await asyncio.to_thread(program.once)",
    "check": "    @after_recovery\n    def check(self): program.once()",
    "restart": """
    async def boot(self, host):
        if self.now > 0.02: program.once()""",
}


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(guard, test, effect="table"):
        Path("once_program.py").write_text(f"{PROGRAM % EFFECTS[effect]}\n{guard}\n")
        Path("once_test.py").write_text(TEST + test)
        return import_module("once_test")

    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.chdir(tmp_path)
    yield load
    for name in ("once_program", "once_test"):
        sys.modules.pop(name, None)


def warning_unless(is_silent):
    return nullcontext() if is_silent else pytest.warns(ModelWarning, match="once_program.* not fuzzed again")


# The next test has every guard in before_run.
@pytest.mark.parametrize(
    ("guard", "place"),
    [(guard, place) for guard in GUARDS for place in PLACES if guard == "flag" or place == "boot"],
)
def test_a_table_is_created_once_for_all_tests(load, guard, place):
    module = load(GUARDS[guard], PLACES[place])
    for _ in range(2):
        with warning_unless(place == "before_run"):
            assert "2 runs" in fuzzed(module.Test)
    module.program.once()


@pytest.mark.parametrize("guard", GUARDS)
def test_before_run_never_repeats_a_setup_that_would_succeed(load, guard):
    module = load(GUARDS[guard], PLACES["before_run"], "row")
    for _ in range(2):
        assert "2 runs" in fuzzed(module.Test)


@pytest.mark.parametrize("place", ["before_run", "boot"])
def test_a_test_with_one_run_leaves_its_setup_for_the_next(load, place):
    module = load(GUARDS["sentinel"], PLACES[place])
    for _ in range(3):
        with warning_unless(place == "before_run"):
            assert "1 run" in fuzzed(module.Test, 1)


def test_tables_may_be_created_in_any_order(load):
    guard = """
NAMES = set()
def once(name):
    if name not in NAMES:
        DB.execute(f"CREATE TABLE {name} (value)")
        NAMES.add(name)
"""
    test = "    @operation(name=[*'abcdefgh'])\n    async def call(self, host, name): program.once(name)"
    test += "\n    def is_restored(self): pass"
    with warning_unless(is_silent=False):
        assert "12 runs" in fuzzed(load(guard, test).Test, 12)


@pytest.mark.parametrize(
    ("effect", "check"),
    [
        ("CACHE['a'] = 1", "program.CACHE['a']"),
        ("test.a = 1", "self.a"),
        ("backup().touch()", "self.now < 0.02 or program.backup().exists()"),
    ],
)
def test_each_run_has_what_a_flag_of_before_run_guards(load, effect, check):
    guard = f"DONE = False\ndef once(test):\n global DONE\n if not DONE:\n  {effect}\n  DONE = True"
    test = f"    def before_run(self): program.once(self)\n    async def boot(self, host): assert {check}"
    module = load(guard, test)
    for _ in range(2):
        assert "3 runs" in fuzzed(module.Test, 3)


def test_a_setting_of_before_run_is_not_taken_for_a_flag(load):
    test = """
    def before_run(self): program.IS_BUGGY = True
class Later(Base):
    async def boot(self, host): assert not program.IS_BUGGY
"""
    module = load("IS_BUGGY = False", test)
    fuzzed(module.Test, 2)
    assert "2 runs" in fuzzed(module.Later, 2)


def test_a_setting_does_not_reach_a_test_whose_before_run_has_other_inputs(load):
    test = """
    is_safe = True
    def before_run(self):
        if self.is_safe: program.IS_SAFE = True
    async def boot(self, host): assert program.IS_SAFE
"""
    module = load("IS_SAFE = False", test)
    fuzzed(module.Test, 2)
    with pytest.raises(CheckFailed):
        fuzzed(module.Test, 2, is_safe=False)


@pytest.mark.parametrize("condition", ["self.options", "os.environ['SAFE']", "program.WANTED"])
def test_a_setting_does_not_reach_a_test_with_other_surroundings(load, condition, monkeypatch):
    test = f"""
    options = {{"safe": True}}
    def before_run(self):
        import os
        if {condition}: program.IS_SAFE = True
    async def boot(self, host): assert program.IS_SAFE
"""
    monkeypatch.setenv("SAFE", "1")
    module = load("IS_SAFE = False\nWANTED = (1,)", test)
    fuzzed(module.Test, 2)
    if "environ" in condition:
        monkeypatch.setenv("SAFE", "")
    if "WANTED" in condition:
        module.program.WANTED = ()
    with pytest.raises(CheckFailed):
        fuzzed(module.Test, 2, **({"options": {}} if "options" in condition else {}))


@pytest.mark.parametrize("cache", ["cache", "lru_cache"])
def test_each_run_gets_a_new_database_from_a_cache(load, cache):
    test = """
    hosts = 1
    faults = []
    def before_run(self): program.database()
    async def boot(self, host):
        assert not program.database().execute("SELECT * FROM sqlite_master").fetchall()
        program.database().execute("CREATE TABLE items (value)")
"""
    module = load(f"@functools.{cache}\ndef database(): return sqlite3.connect(':memory:')", test)
    assert "3 runs" in fuzzed(module.Test, 3)


def test_a_library_object_is_kept_if_its_setup_cannot_be_repeated(load):
    guard = GUARDS["sentinel"].replace("object()", "DB.cursor()")
    assert "3 runs" in fuzzed(load(guard, PLACES["before_run"]).Test, 3)


@pytest.mark.parametrize("choice", ["random.random()", "uuid.uuid4().hex", "OWN.random()"])
def test_a_cached_random_choice_is_drawn_again(load, choice):
    test = (
        "    def before_run(self): program.size()\n    async def boot(self, host): assert program.is_first()"
    )
    guard = """
import random, uuid
OWN = random.Random()
@functools.cache
def size(): return %s
def is_first():
    DB.execute("CREATE TABLE IF NOT EXISTS sizes (value UNIQUE)")
    DB.execute("INSERT OR IGNORE INTO sizes VALUES (?)", (size(),))
    return len(DB.execute("SELECT * FROM sizes").fetchall()) == 1
"""
    with pytest.raises(CheckFailed):
        fuzzed(load(guard % choice, test).Test, 4)


def test_a_variable_may_be_set_behind_a_flag(load, monkeypatch):
    monkeypatch.delenv("ONCE_URL", raising=False)
    guard = "import os\n" + GUARDS["flag"].replace("effect()", "os.environ['ONCE_URL'] = 'x'")
    test = f"{PLACES['boot']}\n    @operation\n    async def call(self, host): program.os.environ['ONCE_URL']"
    with pytest.warns(ModelWarning, match="only one host sets ONCE_URL"):
        assert "3 runs" in fuzzed(load(guard, test).Test, 3)


@pytest.mark.parametrize("guard", ["flag", "lru_cache"])
def test_another_before_run_may_call_the_same_setup(load, guard):
    module = load(GUARDS[guard], f"{PLACES['before_run']}\nclass Later(Base):\n{PLACES['before_run']}")
    for test in (module.Test, module.Later):
        assert "2 runs" in fuzzed(test, 2)


@pytest.mark.parametrize(
    ("guard", "reset"),
    [("flag", "DONE = False"), ("cache", "once.cache_clear()"), ("lru_cache", "once.cache_clear()")],
)
def test_a_fixture_may_undo_the_setup(load, guard, reset):
    test = PLACES["before_run"] + "\n    async def boot(self, host): program.DB.execute('ANALYZE items')"
    module = load(GUARDS[guard], test)
    for _ in range(2):
        assert "2 runs" in fuzzed(module.Test, 2)
        exec(f"DB.execute('DROP TABLE items'); {reset}", vars(module.program))  # noqa: S102


LISTS = {
    "once": "X = None\ndef get():\n global X\n if X is None: X = [effect()]\n return X",
    "cache": "@functools.cache\ndef get(): return [effect()]",
    "lru_cache": "@functools.lru_cache\ndef get(): return [effect()]",
    "replaced": "def get(): return X\ndef once():\n global X\n X = [0]",
    "appended": "X = []\ndef get(): return X\ndef once(): X.append(0)",
    "registered": "X = []\ndef get(): return X\ndef once():\n assert not X\n X.append(0)",
}


@pytest.mark.parametrize("kind", LISTS)
def test_what_hosts_add_to_an_object_of_before_run_does_not_leak(load, kind):
    test = """
    hosts = 1
    faults = []
    def before_run(self): getattr(program, "once", program.get)()
    async def boot(self, host):
        assert 1 == len(program.get())
        program.get().append(1)
"""
    module = load(LISTS[kind], test, "row")
    for _ in range(2):
        assert "3 runs" in fuzzed(module.Test, 3)


def test_a_setup_that_cannot_be_repaired_is_named(load):
    module = load(GUARDS["flag"], PLACES["boot"], "row")
    with pytest.raises(CheckFailed, match=r"restored after each run: once_program\.DONE.*shared_globals"):
        fuzzed(module.Test, 3)


HIDDEN_BUG = """
    @operation
    async def call(self, host):
        program.once()
        if host.name not in program.CACHE:
            assert not self.restarts, "a cold cache after a restart"
            program.CACHE[host.name] = 1
    restarts = []
    async def boot(self, host):
        if self.now > 0.02: self.restarts.append(host.name)
"""


@pytest.mark.parametrize("guard", ["flag", "key", "lru_cache"])
def test_a_cache_beside_the_guard_does_not_hide_a_bug(load, guard):
    with pytest.raises(CheckFailed, match="a cold cache after a restart") as failure:
        fuzzed(load(GUARDS[guard], HIDDEN_BUG).Test, 30)
    assert "not deterministic" not in str(failure.value)


def test_a_store_beside_the_guard_is_still_refused(load):
    test = """
    class specification:
        value = None
        def call(self, value):
            previous, self.value = self.value, value
            return previous
    faults = []
    def before_run(self): program.once()
    @operation
    async def call(self, host, value):
        previous, program.CACHE["x"] = program.CACHE.get("x"), value
        return previous
"""
    with pytest.raises(WrongUsage, match=r"share once_program\.CACHE"):
        fuzzed(load(GUARDS["sentinel"], test).Test)


def test_a_kept_object_that_goes_on_changing_gives_a_warning(load):
    guard = GUARDS["sentinel"].replace("object()", "[]") + "\n X.append(len(X))"
    with pytest.warns(ModelWarning, match=r"once_program\.X is restored, so it was kept"):
        fuzzed(load(guard, PLACES["operation"]).Test, 4)


@pytest.mark.parametrize("place", ["before_run", "boot"])
def test_a_failure_of_the_first_run_is_shrunk_and_replays(load, place):
    test = f"{PLACES[place]}\n    @operation\n    async def call(self, host): raise KeyError('the bug')"
    with pytest.raises(CheckFailed, match=r"(?s)the bug.*To replay it") as failure:
        load(GUARDS["sentinel"], test).Test().test_keeps_its_properties()
    assert "already exists" not in str(failure.value)
