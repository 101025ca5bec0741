"""The bookkeeping of ordered links is invisible to step properties."""

import pytest

from seatrial import Process, System, may, scenario
from seatrial.checker.check import check
from seatrial.checker.search.engines import NAMES, Engine


class Node(Process):
    peer: "Node"

    @may
    def go(self):
        self.peer.ping()

    def ping(self):
        pass


@pytest.mark.parametrize("engine", NAMES)
@pytest.mark.parametrize("ordered", [False, True])
def test_a_step_property_that_never_runs_is_vacuous(ordered, engine):
    model = scenario(lambda: System(nodes=[Node(), Node()], ordered=ordered, limits={"messages": 1}))

    @model.each_step
    def impossible(before: Node, after: Node):
        return False

    assert check(model, engine=Engine(engine)).verdict == "vacuous"
