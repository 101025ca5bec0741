"""As under ``asyncio.run``, tasks inherit the context variables that were set before them."""

import decimal
from contextvars import ContextVar, copy_context

import pytest
from hypothesis import settings

from seatrial import FuzzAsyncio, after_recovery, client_operation, operation

IMPORTED = ContextVar("set at import")
PREPARED = ContextVar("set in before_run")
BOOTED = ContextVar("set in boot", default=None)
CALLED = ContextVar("set in an operation", default=False)


@pytest.fixture(autouse=True)
def _working_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_values_reach_later_tasks_of_the_same_host_and_no_others():
    class Inherits(FuzzAsyncio):
        hosts = 2
        faults = ["crash"]
        never = ["message"]
        settings = settings(max_examples=4, database=None, derandomize=True)

        def before_run(self):
            PREPARED.set("prepared")

        async def boot(self, host):
            assert ("imported", "prepared", None) == (IMPORTED.get(), PREPARED.get(), BOOTED.get())
            assert 10 == decimal.getcontext().prec
            decimal.getcontext().prec = 5
            BOOTED.set(host.name)
            return object()

        @operation
        async def call(self, host):
            assert ("imported", host.name, False) == (IMPORTED.get(), BOOTED.get(), CALLED.get())
            assert 5 == decimal.getcontext().prec
            CALLED.set(True)

        @client_operation
        async def request(self, host):
            assert ("imported", "prepared", None) == (IMPORTED.get(), PREPARED.get(), BOOTED.get())

        @after_recovery
        async def check(self, host):
            assert host.name == BOOTED.get()
            await self.call(host.peers[0])

    def run():
        IMPORTED.set("imported")
        decimal.setcontext(decimal.Context(prec=10))
        Inherits().test_keeps_its_properties()
        return PREPARED.get(None), BOOTED.get(), decimal.getcontext().prec

    assert (None, None, 10) == copy_context().run(run)
