"""Parametrized tests whose `bad` cases release 1.0 has stored. Each `good` case passes, and runs first."""

import pytest
from hypothesis import strategies as st
from hypothesis.stateful import invariant

from seatrial import Fuzz, FuzzAsyncio, operation

IDS = ["good", "bad"]


@pytest.mark.parametrize("mutant", [None, "vote-twice"], ids=IDS)
class TestMark(Fuzz):
    scenario = "raft-election"


class TestInherited(TestMark):
    scenario = "raft"


class TestFixture(Fuzz):
    scenario = "raft-election"

    @pytest.fixture(autouse=True, params=[None, "vote-twice"], ids=IDS)
    def set_mutant(self, request):
        self.mutant = request.param


class TestOwnAttribute(Fuzz):
    scenario = "raft-election"

    @pytest.fixture(autouse=True, params=[100, 0], ids=IDS)
    def set_limit(self, request):
        self.limit = request.param

    @invariant()
    def terms_are_within_the_limit(self):
        assert all(server.term <= self.limit for server in self.cluster.servers)


class Payments(FuzzAsyncio):
    hosts = 1

    async def boot(self, host):
        pass

    @operation(amount=st.integers(0, 100))
    async def pay(self, host, amount):
        assert amount <= self.limit, "paid too much"


@pytest.mark.parametrize("limit", [100, 50], ids=IDS)
class TestAsyncioMark(Payments):
    pass


class TestAsyncioFixture(Payments):
    @pytest.fixture(autouse=True, params=[100, 50], ids=IDS)
    def set_limit(self, request):
        self.limit = request.param
