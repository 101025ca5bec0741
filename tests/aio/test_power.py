"""A power failure loses what has not been synced, and nothing else."""

import asyncio
import mmap
import os
import shutil
import sqlite3
import tempfile
from pathlib import Path

import pytest
from simulated import booting, fuzzed, passing, texts

from seatrial import CheckFailed, operation
from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Fault, Plan

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not hasattr(os, "O_DIRECTORY"), reason="directories cannot be synced"),
]

FILE = Path("file")
DRAFT = Path("draft")


def sync(path="."):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def content():
    return FILE.read_bytes() if FILE.exists() else None


def outcomes(*actions, read=content, kind="power", runs=16, earlier=None, repair=(), keeps_page_cache=True):
    """Return what can be read after actions and a fault. `FILE` starts with the durable content "old".

    A fault of the kind `earlier` comes in between, after which the program runs the actions of `repair`.
    """
    found = set()

    async def boot(self, host):
        os.chdir(host.disk)
        if self.now > 1:
            found.add(read())
            return
        if self.now > 0.5:
            host.app = [action() for action in repair]
            return
        await asyncio.to_thread(FILE.write_bytes, b"old")
        sync(FILE)
        sync()
        host.app = [await asyncio.to_thread(action) for action in actions]

    faults = [Fault(1, kind, ("n1",), 1)]
    if earlier:
        faults.append(Fault(0.5, earlier, ("n1",), 0.1))
    definition = define(booting(boot, hosts=1)())
    with sandbox() as directory:
        for seed in range(runs):
            plan = Plan(seed, tuple(faults), keeps_page_cache=keeps_page_cache)
            assert None is run_plan(directory, definition, plan).failure
    return found


def with_descriptor(function, flags=0):
    descriptor = os.open(FILE, os.O_RDWR | flags)
    function(descriptor)
    os.close(descriptor)


def with_print():
    with FILE.open("r+", encoding="utf-8") as file:
        print("new", end="", file=file)


def with_copy():
    DRAFT.write_bytes(b"new")
    shutil.copy2(DRAFT, FILE)


def with_temporary_file(directory):
    with tempfile.NamedTemporaryFile(dir=directory, delete=False) as file:
        file.write(b"new")
    shutil.move(file.name, FILE)


def with_map(*, flushes=False):
    with FILE.open("r+b") as file, mmap.mmap(file.fileno(), 0) as memory:
        memory[:] = b"new"
        if flushes:
            memory.flush()


WRITERS = {
    "pathlib": lambda: FILE.write_text("new", encoding="utf-8"),
    "print": with_print,
    "write": lambda: with_descriptor(lambda file: os.write(file, b"new"), os.O_TRUNC),
    "pwrite": lambda: with_descriptor(lambda file: os.pwrite(file, b"new", 0)),
    "writev": lambda: with_descriptor(lambda file: os.writev(file, [b"n", b"ew"])),
    "shutil": with_copy,
    "tempfile on the disk": lambda: with_temporary_file("."),
    "tempfile elsewhere": lambda: with_temporary_file(None),
    "mmap": with_map,
}


@pytest.mark.parametrize("name", WRITERS)
def test_each_way_of_writing_needs_a_sync(name):
    assert {b"old", b"new"} <= outcomes(WRITERS[name]) <= {b"old", b"", b"n", b"ne", b"new"}
    assert {b"new"} == outcomes(WRITERS[name], lambda: sync(FILE), sync)


SYNCED = {
    "O_SYNC": [lambda: with_descriptor(lambda file: os.write(file, b"new"), os.O_SYNC | os.O_TRUNC)],
    "O_DSYNC": [lambda: with_descriptor(lambda file: os.write(file, b"new"), os.O_DSYNC)],
    "fdatasync": [with_print, lambda: with_descriptor(getattr(os, "fdatasync", os.fsync))],
    "sync": [WRITERS["tempfile on the disk"], getattr(os, "sync", None)],
    "msync": [lambda: with_map(flushes=True)],
}


@pytest.mark.parametrize("name", SYNCED)
def test_each_way_of_syncing(name):
    assert {b"new"} == outcomes(*SYNCED[name])


@pytest.mark.parametrize("kind", ["crash", "reboot"])
def test_other_faults_lose_nothing(kind):
    assert {b"new"} == outcomes(with_print, kind=kind, runs=4)


def test_a_rename_needs_both_syncs():
    def write():
        DRAFT.write_bytes(b"new")

    def rename():
        DRAFT.replace(FILE)

    assert {b"old", b"new"} == outcomes(write, lambda: sync(DRAFT), rename)
    assert b"" in outcomes(write, rename, sync)
    assert {b"new"} == outcomes(write, lambda: sync(DRAFT), rename, sync)


