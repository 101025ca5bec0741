"""``@will(strong=True)``: an action that is enabled again and again is eventually taken."""

from itertools import product
from typing import Literal

import pytest

from seatrial import Process, Shared, System, may, replay, require, scenario, will
from seatrial.checker.check import check

pytestmark = pytest.mark.slow

Resources = Literal[1, 2, 3]
"""A non-empty subset of two resources, as bits."""


def verdict(model, mutant=None):
    """Return the verdict, and check that a counterexample replays."""
    report = check(model, {}, mutant=mutant)
    if report.trace is not None:
        assert report.trace.finding == replay(report.trace).finding
    return report.verdict


class Pool(Shared):
    free = 3


class Client(Process):
    pool: Pool
    wants = has = 0

    @may
    def request(self, some: Resources):
        require(not self.wants and not self.has)
        self.wants = some

    @will(strong=True)
    def acquire(self, some: Resources):
        require(some & self.wants & self.pool.free == some)
        self.wants, self.has, self.pool.free = self.wants - some, self.has + some, self.pool.free - some

    @may
    def release(self, some: Resources):
        require(some & self.has == some)
        self.has, self.pool.free = self.has - some, self.pool.free + some

    @will
    def release_all(self):
        require(self.has)
        self.release(self.has)


class WeakClient(Client):
    acquire = will(Client.acquire)


@scenario
def allocator():
    return System(pool=Pool(), clients=[Client() for _ in range(3)])


@allocator.always_eventually
def satisfied(client: Client):
    return not client.wants


def test_resource_allocator():
    """SimpleAllocator of the TLA+ examples has 400 states, and needs strong fairness."""
    assert 400 == check(allocator, {}).result.states
    assert "holds" == verdict(allocator)
    assert "violated" == verdict(allocator, WeakClient)


class Door(Shared):
    is_open = False


class Wind(Process):
    door: Door

    @will
    def blow(self):
        self.door.is_open = not self.door.is_open


@pytest.mark.parametrize(("strong", "shape"), [*product((False, True), ("plain", "thread", "no effect"))])
def test_an_action_that_is_enabled_intermittently(strong, shape):
    """A step without effect satisfies fairness, so it cannot force the step with one."""

    class Visitor(Process):
        door: Door
        is_inside = False

        if shape == "thread":

            @will(strong=strong)
            def enter(self):
                yield "outside"
                require(self.door.is_open)
                self.is_inside = True

        else:

            @will(strong=strong)
            def enter(self):
                require(self.door.is_open or shape == "no effect")
                self.is_inside |= self.door.is_open

    @scenario
    def house():
        return System(door=Door(), wind=Wind(), visitor=Visitor())

    @house.eventually
    def inside(visitor):
        return visitor.is_inside

    assert ("holds" if strong and shape != "no effect" else "violated") == verdict(house)
