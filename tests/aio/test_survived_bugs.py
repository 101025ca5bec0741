"""A bug fails a test even if the program survives it, and its correct twin passes.

Each program is the body of an operation, which is called three times at once.
"""

import sys
from asyncio import InvalidStateError
from contextlib import nullcontext
from importlib import import_module
from itertools import product
from textwrap import indent

import pytest
from simulated import booting, fuzzed, passing, run

from seatrial import FuzzAsyncio, WrongUsage, operation
from seatrial.aio.fuzz import define
from seatrial.aio.plan import FAULTS, Call, Fault

pytestmark = pytest.mark.slow

FRAME = """
import asyncio, contextlib, json, logging, os, sqlite3, tempfile, traceback
from asyncio import create_task, gather, sleep, timeout, wait_for
from pathlib import Path
from seatrial import FuzzAsyncio, after_recovery, operation

log = logging.getLogger()
EXPECTED = (KeyError, OSError)

class Refused(TypeError): pass

def throw(error): raise error

async def save(): return True

async def after(delay, coroutine):
    await sleep(delay)
    await coroutine

async def nested(first, second=None, seconds=0.01):
    async with first:
        await sleep(seconds)
        if second is not None:
            await nested(second)

def look_up():
    try: {{}}[0]
    except Exception:
        log.exception('failed')
        raise

class Proxy:
    def __getattr__(self, name): raise AttributeError(name)

class App:
    REJECTED = (KeyError,)

    @property
    def rejected(self):
        self.count += 1
        return KeyError

    def __init__(self):
        self.a, self.b = {lock}, {lock}
        self.count = 0

async def body(self, host, app, n):
    first, second = (app.a, app.b) if n % 2 else (app.b, app.a)
{body}

async def serve(*arguments): await body(*arguments)

class Test(FuzzAsyncio):
    hosts = 1
    seconds = 2
    never = ["message"]
    async def boot(self, host): return App()
    @operation
    async def act(self, host, n): await serve(self, host, host.app, n)
"""

CALLS = [Call(1 + number / 1000, "act", "n1", {"n": str(number)}) for number in (1, 2, 3)]

FAULT = Fault(0.1, "pause", ("n1",), 0.1)


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(body, lock="asyncio.Lock()", **settings):
        (tmp_path / "surviving.py").write_text(FRAME.format(body=indent(body, "    "), lock=lock))
        monkeypatch.syspath_prepend(tmp_path)
        return type("Test", (import_module("surviving").Test,), settings)

    yield load
    sys.modules.pop("surviving", None)


def assert_fails_unless_declared(test, title, advice, *steps, **setting):
    failure = run(test, *CALLS, *steps).failure
    assert title == (failure and failure.title)
    assert advice in failure.message
    passing(type("Declared", (test,), setting), *CALLS, *steps)


# Logged exceptions

MISTAKES = {
    "app.cuont": AttributeError,
    "Proxy().cuont": AttributeError,
    "undefined": NameError,
    "len(n)": TypeError,
    "json.dumps(app)": TypeError,
    "1 / app.count": ZeroDivisionError,
    "{}[n]": KeyError,
    "[][n]": IndexError,
    "[].remove(n)": ValueError,
    "app.a.release()": RuntimeError,
    "asyncio.Future().result()": InvalidStateError,
}

REPORTS = [
    "log.exception('failed')",
    "log.warning('failed: %s', error)",
    "log.error(f'failed: {error!r}')",
    "print(error)",
    "traceback.print_exc()",
]


def catching(statement, classes="Exception", report=REPORTS[0]):
    return f"try: {statement}\nexcept {classes} as error: {report}"


@pytest.mark.parametrize("statement", MISTAKES)
def test_a_programming_error_in_a_general_handler_fails(load, statement):
    error = MISTAKES[statement]
    title = f"the program logs {error.__name__}"
    assert_fails_unless_declared(load(catching(statement)), title, "to tolerates", tolerates=[error])


@pytest.mark.parametrize("report", REPORTS)
def test_any_way_of_logging_counts(load, report):
    assert "the program logs KeyError" == run(load(catching("{}[n]", report=report)), *CALLS).failure.title


def test_an_error_that_gather_returns_counts_if_it_is_logged(load):
    body = "for result in await gather(nested(None), return_exceptions=True): log.error('%r', result)"
    assert "the program logs TypeError" == run(load(body), *CALLS).failure.title


