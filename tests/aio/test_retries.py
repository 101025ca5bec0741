"""A shared store must be noticed even if the program fails when an object that holds it is copied.

The oracle is ``host.import_private``, which gives each host a real copy of the program.
"""

import sys
from importlib import import_module

import pytest
from simulated import fuzzed

from seatrial import CheckFailed, WrongUsage

pytestmark = pytest.mark.slow

PROGRAM = """
import sqlite3
from configparser import ConfigParser
from contextvars import ContextVar
from functools import partial
from weakref import WeakKeyDictionary
STORE = {store}
{holder}
class Node:
    def __init__(self, value):
        {use}
        {write}
    def data(self):
        return {take}
"""

TEST = """
import asyncio
from seatrial import *
import retry_program

class Test(FuzzAsyncio):
    hosts = 3
    faults = []
    seconds = 2
    never = ["message"]
    async def boot(self, host):
        host.app = {program}.Node({value})
    @after_recovery
    def agree(self):
        collected = [host.app.data() for host in self.cluster]
        assert len(set({read} for data in collected)) == 1

class Waiting(Test):
    may_hang = ["replicate"]
    @operation
    async def replicate(self, host, value):
        writer, reader = host.app, host.peers[0].app
        writer.data()[host.name, value] = True
        async with asyncio.timeout(1):
            while (host.name, value) not in reader.data():
                await asyncio.sleep(0.1)
"""

HOLDERS = {
    "id of a list": ("A = [STORE]; ALL = {id(A): 1}", "ALL[id(A)]"),
    "id of a tuple": ("A = (STORE,); ALL = {id(A): 1}", "ALL[id(A)]"),
    "default": ("A = [STORE]; V = ContextVar('v', default=A)", "assert V.get() is A"),
    "weak key": ("A = partial(print, STORE); ALL = WeakKeyDictionary({A: 1})", "ALL[A]"),
}
"""The code to define a holder, and to depend on its identity."""

STORES = {
    "variable": ("{}", "STORE['key'] = value", "STORE", "data['key']"),
    "unread": ("{}", "pass", "STORE", "None"),
    "record": ("{}", "STORE['key'] = value", "STORE", "(data['key'], 'error' in retry_program.STORE)"),
    "section": ("ConfigParser(); STORE['a'] = {}", "STORE['a']['key'] = value", "STORE['a']", "data['key']"),
    "nested": ("{}; OUTER = [STORE]", "STORE['key'] = value", "OUTER", "data[0]['key']"),
    "database": (
        "sqlite3.connect(':memory:'); STORE.execute('create table t(a)')",
        "STORE.execute('insert into t values(?)', [value])",
        "STORE",
        "data.execute('select max(a) from t').fetchone()",
    ),
}
"""The code to create a store, to write to it, to hand it to a check, and to read it there."""


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(kind, value="host.name", program="retry_program", holder="id of a list"):
        holder, use = HOLDERS[holder]
        store, write, take, read = STORES[kind]
        source = PROGRAM.format(store=store, holder=holder, use=use, write=write, take=take)
        (tmp_path / "retry_program.py").write_text(source)
        (tmp_path / "retry_test.py").write_text(TEST.format(program=program, value=value, read=read))
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("retry_test")

    yield load
    for name in ("retry_program", "retry_test"):
        sys.modules.pop(name, None)


def each_holder_and(kinds):
    """Try each holder with a plain variable, and each other kind of store with one holder."""
    cases = [(holder, "variable") for holder in HOLDERS]
    cases += [("id of a list", kind) for kind in kinds if kind != "variable"]
    return pytest.mark.parametrize(("holder", "kind"), cases)


# A private import copies nothing, so it cannot depend on the holder.
@pytest.mark.parametrize("kind", [kind for kind in STORES if kind != "unread"])
def test_different_values_fail_with_private_imports(load, kind):
    with pytest.raises(CheckFailed, match="agree fails"):
        fuzzed(load(kind, program="host.import_private('retry_program')").Test, runs=1)


@each_holder_and(["record", "section"])
def test_different_values_are_refused(load, holder, kind):
    with pytest.raises(WrongUsage, match="agree fails"):
        fuzzed(load(kind, holder=holder).Test, runs=1)


def test_different_values_in_a_database_are_refused(load):
    with pytest.raises(WrongUsage, match="agree fails"):
        fuzzed(load("database").Test)


def test_an_operation_that_waits_for_the_shared_store_is_refused(load):
    with pytest.raises(WrongUsage, match="replicate never succeeds"):
        fuzzed(load("unread").Waiting)


def test_the_summary_names_a_store_that_fewer_copies_cannot_judge(load):
    summary = fuzzed(load("nested", "'same'").Test, runs=1)
    assert "NOT checked: whether the hosts must share retry_program.STORE" in summary


@pytest.mark.filterwarnings("ignore:A check reads retry_program.STORE")
@each_holder_and(STORES)
def test_equal_values_pass(load, holder, kind):
    assert "2 runs" in fuzzed(load(kind, "'same'", holder=holder).Test)
