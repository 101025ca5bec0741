"""A verdict depends on what a program does, and not on the identifiers that its author has chosen."""

import re
import sys
from importlib import import_module

import pytest
from simulated import fuzzed, run

from seatrial import WrongUsage
from seatrial.aio.plan import Call

pytestmark = pytest.mark.slow

FRAME = """
import asyncio as $aio, logging, socket, sqlite3
from asyncio import Event as $Event, sleep as $sleep
from seatrial import FuzzAsyncio, operation

class $Node:
    def __init__($self, $name):
        $self.$lock = $aio.Lock()
        $self.$name = $name
        $self.$leader = None
        $self.$count = 0
        $self.$items = []
        $self.$elected = $Event()
    def $info($self, $name): $self.$items.append($name)
    def $won($self):
        'Announce it.'
        $self.$debug('elected')
        $self.$elected.set()
    def $flush($self): print($self.$items.pop())
    def $warning($self): $self.$leader = True
    def $again($self): $self.$again()
    def $debug($self, $name): logging.getLogger().debug($name)
    def $set($self): $self.$count += 1
    def $bump($self): $self.$count += 1

class Test(FuzzAsyncio):
    hosts = 1
    async def boot($self, $host): return $Node($host.name)
    @operation
    async def $campaign($self, host, $term=0):
        $node = host.app
        {}
"""
"""Each identifier that the author has chosen starts with a dollar sign."""

ACQUIRE = "await $node.$lock.acquire()"

PROGRAMS = {
    "stores its name": ("warning", ACQUIRE, "host.app.$leader = host.app.$name"),
    "returns its name": ("warning", ACQUIRE, "return $node.$name"),
    "logs": ("warning", ACQUIRE, "logging.getLogger().info('elected in %s', $term)"),
    "logs through a method": ("warning", ACQUIRE, "$node.$debug('elected')"),
    "announces through two methods": ("warning", ACQUIRE, "$node.$won()"),
    "logs an error": ("warning", ACQUIRE, "logging.getLogger().error('elected')"),
    "sets a flag in a method": ("warning", ACQUIRE, "$node.$warning()"),
    "works in a method named like logging": ("failure", ACQUIRE, "$node.$info(7)"),
    "works in the arguments of print": ("failure", ACQUIRE, "print($node.$bump())"),
    "recurses": ("failure", ACQUIRE, "if $term: $node.$again()"),
    "logs work in a method": ("failure", "$node.$items.append(1)", ACQUIRE, "$node.$flush()"),
    "sets an event": ("warning", ACQUIRE, "$node.$elected.set()"),
    "leads in a loop": ("warning", "async with $node.$lock:", "    while True: await $sleep(100)"),
    "leads at an event": ("warning", "async with $node.$lock:", "    await $Event().wait()"),
    "leads at a future": ("warning", "async with $node.$lock:", "    await $aio.Future()"),
    "releases": ("pass", ACQUIRE, "$node.$set()", "$node.$lock.release()"),
    "counts": ("failure", ACQUIRE, "$node.$count += 1"),
    "counts in a method": ("failure", ACQUIRE, "$node.$bump()"),
    "returns its name through a variable": ("warning", ACQUIRE, "$mine = $node.$name", "return $mine"),
    "clears a list": ("failure", "$node.$items.append(1)", ACQUIRE, "$node.$items.clear()"),
    "counts in a global": ("failure", ACQUIRE, "globals()['$total'] = globals().get('$total', 0) + 1"),
    "stores its argument": ("failure", ACQUIRE, "$node.$leader = $term"),
    "returns a string": ("failure", "$node.$leader = 'data'", ACQUIRE, "return $node.$leader"),
    "returns a setting": ("failure", ACQUIRE, "return {'size': 7}"),
    "returns data": ("failure", "$node.$bump()", ACQUIRE, "return $node.$count"),
    "returned data once": ("failure", ACQUIRE, "return 7 if $term == 1 else None"),
    "returns an answer": ("failure", ACQUIRE, "return $term == 1"),
    "waits once": ("failure", ACQUIRE, "if $term == 2: await $sleep(0.1)"),
    "stores data once": ("failure", ACQUIRE, "if $term == 2: $node.$leader = 7"),
    "writes a file": ("failure", ACQUIRE, "(host.disk / 'file').write_text('x')"),
    "writes to SQLite": ("failure", ACQUIRE, "sqlite3.connect(':memory:').execute('create table t(a)')"),
    "sends": ("failure", ACQUIRE, "socket.socket(type=socket.SOCK_DGRAM).sendto(b'x', (host.address, 9))"),
    "starts a task": ("failure", ACQUIRE, "$aio.create_task($sleep(1))"),
    "sets a timer": ("failure", ACQUIRE, "$aio.get_running_loop().call_later(1, $node.$set)"),
    "skips the release": ("failure", ACQUIRE, "if $term == 1: return", "$node.$lock.release()"),
    "waits again": ("failure", ACQUIRE, "await $sleep(0.1)"),
    "stays at a reply": ("failure", "async with $node.$lock:", "    await $node.$elected.wait()"),
}