@pytest.mark.parametrize(
    "body",
    [
        catching("{}[n]", "KeyError"),
        catching("{}[n]", "EXPECTED"),
        catching("app.optional", "AttributeError", "log.debug('not supported')"),
        catching("throw(KeyError(n))"),
        catching("throw(ValueError('invalid input'))"),
        catching("throw(RuntimeError('not the leader'))"),
        catching("throw(TypeError('value must be text'))"),
        catching("throw(AttributeError('read-only'))"),
        catching("throw(Refused())"),
        catching("json.loads('')"),
        catching("(host.disk / 'state').read_text()"),
        catching("await asyncio.open_connection('n1', 1)"),
        "def look():\n try: {}[n]\n finally: log.warning('done')\ntry: look()\nexcept KeyError: pass",
    ],
)
def test_an_exception_that_the_program_raises_or_expects_may_be_logged(load, body):
    passing(load(body), *CALLS)


EXPECTATIONS = {
    "an attribute": catching("{}[n]", "app.REJECTED") + "\nexcept Exception: log.exception('failed')",
    "a local variable": "kinds = KeyError\n"
    + catching("{}[n]", "kinds")
    + "\nexcept Exception: log.exception('failed')",
    "suppress": "with contextlib.suppress(Exception), contextlib.suppress(KeyError): look_up()",
    "isinstance": """
with contextlib.suppress(Exception):
    try: {}[n]
    except Exception as error:
        if not isinstance(error, KeyError): raise
        log.warning('no such key')
""",
}


@pytest.mark.parametrize("name", EXPECTATIONS)
def test_a_program_may_expect_an_exception_in_any_way(load, name):
    passing(load(EXPECTATIONS[name]), *CALLS)


@pytest.mark.parametrize(
    "body",
    [
        EXPECTATIONS["an attribute"].replace("{}", "[]"),
        EXPECTATIONS["a local variable"].replace("KeyError", "Exception"),
        EXPECTATIONS["suppress"].replace("KeyError", "OSError"),
        EXPECTATIONS["isinstance"].replace("not isinstance(error, KeyError)", "isinstance(error, OSError)"),
        catching("{}[n]", report="kind = type(error); log.error('%s', kind)"),
        "try: {}[n]\nexcept: log.exception('failed')",
    ],
)
def test_expecting_another_exception_is_no_excuse(load, body):
    assert run(load(body), *CALLS).failure.title.startswith("the program logs")


@pytest.mark.parametrize("classes", ["app.rejected", "(OSError, app.rejected)", "App.rejected.fget(app)"])
def test_a_handler_that_only_running_code_could_resolve_is_specific(load, classes):
    passing(load(catching("{}[n]", classes) + "\nassert app.count == n"), *CALLS)


def test_a_parser_may_reject_a_message_after_a_fault(load):
    passing(load(catching("int(b'')")), *CALLS, FAULT)


def test_a_later_failure_takes_precedence_so_that_saved_failures_replay(load):
    test = load(catching("len(n)") + "\nawait sleep(1)\nraise OSError")
    assert "the operation act raises OSError" == run(test, *CALLS).failure.title


def test_the_timeline_ends_at_the_bug(load):
    result = run(load(catching("len(n)")), *CALLS)
    assert ["call", "log", "outcome", "failure"] == [event.kind for event in result.events]


# Coroutines that are never awaited


@pytest.mark.parametrize(
    ("body", "name"),
    [
        ("save()", "save"),
        ("sleep(1)", "sleep"),
        ("app.a.acquire()", "acquire"),
        ("if save(): pass", "save"),
        ("saved = save()", "save"),
        ("[save() for _ in range(2)]", "save"),
        ("asyncio.get_running_loop().call_later(1, save)", "save"),
    ],
)
def test_a_missing_await_fails(load, body, name):
    title = f"the coroutine {name} is never awaited"
    assert_fails_unless_declared(load(body), title, "add RuntimeWarning", tolerates=[RuntimeWarning])


@pytest.mark.filterwarnings("ignore:coroutine 'save' was never awaited")
@pytest.mark.parametrize(
    ("body", "faults"),
    [
        ("save().close()", []),
        ("create_task(after(0, save())).cancel()", []),
        ("await wait_for(after(2, save()), 1)", []),
        ("with contextlib.suppress(TimeoutError):\n async with timeout(1): await after(2, save())", []),
        (
            "task = create_task(after(2, save()))\nawait sleep(1)\ntask.cancel()\nawait asyncio.wait([task])",
            [],
        ),
        ("await after(2, save())", [Fault(2, "crash", ("n1",), 1)]),
        ("await after(1e6, save())", [Fault(2, "reboot", ("n1",), 1)]),
        ("later = save()\n" + catching("throw(ConnectionError)", report="return") + "\nawait later", [FAULT]),
    ],
)
def test_a_cancellation_or_a_fault_may_drop_a_coroutine(load, body, faults):
    passing(load(body), *CALLS, *faults)


