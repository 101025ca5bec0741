"""A verdict depends on what a program does, and not on the identifiers that its author has chosen."""

import re
import sys
from importlib import import_module

import pytest
from simulated import run

from seatrial.aio.plan import Call

FRAME = """
import asyncio as $aio, logging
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
    def $debug($self, $name): logging.getLogger().debug($name)
    def $set($self): $self.$count += 1

class Test(FuzzAsyncio):
    hosts = 1
    async def boot($self, $host): return $Node($host.name)
    @operation
    async def $campaign($self, host, $term):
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
    "sets an event": ("warning", ACQUIRE, "$node.$elected.set()"),
    "leads in a loop": ("warning", "async with $node.$lock:", "    while True: await $sleep(100)"),
    "leads at an event": ("warning", "async with $node.$lock:", "    await $Event().wait()"),
    "leads at a future": ("warning", "async with $node.$lock:", "    await $aio.Future()"),
    "releases": ("pass", ACQUIRE, "$node.$set()", "$node.$lock.release()"),
    "counts": ("failure", ACQUIRE, "$node.$count += 1"),
    "counts in a method": ("failure", ACQUIRE, "$node.$set()"),
    "counts in a global": ("failure", ACQUIRE, "globals()['$total'] = globals().get('$total', 0) + 1"),
    "appends in a method": ("failure", ACQUIRE, "$node.$info('elected')"),
    "stores its argument": ("failure", ACQUIRE, "$node.$leader = $term"),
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


@pytest.mark.slow_except("stores its name", "counts in a method")
@pytest.mark.parametrize("program", PROGRAMS)
def test_renaming_does_not_change_the_verdict_on_a_lock(verdict, program):
    expected, *lines = PROGRAMS[program]
    source = FRAME.format("\n        ".join(lines))
    if lines[0].startswith("async with"):  # the holder is an operation that does not finish
        source += "    never = ['$campaign']"
    for spell in (str, scrambled):
        calls = [Call(1, spell("campaign"), "n1", {spell("term"): term}) for term in "12"]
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
