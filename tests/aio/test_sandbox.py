"""Clocks and randomness are virtual, nothing escapes, and every patch is undone."""

import _thread
import asyncio
import builtins
import datetime as dt
import gc
import logging
import multiprocessing
import os
import pickle
import queue
import random
import re
import secrets
import select
import shutil
import signal
import socket
import sqlite3
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import uuid
import warnings
import weakref
from concurrent.futures import ProcessPoolExecutor
from contextlib import redirect_stdout, suppress
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from functools import partial
from io import StringIO
from pathlib import Path
from random import randint
from time import monotonic

import pytest
from simulated import booting, on_one_host, passing, run, texts

from seatrial import WrongUsage
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Fault

pytestmark = pytest.mark.slow

START = datetime(2026, 1, 1, tzinfo=UTC).timestamp()


class WithClock:
    clock = time.time


def with_default(clock=time.time):
    return clock()


WALL_CLOCKS = {
    "time": lambda: time.time(),
    "time_ns": lambda: time.time_ns() / 1e9,
    "a default argument": with_default,
    "a class attribute": lambda: WithClock().clock(),
    "now": lambda: dt.datetime.now(tz=UTC).timestamp(),
    "utcnow": lambda: datetime.utcnow().replace(tzinfo=UTC).timestamp(),  # noqa: DTZ003
    "today": lambda: datetime.today().timestamp(),  # noqa: DTZ002
    "localtime": lambda: time.mktime(time.localtime()),
    "strftime": lambda: time.mktime(time.strptime(time.strftime("%Y-%m-%d %H:%M:%S"), "%Y-%m-%d %H:%M:%S")),
}
OTHER_CLOCKS = {"monotonic": monotonic, "perf_counter": time.perf_counter}
if hasattr(time, "clock_gettime"):
    WALL_CLOCKS["clock_gettime"] = partial(time.clock_gettime, time.CLOCK_REALTIME)
    OTHER_CLOCKS["clock_gettime"] = lambda: time.clock_gettime_ns(time.CLOCK_MONOTONIC) / 1e9


def bound_clocks():
    """Return clocks that hold a bound method. As globals, they would be hidden in the frozen heap."""

    @dataclass
    class Stamped:
        created: datetime = field(default_factory=datetime.now)

    return {
        "a default factory": lambda: Stamped().created.timestamp(),
        "a partial": lambda now=partial(datetime.now, UTC): now().timestamp(),  # noqa: B008
        "a subclass": lambda now=type("Moment", (datetime,), {}).now: now().timestamp(),  # noqa: B008
    }


def test_every_clock_is_virtual():
    wall_clocks = WALL_CLOCKS | bound_clocks()

    async def read(host):
        before = {name: clock() for name, clock in OTHER_CLOCKS.items()}
        await asyncio.sleep(500)
        passed = {name: round(clock() - before[name]) for name, clock in OTHER_CLOCKS.items()}
        wall = {name: round(clock() - START) for name, clock in wall_clocks.items()}
        return passed, wall, type(datetime.now(UTC)), date.today()  # noqa: DTZ011

    today = date.fromtimestamp(START + 500)  # noqa: DTZ012
    assert (
        dict.fromkeys(OTHER_CLOCKS, 500),
        dict.fromkeys(wall_clocks, 500),
        datetime,
        today,
    ) == on_one_host(read)


GLOBAL_GENERATORS = random.Random(), random.Random()


async def draw_everything(host):
    tasks = [asyncio.create_task(asyncio.sleep(0, number)) for number in range(20)]
    jobs = [asyncio.get_running_loop().run_in_executor(None, int, number) for number in range(20)]
    done, _ = await asyncio.wait(tasks)
    return [
        *(random.random(), randint(0, 2**60), random.gauss(), random.Random().random(), os.urandom(8)),
        *(random.SystemRandom().random(), secrets.token_hex(), uuid.uuid4(), uuid.uuid1(), os.getpid()),
        *(Path(tempfile.mkdtemp()).name, GLOBAL_GENERATORS[0].random() - GLOBAL_GENERATORS[1].random()),
        [task.result() for task in done],
        [job.result() for job in (await asyncio.wait(jobs))[0]],
        [await item for item in asyncio.as_completed([asyncio.sleep(0, number) for number in range(20)])],
    ]


def test_randomness_depends_only_on_the_seed(monkeypatch):
    unfrozen = (random.Random(), random.Random())  # see conftest.py
    monkeypatch.setitem(globals(), "GLOBAL_GENERATORS", unfrozen)
    first, again, other = (on_one_host(draw_everything, seed=seed) for seed in (1, 1, 2))
    assert first == again
    assert [] == [value for value, changed in zip(first, other, strict=True) if value == changed]