@pytest.mark.parametrize(
    "create", [DRAFT.touch, DRAFT.mkdir, lambda: DRAFT.hardlink_to(FILE), lambda: DRAFT.symlink_to(FILE)]
)
def test_a_new_name_needs_a_sync_of_its_directory(create):
    assert {True, False} == outcomes(create, lambda: sync(DRAFT), read=DRAFT.exists)
    assert {True} == outcomes(create, sync, read=DRAFT.exists)


def test_removals_and_truncations_can_be_lost():
    assert {b"old", None} == outcomes(FILE.unlink)
    assert {None} == outcomes(FILE.unlink, sync)
    assert {b"old", b"o"} == outcomes(lambda: os.truncate(FILE, 1))


def test_a_removed_tree_comes_back_with_its_data():
    inner = DRAFT / "inner"
    actions = [DRAFT.mkdir, lambda: FILE.rename(inner), os.sync, lambda: shutil.rmtree(DRAFT)]
    assert {b"old", False} == outcomes(*actions, read=lambda: inner.exists() and inner.read_bytes())


def test_an_append_without_a_flush_is_not_synced_and_can_be_torn():
    def append():
        with FILE.open("ab") as file:
            file.write(b"12")
            os.fsync(file)

    assert {b"old", b"old1", b"old12"} == outcomes(append, runs=80)


@pytest.mark.parametrize("mode", ["delete", "wal"])
def test_native_writes_survive(mode):
    path = DRAFT / "database"

    def write():
        database = sqlite3.connect(path)
        database.executescript(f"pragma journal_mode={mode}; create table t as select 7")
        return database

    def read():
        database = sqlite3.connect(path)
        row = database.execute("select * from t").fetchone()
        database.close()
        return row

    assert {(7,)} == outcomes(DRAFT.mkdir, path.touch, write, read=read)


@pytest.mark.parametrize("name", ["pathlib", "print", "tempfile on the disk", "mmap"])
def test_data_still_needs_a_sync_after_a_crash(name):
    assert {b"old", b"new"} <= outcomes(WRITERS[name], earlier="crash")
    assert {b"new"} == outcomes(WRITERS[name], earlier="crash", repair=[lambda: sync(FILE), sync])


def test_names_still_need_a_sync_after_a_crash():
    assert {b"old", None} == outcomes(FILE.unlink, earlier="crash")
    assert {True, False} == outcomes(DRAFT.mkdir, read=DRAFT.exists, earlier="crash")
    assert {None} == outcomes(FILE.unlink, earlier="crash", repair=[sync])


def test_a_reboot_syncs_and_so_does_a_crash_in_an_old_plan():
    assert {b"new"} == outcomes(with_print, earlier="reboot")
    assert {b"new"} == outcomes(with_print, earlier="crash", keeps_page_cache=False)


def test_fuzzing_finds_a_retry_that_is_acknowledged_without_a_sync(tmp_path):
    async def boot(self, host):
        assert self.acknowledged <= {file.name for file in host.disk.iterdir()}, "record lost"

    @operation
    async def add(self, host):
        file = host.disk / str(len(self.acknowledged))
        if not file.exists():
            file.touch()
            sync(host.disk)
        self.acknowledged.add(file.name)

    test = booting(boot, hosts=1, add=add, acknowledged=set(), faults=["crash", "power"])
    with pytest.raises(CheckFailed, match="record lost"):
        fuzzed(test, 300, max_fault_seconds=0.5, traces=tmp_path)


@pytest.mark.parametrize("syncs_at_boot", [False, True])
def test_fuzzing_finds_a_read_of_what_a_crash_left_unsynced(syncs_at_boot):
    async def boot(self, host):
        os.chdir(host.disk)
        if syncs_at_boot:
            sync()

    def append():
        DRAFT.write_bytes((content() or b"") + b"x")
        sync(DRAFT)
        DRAFT.replace(FILE)
        sync()

    @operation
    async def write(self, host):
        append()

    @operation
    async def read(self, host):
        length = len(content() or b"")
        assert length >= self.longest, "a value that was read is lost"
        self.longest = length

    test = booting(boot, hosts=1, write=write, read=read, longest=0, faults=["crash", "power"])
    definition = define(test())
    with sandbox() as directory:
        results = (run_plan(directory, definition, draw_plan(definition, seed, {})) for seed in range(100))
        failure = next((result.failure for result in results if result.failure), None)
    if syncs_at_boot:
        assert failure is None
    else:
        assert "a value that was read is lost" in failure.message


def test_the_timeline_names_the_loss():
    async def boot(self, host):
        (host.disk / "log").write_bytes(b"entry")

    faults = [Fault(at, "power", ("n1",), 0.5) for at in range(1, 5)]
    result = passing(booting(boot, hosts=1), *faults)
    assert "power for 0.5 s: the machine loses power" in texts(result, "down")
    assert "not synced, and lost: the creation of log" in texts(result, "fault")
