"""The default 100 runs tell durable stores from those with everyday bugs."""

import asyncio
import contextlib
import json
import os
import sqlite3

import pytest

from seatrial import FuzzAsyncio, after_recovery, client_operation
from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import ALL_FAULTS

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not hasattr(os, "O_DIRECTORY"), reason="directories cannot be synced"),
]


class Snapshot:
    def __init__(self, directory):
        self.path = directory / "value"

    def sync_data(self, file):
        file.flush()
        os.fsync(file)

    def sync_name(self):
        directory = os.open(self.path.parent, os.O_RDONLY)
        try:
            os.fsync(directory)
        finally:
            os.close(directory)

    def load(self):
        return int(self.path.read_bytes()) if self.path.exists() else None

    def save(self, value):
        draft = self.path.with_name("draft")
        with draft.open("wb") as file:
            file.write(b"%d" % value)
            self.sync_data(file)
        draft.replace(self.path)
        self.sync_name()


class InPlace(Snapshot):
    def save(self, value):
        self.path.write_bytes(b"%d" % value)


class Log(Snapshot):
    def load(self):
        self.file = self.path.open("ab")
        self.sync_name()
        *records, torn = self.path.read_bytes().split(b"\n")
        self.file.truncate(self.file.tell() - len(torn))
        self.sync_data(self.file)
        return int(records[-1]) if records else None

    def save(self, value):
        self.file.write(b"%d\n" % value)
        self.sync_data(self.file)


class Database(Snapshot):
    def load(self):
        self.database = sqlite3.connect(self.path)
        self.database.executescript("pragma journal_mode=wal; create table if not exists t (x)")
        return self.database.execute("select x, max(rowid) from t").fetchone()[0]

    def save(self, value):
        with self.database:
            self.database.execute("insert into t values (?)", [value])


class Register:
    value = None

    def write(self, value):
        self.value = value

    def read(self):
        return self.value


class Service(FuzzAsyncio):
    hosts = 1
    seconds = 3
    specification = Register
    store = Snapshot
    replies_first = False

    async def boot(self, host):
        store = self.store(host.disk)
        value = store.load()

        async def serve(reader, writer):
            nonlocal value
            with contextlib.closing(writer):
                new = json.loads(await reader.readuntil())
                reply = json.dumps(value).encode() + b"\n"
                if self.replies_first:
                    writer.write(reply)
                    await writer.drain()
                if new is not None:
                    store.save(new)
                    value = new
                if not self.replies_first:
                    writer.write(reply)

        return await asyncio.start_server(serve, host.address, 80)

    async def ask(self, host, value):
        reader, writer = await asyncio.open_connection(host.name, 80)
        with contextlib.closing(writer):
            writer.write(json.dumps(value).encode() + b"\n")
            return json.loads(await reader.readuntil())

    @client_operation
    async def write(self, host, value):
        await self.ask(host, value)

    @client_operation
    async def read(self, host):
        return await self.ask(host, None)

    @after_recovery
    async def nothing_is_lost(self):
        await self.read(self.cluster[0])


def first_failure(store, runs=100, **settings):
    definition = define(type("Program", (Service,), {"store": store, **settings})())
    with sandbox() as directory:
        results = (run_plan(directory, definition, draw_plan(definition, seed, {})) for seed in range(runs))
        return next((result.failure.title for result in results if result.failure), None)


LOST = "the history is not linearizable"
CORRUPT = "boot raises ValueError"


@pytest.mark.parametrize("store", [Snapshot, Log, Database])
def test_a_durable_store_passes(store):
    assert None is first_failure(store, runs=25, faults=["crash", "reboot", "power"])


@pytest.mark.parametrize("store", [Snapshot, Log, Database])
def test_a_reply_before_the_save_is_found_by_default(store):
    assert LOST == first_failure(store, replies_first=True)


def test_a_save_in_place_is_found_by_default():
    assert CORRUPT == first_failure(InPlace)


NO_SYNC = {"sync_data": lambda self, file: file.flush(), "sync_name": lambda self: None}


@pytest.mark.parametrize("method", NO_SYNC)
@pytest.mark.parametrize("store", [Snapshot, Log])
def test_a_missing_sync_is_found_with_power(store, method):
    mutant = type("Mutant", (store,), {method: NO_SYNC[method]})
    assert first_failure(mutant, faults=ALL_FAULTS) in {LOST, CORRUPT}


def test_no_sync_is_needed_by_default():
    assert None is first_failure(type("Mutant", (Snapshot,), NO_SYNC), runs=25)
