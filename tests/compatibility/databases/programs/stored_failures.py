"""Failing tests whose examples each release has stored. The names of the file and the classes are in the keys."""

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz, FuzzAsyncio, operation


class TestMutant(Fuzz):
    scenario = "raft"
    mutant = "vote-twice"


class TestDrawnSize(Fuzz):
    scenario = "raft-election"
    mutant = "vote-twice"
    parameters = {"servers": st.integers(3, 4)}


class TestWide(Fuzz):
    scenario = "raft"
    settings = settings(max_examples=5)

    @invariant()
    def terms_stay_within_the_default_bound(self):
        assert all(server.term <= 3 for server in self.cluster.servers)


class TestSteered(Fuzz):
    scenario = "raft"
    settings = settings(stateful_step_count=2)  # the other examples are too short to fail

    @invariant()
    def terms_do_not_alternate(self):
        logs = [[entry.term for entry in server.log] for server in self.cluster.servers]
        if all(len(log) == 2 for log in logs):
            assert not any(a[0] < b[0] < a[1] < b[1] for a in logs for b in logs)


class TestCrash(FuzzAsyncio):
    hosts = 1
    faults = ["crash"]

    def before_run(self):
        self.boots = 0

    async def boot(self, host):
        self.boots += 1
        assert self.boots == 1, "booted twice"

    @operation
    async def idle(self, host):
        pass


class TestDrawnValue(FuzzAsyncio):
    hosts = 1

    @pytest.fixture(autouse=True, params=[50])
    def set_limit(self, request):
        self.limit = request.param

    async def boot(self, host):
        pass

    @operation(amount=st.integers(0, 100))
    async def pay(self, host, amount):
        assert amount < self.limit, "paid too much"
