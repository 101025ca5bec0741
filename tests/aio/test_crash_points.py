"""A crash can strike inside a callback, and the dead program has no later effect."""

import asyncio
import contextlib
import socket
import sqlite3
import sys

import pytest
from simulated import booting, passing, texts

from seatrial import Rejected, operation
from seatrial.aio.plan import Call, Fault


def killed(function, write, *, in_job=False):
    """Kill ``function(test, host)`` before a write. Return the files, the test's records and the result."""
    after = []

    async def boot(self, host):
        after[:] = {path.name: path.read_bytes() for path in host.disk.iterdir()}, self.records

    @operation
    async def work(self, host):
        await asyncio.to_thread(function, self, host) if in_job else function(self, host)

    test = booting(boot, hosts=1, work=work, records=[])
    result = passing(test, Fault(1, "crash", ("n1",), 1, before_write=write), Call(1, "work", "n1", {}))
    return *after, result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("write", "action", "files"),
    [
        (1, "creating a", {}),
        (2, "writing to a file", {"a": b""}),
        (3, "renaming a to b", {"a": b"1"}),
        (4, "writing to a socket", {"b": b"1"}),
    ],
)
def test_each_write_is_a_point(write, action, files):
    def work(test, host):
        (host.disk / "a").write_bytes(b"1")
        (host.disk / "a").rename(host.disk / "b")
        socket.socket(type=socket.SOCK_DGRAM).sendto(b"done", (host.address, 9))

    found, _, result = killed(work, write)
    assert files == found
    assert f"killed before {action} (test_crash_points.py:" in texts(result, "down")[0]


@pytest.mark.parametrize("in_job", [False, True])
def test_cleanup_has_no_effect(in_job):
    def work(test, host):
        with (host.disk / "lock").open("wb") as file:
            file.write(b"buffered")
            test.records.append("before")
            try:
                (host.disk / "data").touch()
            finally:
                test.records.append("after")
                print("cleaning up")
                with contextlib.suppress(BaseException):
                    (host.disk / "lock").unlink()
                raise AssertionError

    files, records, result = killed(work, 2, in_job=in_job)
    assert ({"lock": b""}, ["before"], []) == (files, records, texts(result, "log"))


@pytest.mark.parametrize("rejects", [False, True])
def test_an_operation_that_catches_its_death_has_no_outcome(rejects):
    def work(test, host):
        with contextlib.suppress(BaseException):
            (host.disk / "data").touch()
        if rejects:
            raise Rejected

    *_, result = killed(work, 1)
    assert [1, 0, 0] == [result.counts["work", outcome] for outcome in ("started", "succeeded", "rejected")]


@pytest.mark.parametrize(
    "write",
    [
        lambda host: (host.disk / "data").touch(),
        lambda host: (host.disk / "data").write_bytes(b""),
        lambda host: socket.socket(type=socket.SOCK_DGRAM).sendto(b"", (host.address, 9)),
    ],
)
def test_a_dead_program_cannot_retry_forever(write):
    attempts = iter(range(100))

    def work(test, host):
        for _ in attempts:
            try:
                write(host)
            except BaseException:  # noqa: BLE001
                test.records.append("retry")

    tracer = sys.gettrace()
    files, records, _ = killed(work, 1)
    assert ({}, [], tracer) == (files, records, sys.gettrace())
    assert [*attempts]


def test_native_cleanup_has_no_effect():
    def work(test, host):
        with contextlib.closing(sqlite3.connect(host.disk / "database")) as database:
            try:
                (host.disk / "data").touch()
            finally:
                database.execute("create table t (x)")

    files, *_ = killed(work, 1)
    assert {"database": b""} == files


def test_a_crash_does_not_wait_forever():
    *_, result = killed(lambda test, host: None, 1)
    assert [1.5, 2] == [event.time for event in result.events if event.kind in {"down", "up"}]
