"""A check does not depend on the checks before it."""

from collections import deque
from dataclasses import dataclass
from unittest.mock import patch

import pytest

from seatrial import Process, Shared, System, check, may, require, scenario, will

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore:.*The scenario has no properties")]


def single_process_scenario(cls):
    return scenario(lambda: System(p=cls()))


@pytest.mark.parametrize("name", ["go", "put"])
def test_patch_applies_only_while_active(name):
    class Peer(Process):
        peers: list["Peer"]
        is_done = False

        @may
        def go(self):
            require(not self.is_done)
            self.is_done = True
            self.peers[0].put()

        def put(self):
            pass

    def fail(self):
        raise ValueError(self)

    model = scenario(lambda: System(peers=[Peer(), Peer()]))
    check(model)
    with patch.object(Peer, name, may(fail) if name == "go" else fail):
        check(model, violates="no-failure")
    check(model)


def test_a_sentinel_of_one_model_is_a_default_in_another():
    class Box:
        def __init__(self):
            self.count = 0

    start = Box()

    class Reader(Process):
        box = None

        @may
        def go(self):
            self.box = start

    class Writer(Process):
        box = start

        @may
        def go(self):
            self.box.count = 1

    assert [2, 2, 2] == [
        check(single_process_scenario(cls)).result.states for cls in (Writer, Reader, Writer)
    ]
    assert 0 == start.count


def test_a_shared_field_is_reassigned_in_one_model_only():
    class Table(Shared):
        rows = deque([1])  # noqa: RUF012  # a default

    class Replacer(Process):
        table: Table

        @may
        def go(self):
            self.table.rows = deque()

    class Keeper(Process):
        table: Table

        @will
        def go(self):
            rows = self.table.rows
            yield
            rows.clear()
            assert not self.table.rows

    check(scenario(lambda: System(table=Table(), p=Replacer())))
    assert 3 == check(scenario(lambda: System(table=Table(), p=Keeper()))).result.states


def test_a_subclass_inherits_the_special_methods_of_a_mutant():
    @dataclass
    class Node(Process):
        quorum: int = 2
        is_done: bool = False

        @may
        def go(self):
            self.is_done = True
            assert self.quorum == 2
            assert not self < self  # noqa: PLR0124  # the order is under test

    class Sub(Node):
        pass

    class Small(Node):
        is_done = False

        def __init__(self):
            super().__init__(quorum=1)

    class Reflexive(Node):
        is_done = False

        def __lt__(self, other):
            return True

    for mutant in (Small, Reflexive):
        check(single_process_scenario(Sub))
        check(single_process_scenario(Sub), mutant=mutant, violates="no-failure")