# Dead tasks

WORKER = """
async def work(queue):
    try:
        while True:
            {wait}
            await sleep(0.01)
    except {classes} as error:
        log.info('idle, worker exits: %r', error)
if n == 1: create_task(work(asyncio.Queue()))
"""

IDLE_WAITS = ["await wait_for(queue.get(), 1)", "async with timeout(1): await queue.get()"]


@pytest.mark.parametrize("wait", IDLE_WAITS)
def test_an_idle_worker_may_exit(load, wait):
    assert {} == passing(load(WORKER.format(wait=wait, classes="TimeoutError")), CALLS[0]).warnings


@pytest.mark.parametrize(
    ("wait", "classes"),
    [
        (IDLE_WAITS[0], "Exception"),
        ("await wait_for(sleep(2), 1)", "TimeoutError"),
        (f"await save()\n            {IDLE_WAITS[0]}", "TimeoutError"),
    ],
    ids=["by accident", "during its work", "while it waits for a reply"],
)
def test_another_timeout_must_not_end_a_worker(load, wait, classes):
    test = load(WORKER.format(wait=wait, classes=classes))
    assert "the background task work dies" == run(test, *CALLS).failure.title


# Locks behind timeouts


def with_each_lock(programs, *typical):
    """Try every program with a lock, and the typical ones with the other things that a task can hold."""
    cases = [(name, "asyncio.Lock()") for name in programs]
    cases += product(typical, ["asyncio.Semaphore()", "asyncio.Condition()"])
    return pytest.mark.parametrize(("name", "lock"), cases)


DEADLOCKS = {
    "the same lock": "await wait_for(nested(first, first), 1)",
    "opposite orders": "await wait_for(nested(first, second), 1)",
    "a timeout block": "async with timeout(1): await nested(first, second)",
    "an inner timeout": "async with first: await wait_for(nested(first), 1)",
    "a subtask": "async with timeout(1), first: await gather(nested(first))",
    "a swallowed timeout": catching("await wait_for(nested(first, first), 1)", "TimeoutError", "pass"),
    "timed acquisitions": """
await wait_for(first.acquire(), 1)
try:
    await sleep(0.01)
    await wait_for(second.acquire(), 1)
    second.release()
finally:
    first.release()
""",
}


@with_each_lock(DEADLOCKS, "the same lock", "timed acquisitions")
def test_a_deadlock_behind_a_timeout_fails(load, name, lock):
    test = load(DEADLOCKS[name], lock)
    assert_fails_unless_declared(test, "a timeout hides a deadlock", "may_hang = ['act']", may_hang=["act"])


LEAKS = {
    "no release": "async with timeout(1): await app.a.acquire()\napp.count += 1",
    "an early return": "await wait_for(app.a.acquire(), 1)\nawait sleep(0.01)\nif n == 1: app.a.release()",
    "an error": "await wait_for(app.a.acquire(), 1)\nthrow(ConnectionError)\napp.a.release()",
}


@with_each_lock(LEAKS, "an early return")
def test_a_leak_behind_a_timeout_fails(load, name, lock):
    test = load(LEAKS[name], lock)
    assert_fails_unless_declared(
        test, "a timeout hides a leaked lock", "may_hang = ['act']", may_hang=["act"]
    )


HARMLESS_WAITS = {
    "one order": "await wait_for(nested(app.a, app.b), 1)",
    "a slow holder": "await wait_for(nested(app.a, seconds=0.7), 1)",
    "a standby": "async with timeout(1): await app.a.acquire()\napp.leader = host.name",
    "a lease": "await wait_for(app.a.acquire(), 1)\nasyncio.get_running_loop().call_later(30, app.a.release)",
    "backing off": """
while True:
    async with first:
        await sleep(0.01)
        with contextlib.suppress(TimeoutError):
            return await wait_for(nested(second), n / 10)
    await sleep(n)
""",
    "stopping a worker": """
async with first:
    worker = create_task(nested(first))
    await sleep(0.001)
    worker.cancel()
    await asyncio.wait([worker])
""",
    "a release by a timer": """
await first.acquire()
asyncio.get_running_loop().call_later(0.5, first.release)
await wait_for(nested(first), 5)
""",
}


@with_each_lock(HARMLESS_WAITS, "a standby", "a release by a timer")
def test_other_waits_for_locks_pass(load, name, lock):
    passing(load(HARMLESS_WAITS[name], lock), *CALLS)


def test_a_fault_may_cause_a_timeout_at_a_lock(load):
    test = load("await wait_for(nested(app.a, app.b), 1)")
    assert {} == passing(test, *CALLS, Fault(1.005, "pause", ("n1",), 3)).warnings


