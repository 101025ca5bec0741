"""Fault budgets for some processes, and without a limit. tests/oracle compares them on random programs."""

from math import inf

import pytest
from hypothesis import settings

from seatrial import CheckFailed, Durable, Fuzz, Process, System, WrongUsage, check, replay, scenario, timeout
from seatrial.checker.case import make_case

pytestmark = pytest.mark.slow


class Server(Process):
    restarts: Durable[int] = 0

    def restart(self):
        self.restarts += 1


class Client(Server):
    pass


def model(most=inf, **faults):
    @scenario
    def cluster():
        return System(servers=[Server(), Server()], client=Client(), **faults)

    @cluster.always
    def few_restarts(server: Server):
        return server.restarts <= most

    return cluster


@pytest.mark.parametrize(
    ("crashes", "states"),
    [
        ({"servers": 2}, 6),  # (0, 0) to (2, 0), (1, 1) and (0, 2)
        ({"servers": 1, "client": 2}, 3 * 3),
        ({"Server": 1, "client": 0}, 3),
        ({"Server": 2, "server1": 1}, 10 - 1),
        ({"server2": 3}, 4),
        ({}, 1),
    ],
)
def test_a_crash_counts_against_every_budget_that_names_the_process(crashes, states):
    assert states == check(model(crashes=crashes), never=[] if crashes else ["any-action"]).result.states


def test_faults_without_a_limit_are_not_counted():
    assert 2**3 == check(model(stops=inf)).result.states
    assert 2**3 == check(model(cuts=inf)).result.states
    assert 2**2 == check(model(stops={"servers": inf})).result.states


class Sender(Process):
    receiver: "Receiver"

    @timeout
    def repeat(self):
        self.receiver.take()


class Receiver(Process):
    has_it = False

    def take(self):
        self.has_it = True


@pytest.mark.parametrize("ordered", [False, True])
def test_unlimited_losses_may_go_on_forever(ordered):
    @scenario
    def link(*, is_limited=True):
        faults = {"losses": 3 if is_limited else inf, "ordered": ordered, "limits": {"messages": 1}}
        return System(sender=Sender(), receiver=Receiver(), **faults)

    @link.eventually
    def arrives(receiver):
        return receiver.has_it

    check(link)
    assert check(link, is_limited=False, violates=arrives).trace.loop is not None


def test_processes_with_different_budgets_are_not_symmetric():
    assert 1 == len(make_case(model(crashes={"servers": 1}), {}).system.symmetries)
    assert () == make_case(model(crashes={"server2": 1}), {}).system.symmetries


@pytest.mark.parametrize("crashes", [inf, {"server2": 4}, {"servers": inf}])
def test_fuzzing_and_replay(crashes, tmp_path):
    members = {
        "scenario": model(3, crashes=crashes),
        "traces": tmp_path,
        "settings": settings(derandomize=True),
    }
    with pytest.raises(CheckFailed) as failed:
        type("TestCrashes", (Fuzz,), members)().test_keeps_its_properties()
    trace = failed.value.trace
    assert (4, trace.finding) == (len(trace.actions), replay(trace).finding)


@pytest.mark.parametrize(
    ("faults", "message"),
    [
        ({"crashes": {"sevrers": 1}}, "did you mean servers"),
        ({"crashes": {Server: 1}}, "write its name, 'Server'"),
        ({"crashes": {"servers": -1}}, "pass the number allowed"),
        ({"losses": {"servers": 1}}, "such as losses=1 or math.inf"),
        ({"losses": 1.5}, "pass the number allowed"),
    ],
)
def test_invalid_budget(faults, message):
    with pytest.raises(WrongUsage, match=message):
        check(model(**faults))
