"""Uses of the arguments and results that this release added."""

import pytest
from hypothesis import settings
from hypothesis.stateful import invariant
from runbook import kubeadm_join, runbook

from seatrial import Cluster, Fuzz, FuzzAsyncio, NotPossible, Process, System, check, may, operation, scenario

FEW = settings(max_examples=2, derandomize=True, database=None)


def test_a_learner_has_no_vote_until_it_is_promoted():
    cluster = Cluster("kubernetes-stacked", control_planes=1, workers=1)
    cluster.add_learner("cp2")
    cluster.settle()
    assert [member.name for member in cluster.etcd.voters] == ["cp1"]
    assert [member.name for member in cluster.etcd.learners if member.is_learner] == ["cp2"]
    with pytest.raises(NotPossible):
        cluster.add_learner("cp3")
    cluster.promote("cp2")
    cluster.settle()
    assert len(cluster.etcd.voters) == 2


def test_the_runbook_counts_members():
    rows = runbook(kubeadm_join("cp2")[:1], control_planes=1, workers=1)
    assert [members for _, members, _ in rows] == ["1 of 1 members up + learner"]


def test_a_report_says_whether_it_can_deepen():
    assert check("raft", servers=1).can_deepen in (True, False)


class Adder(Process):
    def __init__(self):
        self.total = 0

    @may
    def add(self):
        self.total = sum({1, 2, 3})


@scenario
def adding():
    return System(adder=Adder(), compare_all_orders=True)


def test_all_orders_are_compared_on_request():
    assert check(adding).result.states == 2


@pytest.mark.parametrize("servers", [1, 2])
class TestSizes(Fuzz):
    scenario = "raft"
    parameters = {"crashes": 2}
    settings = FEW

    @invariant()
    def has_its_size(self):
        assert len(self.cluster.servers) == self.servers


@pytest.mark.parametrize("scenario, parameters", [("raft", {"servers": 2})])
class TestSettings(Fuzz):
    settings = FEW

    @invariant()
    def has_its_size(self):
        assert len(self.cluster.servers) == 2


@pytest.mark.parametrize("limit", [7])
class TestAttributes(FuzzAsyncio):
    hosts = 1
    settings = FEW

    async def boot(self, host):
        assert self.limit == 7

    @operation
    async def idle(self, host):
        pass