# Shared files

WRITE = "(host.disk / 'value').write_text('x')\n"
TEMPORARY = "Path(tempfile.gettempdir(), 'value')"

SHARED_FILES = {
    "one disk": "(self.cluster[0].disk / 'value').write_text('x')",
    "a peer's disk": WRITE + catching("(host.peers[0].disk / 'value').read_text()", "OSError", "pass"),
    "a temporary file": f"with open({TEMPORARY}, 'a+') as file: file.write('x'); file.seek(0); file.read()",
    "a line": f"with open({TEMPORARY}, 'a+') as file: file.seek(0); next(file, ''); file.write('x')",
    "a lock file": catching(f"os.close(os.open({TEMPORARY}, os.O_CREAT | os.O_EXCL))", "OSError", "pass"),
    "a database": f"sqlite3.connect({TEMPORARY}).close()",
    "a database in memory": "sqlite3.connect('file:data?mode=memory&cache=shared', uri=True).close()",
}

OWN_FILES = {
    "its disk": WRITE + "(host.disk / 'value').read_text()",
    "a common log": f"with open({TEMPORARY}, 'a') as file: file.write('x')",
    "a readable log": f"with open({TEMPORARY}, 'a+') as file: file.write('x')",
    "a scratch file": f"{TEMPORARY}.write_text('x'); {TEMPORARY}.read_text()",
    "its database": "sqlite3.connect(host.disk / 'data').close(); sqlite3.connect(':memory:').close()",
}


@pytest.mark.parametrize("name", SHARED_FILES)
def test_hosts_must_not_communicate_through_files(load, name):
    test = load(SHARED_FILES[name], hosts=2)
    with pytest.raises(WrongUsage, match=r"as real machines cannot.*shared_globals = \['tempfile'\]"):
        fuzzed(test, 2)
    assert "2 runs" in fuzzed(test, 2, shared_globals=["tempfile"])


@pytest.mark.parametrize("name", OWN_FILES)
def test_hosts_may_use_files_that_carry_nothing_between_them(load, name):
    assert "2 runs" in fuzzed(load(OWN_FILES[name], hosts=2), 2)


def test_the_test_may_write_a_configuration_and_read_every_disk(load):
    test = load(WRITE + f"{TEMPORARY}.read_text()", hosts=2)
    module = sys.modules["surviving"]

    def before_run(self):
        module.Path(module.tempfile.gettempdir(), "value").write_text("x")

    @module.after_recovery
    def agree(self, host):
        assert {file.read_text() for file in host.peers[0].disk.iterdir()} <= {"x", ""}

    assert "2 runs" in fuzzed(test, 2, before_run=before_run, agree=agree)


# Faults that cannot occur


async def nothing(self, host):
    pass


@operation
async def idle(self, host):
    pass


@pytest.mark.parametrize(
    ("settings", "is_refused"),
    [
        ({"weights": {"power": 5}}, True),
        ({"weights": {"power": 5}, "faults": [*FAULTS, "power"]}, False),
        ({"weights": {"power": 0}}, False),
        ({"weights": {"partition": 2}}, True),
        ({"max_skew": 9, "faults": ["crash"]}, True),
        ({"faults": ["crash", "partition"]}, True),
        ({"faults": ["crash", "loss"]}, True),
        ({"faults": ["crash", "partition", "loss"], "hosts": 2}, False),
        ({"faults": [kind for kind in FAULTS if kind != "crash"]}, False),
    ],
    ids=str,
)
def test_a_fault_that_is_asked_for_must_be_possible(settings, is_refused):
    test = booting(nothing, idle=idle, hosts=1, seconds=1, never=["message"])
    with pytest.raises(WrongUsage, match="has no effect in Program") if is_refused else nullcontext():
        fuzzed(test, 2, **settings)


def test_a_saved_failure_replays_despite_a_setting_without_effect():
    assert "power" not in define(booting(nothing, weights={"power": 5})()).faults


def test_a_fixture_may_turn_off_a_fault_that_has_a_weight():
    test = booting(nothing, weights={"crash": 2})()
    test.faults = ["pause"]
    assert [] == [*define(test).settings_without_effect(has_one_run=False)]


def test_a_single_run_cannot_inject_a_chosen_fault():
    test = booting(nothing, idle=idle, hosts=1, seconds=1)
    with pytest.raises(WrongUsage, match="the fault crash has no effect in Program, because its only run"):
        fuzzed(test, 1, faults=["crash"])
    assert "1 run" in fuzzed(test, 1, faults=FuzzAsyncio.faults)