def test_each_host_has_its_own_random_module():
    """Hosts that set the same seed get the same numbers, as they would in production."""
    drawn, state = [], random.getstate()

    async def boot(self, host):
        random.seed(7)
        await asyncio.sleep(1)
        drawn.append(random.uniform(0, 1))

    passing(booting(boot))
    assert [random.Random(7).uniform(0, 1)] * 3 == drawn
    assert state == random.getstate()


def spin():
    end = time.monotonic() + 10
    while time.monotonic() < end:
        pass


# If a guard failed, each of these would only touch loopback, a temporary directory or a child of its own.
ESCAPES = {
    "thread": (lambda _: threading.Thread(target=int).start(), "starts a thread"),
    "timer": (lambda _: threading.Timer(0, int).start(), "starts a thread"),
    "low-level thread": (lambda _: _thread.start_new_thread(int, ()), "starts a thread"),
    "queue": (lambda _: queue.Queue().get(timeout=1), "waits for another thread"),
    "run": (lambda _: subprocess.run([sys.executable, "-V"], check=False), "starts a subprocess"),
    "system": (lambda _: os.system("exit"), "starts a subprocess"),  # noqa: S605, S607
    "multiprocessing": (lambda _: multiprocessing.Process().start(), "starts a subprocess"),
    "asyncio subprocess": (
        lambda _: asyncio.create_subprocess_exec(sys.executable, "-V"),
        "starts a subprocess",
    ),
    "sleep": (lambda _: time.sleep(0.01), "calls time.sleep"),
    "blocking connect": (lambda _: socket.create_connection(("n1", 9)), "waits on a blocking socket"),
    "socket pair": (lambda _: socket.socketpair(), "creates a pair of real sockets"),
    "select": (lambda _: select.select([], [], [], 0.01), "waits in select"),
    "unix socket": (lambda path: asyncio.get_running_loop().create_unix_server(int, path), "Unix socket"),
    "descriptor": (lambda _: asyncio.get_running_loop().add_reader(0, int), "watches a file descriptor"),
    "unknown address": (lambda _: asyncio.open_connection("127.78.0.1", 9), "outside the simulation"),
    "TLS client": (lambda _: asyncio.open_connection("n1", 9, ssl=True), "uses TLS"),
    "TLS server": (
        lambda _: asyncio.start_server(int, "n1", 9, ssl=ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)),
        "uses TLS",
    ),
    "new loop": (lambda _: asyncio.new_event_loop(), "creates an event loop of its own"),
    "nested loop": (lambda _: asyncio.get_running_loop().run_forever(), "already running"),
    "file": (lambda path: path.write_text("x"), "which is not on its disk"),
    "directory": (lambda path: path.mkdir(), "which is not on its disk"),
    "removal": (lambda path: shutil.rmtree(path.parent), "which is not on its disk"),
    "process pool": (
        lambda _: asyncio.get_running_loop().run_in_executor(object.__new__(ProcessPoolExecutor), int),
        "starts a subprocess",
    ),
    "job": (lambda _: asyncio.to_thread(time.sleep, 0.01), "time.sleep(?=.*runs in one piece)"),
    "opener": (lambda path: open(path, "w", opener=os.open), "which is not on its disk"),  # noqa: SIM115
    "database": (lambda path: sqlite3.connect(path), "which is not on its disk"),
    "simulation": (lambda _: sandbox().__enter__(), "starts another simulation"),
}


def refusal(action, *arguments):
    """Return the error for a program that does something, and ignores every exception."""

    async def boot(self, host):
        with suppress(BaseException):
            if asyncio.iscoroutine(result := action(*arguments)):
                await result

    with pytest.raises(WrongUsage) as raised:
        run(booting(boot, hosts=1))
    return str(raised.value)


@pytest.mark.parametrize("name", ESCAPES)
def test_an_escape_is_refused_with_its_line(name, tmp_path):
    action, expected = ESCAPES[name]
    message = refusal(action, tmp_path / "file")
    assert re.fullmatch(rf"{re.escape(__file__)}:\d+: n1 .*{expected}.*; .+", message), message
    assert [] == [*tmp_path.iterdir()]


def test_busy_waiting_is_refused():
    assert "waits for its clock" in refusal(spin)


def test_a_socket_from_outside_is_refused():
    ours, theirs = socket.socketpair()
    with ours, theirs:
        assert "uses a real socket" in refusal(lambda: ours.send(b"x"))


@pytest.mark.parametrize("is_imported", [True, False])
def test_native_libraries_are_refused(is_imported, tmp_path, monkeypatch):
    """The guard is by name, whenever the library is imported. `test_libraries` tries the real ones."""
    (tmp_path / "uvloop.py").write_text("def install(): pass\n")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "uvloop", raising=False)
    try:
        if is_imported:
            __import__("uvloop")
        message = refusal(lambda: __import__("uvloop").install())
        assert re.match(rf"{re.escape(__file__)}:\d+: n1 uses uvloop", message), message
        assert sys.modules["uvloop"].install() is None
    finally:
        sys.modules.pop("uvloop")