def renamed(source, spell):
    return re.sub(r"\$(\w+)", lambda match: spell(match[1]), source)


@pytest.fixture
def verdict(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)

    def verdict(source, spell, *calls):
        name = spell("renamed_program")
        (tmp_path / f"{name}.py").write_text(renamed(source, spell))
        sys.path_importer_cache.pop(str(tmp_path), None)
        try:
            result = run(import_module(name).Test, *calls)
        finally:
            del sys.modules[name]
        return "failure" if result.failure else "warning" if result.warnings else "pass"

    return verdict


def scrambled(name):
    return f"x{name.encode().hex()}"


@pytest.mark.parametrize("program", PROGRAMS)
def test_renaming_does_not_change_the_verdict_on_a_lock(verdict, program):
    expected, *lines = PROGRAMS[program]
    source = FRAME.format("\n        ".join(lines))
    if lines[0].startswith("async with"):  # the holder is an operation that does not finish
        source += "    never = ['$campaign']"
    for spell in (str, scrambled):
        arguments = [{spell("term"): term} if "$term" in "".join(lines) else {} for term in "12"]
        calls = [Call(1, spell("campaign"), "n1", values) for values in arguments]
        assert expected == verdict(source, spell, *calls)


TASKS = """
import asyncio
from seatrial import FuzzAsyncio

async def $run():
    while True:
        await asyncio.sleep(1)
        raise ConnectionError
heartbeat = $run

async def run(): pass

class Test(FuzzAsyncio):
    hosts = 1
    async def boot(self, host):
        host.app = [asyncio.create_task(heartbeat())]
        await asyncio.sleep(2)
        host.app.append(asyncio.create_task(run()))
"""


@pytest.mark.parametrize("spell", [str, scrambled])
def test_a_function_of_the_same_name_does_not_replace_a_dead_task(verdict, spell):
    assert "failure" == verdict(TASKS, spell)


LOOP = """
import asyncio as $aio, itertools, time as $clock
from seatrial import FuzzAsyncio

async def $sleep(): await $aio.sleep(1)
def $count(): return [1, 2]

class $Node:
    def $add($self): pass
    def $now($self): return 0
    def $create_task($self, $coroutine): $self.$task = $aio.create_task($coroutine)
    async def $beat($self):
        await $sleep()
        raise ConnectionError
    async def $start($self): await $self.$run()
    async def $run($self):
        $loop = $aio.get_running_loop()
        $items = []
        {}

class Test(FuzzAsyncio):
    hosts = 1
    async def boot(self, host): return $aio.create_task($Node().{}())
"""

BEAT = "await $self.$beat()"

LOOPS = {
    "own add": ("failure", "$run", f"while len($items) < 3: $self.$add(); {BEAT}"),
    "list's append": ("pass", "$run", f"while len($items) < 3: $items.append(1); {BEAT}"),
    "own now": ("failure", "$run", f"while $self.$now() < 3: {BEAT}"),
    "monotonic": ("pass", "$run", f"while $clock.monotonic() < 1e9: {BEAT}"),
    "loop's time": ("pass", "$run", f"while $loop.time() < 1e9: {BEAT}"),
    "own count": ("pass", "$run", f"for _ in $count(): {BEAT}"),
    "itertools' count": ("failure", "$run", f"for _ in itertools.count(): {BEAT}"),
    "own sleep": ("pass", "$start", f"while $self: await $sleep(); {BEAT}"),
    "asyncio's sleep": ("failure", "$start", f"while $self: await $aio.sleep(1); {BEAT}"),
    "reschedules": ("failure", "$run", f"{BEAT}; $self.$create_task($self.$run())"),
    "starts another run": ("pass", "$run", f"{BEAT}; $aio.create_task($items[0].run())"),
}


@pytest.mark.parametrize("program", LOOPS)
def test_renaming_does_not_change_the_verdict_on_a_loop(verdict, program):
    expected, start, body = LOOPS[program]
    for spell in (str, scrambled):
        assert expected == verdict(LOOP.format(body, start), spell)


SHARED = """
from seatrial import *

$values = set()

class Node:
    values = ()
    def add(self, value): $values.add(value)
    def has(self, value): return value in $values

class Test(FuzzAsyncio):
    hosts = 2
    faults = []
    never = ["message"]
    async def boot(self, host): return Node()
    @operation
    async def add(self, host, value):
        host.app.add(value)
        assert host.peers[0].app is None or host.peers[0].app.has(value)
    @after_recovery
    def copies_agree(self, host):
        assert not host.app.values
        host.app.add(host.name)
        assert host.app.has("n1")
"""


@pytest.mark.parametrize("spell", [str, scrambled])
def test_an_attribute_of_the_same_name_does_not_make_a_global_a_record(tmp_path, monkeypatch, spell):
    (tmp_path / "renamed_store.py").write_text(renamed(SHARED, spell))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.chdir(tmp_path)
    try:
        with pytest.raises(WrongUsage, match="passes only because its hosts share"):
            fuzzed(import_module("renamed_store").Test)
    finally:
        del sys.modules["renamed_store"]
