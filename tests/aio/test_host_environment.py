"""Each program has its own environment and working directory."""

# ruff: noqa: S102, S307, ASYNC240  # the same statements run on hosts and in real processes

import asyncio
import json
import os
import subprocess
import sys
import tempfile
import time
from importlib import import_module
from os import environ
from pathlib import Path
from random import Random
from unittest.mock import patch

import pytest
from simulated import booting, fuzzed, passing, run

from seatrial import (
    CheckFailed,
    FuzzAsyncio,
    WrongUsage,
    after_recovery,
    client_operation,
    operation,
)
from seatrial.aio.plan import Fault

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _unchanged_process(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    with patch.dict(environ, A="outside"):
        yield
    sys.modules.pop("environment_program", None)


def process_state():
    return {name: value for name, value in environ.items() if "PYTEST" not in name}, Path.cwd()


CHANGES = [
    "os.environ[name] = value",
    "environ.setdefault(name, value)",
    "environ.pop(name, None)",
    "os.environ |= {name: value}",
    "environ['HOME'] = environ['USERPROFILE'] = '/' + value",
    "patches.append(patch.dict(environ, {name: value})); patches[-1].start()",
    "patches and patches.pop().stop(); hasattr(time, 'tzset') and time.tzset()",
    *(["os.environb[name.encode()] = value.encode()"] if os.supports_bytes_environ else []),
    *(["environ['TZ'] = f'UTC-{value[-1]}'; time.tzset()"] if hasattr(time, "tzset") else []),
]
PRELUDE = "import os, sys, time; from os import environ; from unittest.mock import patch; patches = []"
READING = (
    "[os.getenv('A'), environ.get('B'), os.path.expandvars('$B'), os.path.expanduser('~'), "
    "time.localtime(0).tm_hour]"
)


def in_real_process(steps):
    lines = [PRELUDE, "seen = []", *(f"{step}\nseen.append({READING})" for step in steps)]
    script = "\n".join([*lines, "import json; print(json.dumps(seen))"])
    return json.loads(subprocess.check_output([sys.executable, "-c", script]))


@pytest.mark.parametrize("seed", range(3))
def test_each_program_sees_what_a_real_process_sees(seed):
    random = Random(seed)
    scripts = [
        [
            f"name = {random.choice('AB')!r}; value = 'v{random.randrange(9)}'; {random.choice(CHANGES)}"
            for _ in range(20)
        ]
        for _ in range(4)
    ]
    seen = []

    async def boot(self, host):
        steps = scripts[len(seen)]
        seen.append(own := [])
        variables = {}
        exec(PRELUDE, variables)
        for index, step in enumerate(steps):
            if index % 2:
                await asyncio.to_thread(exec, step, variables)
            else:
                exec(step, variables)
            await asyncio.sleep(0.01)
            own.append(eval(READING, variables))

    before = process_state()
    passing(booting(boot), Fault(1, "crash", ("n2",), 0.1))
    assert before == process_state()
    for steps, own in zip(scripts, seen, strict=True):
        for step, expected, actual in zip(steps, in_real_process(steps), own, strict=True):
            assert expected == actual, step


class Register:
    value = None

    def write(self, value):
        self.value = str(value)

    def read(self):
        return self.value


STORES = {
    "variable": "def write(value): os.environ['B'] = value\ndef read(): return os.getenv('B')",
    "directory in a variable": "def path(): return Path(os.environ['A'], 'value')",
    "working directory": "def path(): return Path('value')",
}
FILE_STORE = """
import os, sys, tempfile, threading
from pathlib import Path
def write(value): path().write_text(value)
def read(): return path().read_text() if path().exists() else None
"""


def store(source, *, is_private=True):
    Path("environment_program.py").write_text(FILE_STORE + source)

    class Store(FuzzAsyncio):
        faults = []
        never = ["message"]
        specification = Register

        async def boot(self, host):
            environ["A"] = str(host.disk)
            os.chdir(host.disk)
            return (host.import_private if is_private else import_module)("environment_program")

        @operation
        async def write(self, host, value):
            host.app.write(str(value))

        @operation
        async def read(self, host):
            return host.app.read()

    return Store


@pytest.mark.quick
@pytest.mark.parametrize("kind", STORES)
def test_a_store_that_never_replicates_fails(kind):
    before = process_state()
    with pytest.raises(CheckFailed, match="not linearizable"):
        fuzzed(store(STORES[kind]), 1, seconds=4)
    assert before == process_state()


def test_a_thread_local_store_is_refused():
    source = "L = threading.local()\ndef write(value): L.x = value\ndef read(): return getattr(L, 'x', None)"
    with pytest.raises(WrongUsage, match=r"share environment_program\.L"):
        fuzzed(store(source, is_private=False), 2)


def test_a_shared_module_that_stores_the_path_of_one_disk_is_refused():
    source = "PATH = Path(os.environ['A'], 'value')\ndef path(): return PATH"
    with pytest.raises(WrongUsage, match=r"as real machines cannot.*import_private"):
        fuzzed(store(source, is_private=False), 1)


@pytest.mark.parametrize("error", [KeyError, KeyboardInterrupt])
def test_the_process_is_restored_after_an_exception(error):
    async def boot(self, host):
        environ.clear()
        raise error

    before = process_state()
    test = booting(boot)
    if error is KeyError:
        assert run(test).failure
    else:
        with pytest.raises(KeyboardInterrupt):
            run(test)
    assert before == process_state()


def test_a_worker_thread_gets_its_variables_back_after_calling_another_host():
    async def boot(self, host):
        environ["A"] = host.name
        await asyncio.sleep(1)
        seen = await asyncio.to_thread(lambda: [host.peers[0].call(os.getenv, "A"), os.getenv("A")])
        assert [host.peers[0].name, host.name] == seen

    passing(booting(boot))


class Configured(FuzzAsyncio):
    faults = ["crash"]
    seconds = 3
    never = ["message"]

    async def boot(self, host):
        self.configure(host)

    def configure(self, host):
        pass

    @operation
    async def read(self, host):
        assert "inside" == environ["B"]

    @client_operation
    async def ask(self, host):
        assert "inside" == environ["B"]

    @after_recovery
    def is_set(self):
        assert "inside" == environ["B"]


def test_the_client_reads_only_what_all_hosts_have_set_alike():
    class Test(Configured):
        def configure(self, host):
            assert "B" not in environ
            environ.update(A=host.name, B="inside")

        @after_recovery
        def is_outside(self):
            assert "outside" == environ["A"]

    assert "2 runs" in fuzzed(Test, 2)


ONCE = """
import os
IS_DONE = False
def configure():
    global IS_DONE
    if not IS_DONE:
        IS_DONE = True
        os.environ["B"] = "inside"
"""


def test_before_run_acts_on_the_real_environment_and_on_no_later_test():
    fuzzed(Configured, 2, before_run=lambda self: environ.setdefault("B", "inside"))
    assert "inside" == environ.pop("B")
    with pytest.raises(CheckFailed, match="KeyError"):
        fuzzed(Configured, 1)


@pytest.mark.parametrize("decorator", [operation, client_operation])
def test_a_failure_names_the_setting_that_shares_the_environment(decorator):
    class Test(FuzzAsyncio):
        faults = []
        seconds = 2
        never = ["message"]

        async def boot(self, host):
            pass

        @decorator
        async def upgrade(self, host):
            environ["B"] = "new"
            assert "new" == host.peers[0].call(os.getenv, "B")

    with pytest.raises(CheckFailed, match=r'they changed B\. .*shared_globals = \["os.environ"\]'):
        fuzzed(Test, 1)
    assert "2 runs" in fuzzed(Test, 2, shared_globals=["os.environ"])


@pytest.mark.parametrize("method", ["before_run", "configure"])
def test_a_replaced_environment_is_refused(method):
    def replace(*_):
        os.environ = {**environ, "B": "inside"}  # noqa: B003

    with pytest.raises(WrongUsage, match=r"os\.environ was replaced"):
        fuzzed(Configured, 1, **{method: replace})
    assert os.environ is environ


def test_a_store_in_a_temporary_file_is_refused():
    test = store("def path(): return Path(tempfile.gettempdir(), 'value')")
    with pytest.raises(WrongUsage, match=r"reads the file value that n\d has written"):
        fuzzed(test, 1)
    assert "1 run" in fuzzed(test, 1, shared_globals=["tempfile"])


def test_a_host_may_move_its_temporary_files_to_its_disk():
    async def boot(self, host):
        with patch.object(tempfile, "tempdir", str(host.disk)), tempfile.NamedTemporaryFile() as file:
            assert host.disk == Path(file.name).parent

    passing(booting(boot))


@pytest.mark.parametrize("is_private", [False, True])
def test_only_a_shared_import_has_lasting_effects(is_private):
    Path("environment_program.py").write_text(ONCE + "configure()")

    def configure(self, host):
        (host.import_private if is_private else import_module)("environment_program")

    assert "3 runs" in fuzzed(Configured, 3, configure=configure)
    assert is_private == ("B" not in environ)


def test_the_test_can_exchange_temporary_files_with_hosts():
    class Test(FuzzAsyncio):
        def before_run(self):
            Path(tempfile.gettempdir(), "input").write_text("text")

        async def boot(self, host):
            Path(tempfile.gettempdir(), host.name).write_text(
                Path(tempfile.gettempdir(), "input").read_text()
            )

        @after_recovery
        def reads(self):
            assert "text" == Path(tempfile.gettempdir(), "n2").read_text()

    passing(Test)