def snapshot():
    owners = [
        time,
        datetime,
        date,
        random,
        random.Random.__base__,
        os,
        socket,
        socket.socket,
        builtins,
        asyncio,
    ]
    owners += [threading.Thread, logging.Logger, subprocess.Popen, asyncio.BaseEventLoop, uuid, warnings]
    owners += [asyncio.Future, asyncio.Task, AssertionError, pytest.fail.Exception]
    members = [
        (name, value, getattr(value, "__code__", None), id(getattr(value, "__self__", None)))
        for owner in owners
        for name, value in sorted(vars(owner).items())
    ]
    hooks = sys.unraisablehook, sys.get_asyncgen_hooks(), [*sys.meta_path], signal.getsignal(signal.SIGTERM)
    return (
        members,
        hooks,
        gc.isenabled(),
        asyncio._get_running_loop(),
        tempfile.tempdir,
        vars(random._inst).copy(),
    )


@pytest.mark.parametrize("error", [None, ValueError, KeyboardInterrupt, SystemExit, "refusal"])
def test_every_patch_is_undone(error):
    disks = []

    async def boot(self, host):
        disks.append(host.disk)
        signal.signal(signal.SIGTERM, print)
        if error == "refusal":
            time.sleep(1)  # noqa: ASYNC251
        elif error:
            raise error

    passing(booting(booting_nothing))  # the first run imports modules
    before = snapshot()
    with suppress(KeyboardInterrupt, WrongUsage):
        run(booting(boot))
    assert before == snapshot()
    assert not disks[0].parent.exists()
    with socket.socket() as real:
        assert socket.socket is type(real)


async def booting_nothing(self, host):
    pass


def test_a_run_leaves_nothing_for_the_garbage_collector():
    """A finalizer that ran later would have real sockets, and its warnings would fail another test."""
    left = weakref.WeakSet()

    async def boot(self, host):
        host.app = server = await asyncio.start_server(lambda *_: asyncio.sleep(99), host.address, 9)
        _, writer = await asyncio.open_connection(host.address, 9)
        left.update([server, writer, asyncio.current_task(), asyncio.get_running_loop()])
        await asyncio.sleep(1)
        assert host.name != "n3"
        await asyncio.Event().wait()

    assert run(booting(boot), Fault(0.5, "crash", ("n1",), 0.1)).failure is not None
    assert [] == [*left]


def test_a_patched_function_can_be_released_and_pickled():
    clocks = [datetime.now for _ in range(1000)]

    async def use(host):
        clocks.clear()
        return pickle.loads(pickle.dumps(time.time)), os.open in os.supports_dir_fd  # noqa: S301

    assert (time.time, os.open in os.supports_dir_fd) == on_one_host(use)


def test_other_threads_are_not_simulated():
    requests, answers = queue.SimpleQueue(), queue.SimpleQueue()
    thread = threading.Thread(target=lambda: answers.put(requests.get()()))
    thread.start()

    async def ask(host):
        requests.put(os.getpid)
        return answers.get(), os.getpid()

    outside, inside = on_one_host(ask)
    thread.join()
    assert os.getpid() == outside != inside


def test_log_lines_go_to_the_timeline(caplog):
    async def boot(self, host):
        log = logging.getLogger("program")
        log.debug("hidden")
        log.info("%s has %d peers", host, len(host.peers))
        log.warning("%(name)s", {"name": object()})
        log.error("%d", "no number")
        print("printed", 1, sep="\x1b")

    assert [
        *("INFO n1 has 0 peers", "WARNING <object object at 0x…>"),
        *("ERROR %d (with arguments that do not fit)", "printed\x1b1"),
    ] == texts(passing(booting(boot, hosts=1)), "log")
    assert "DEBUG hidden" in texts(passing(booting(boot, log_level="debug")), "log")
    assert [] == caplog.records


def test_a_logger_that_keeps_a_stream_writes_to_the_timeline(capsys):
    stream = sys.stderr

    async def boot(self, host):
        stream.write("kept\n")
        with pytest.raises(TypeError):
            stream.write(b"")
        with redirect_stdout(StringIO()) as own:
            print("redirected")
        assert "redirected\n" == own.getvalue()

    assert ["kept"] == texts(passing(booting(boot, hosts=1)), "log")
    stream.write("afterwards")
    assert ("", "afterwards") == capsys.readouterr()


def test_temporary_files_can_be_written():
    async def write(host):
        with tempfile.NamedTemporaryFile() as file:
            return file.write(b"abc")

    assert 3 == on_one_host(write)
