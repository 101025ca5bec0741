"""Containers, kube-proxy, the runtime, requests between pods, and users without permission."""

from functools import cache

import pytest

from seatrial import CheckFailed, Cluster, NotPossible, WrongUsage, replay
from seatrial.core.console import Call
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.scenarios.kubernetes.whole.display.console import WholeClusterConsole

pytestmark = pytest.mark.slow


@cache
def _settled(**parameters):
    cluster = Cluster("kubernetes-stacked", **parameters)
    cluster.settle()
    return cluster


def settled(**parameters):
    return _settled(**parameters).copy()


def console_of(cluster):
    return WholeClusterConsole(cluster.view, cluster._run.locals)


@pytest.mark.parametrize("number", [1, 2])
def test_one_failed_container_takes_its_pod_out_until_the_kubelet_restarts_it(number):
    cluster = settled(containers=2)
    cluster.fail_container("p1", number)
    assert cluster.running == ("p2",)
    assert cluster.responders("p2", "web") == (None, "p2")
    cluster.crash("cp1", "cp2")
    cluster.settle()
    assert cluster.responders("p2", "web") == ("p1", "p2")
    assert f"kubelet-w1 restarts container {number} of p1 by itself" in map(str, cluster.steps)


def test_a_new_pod_starts_all_its_containers():
    cluster = settled(containers=3)
    pod = cluster.create_pod()
    cluster.settle()
    assert pod in cluster.running


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        (("p1", 2), WrongUsage, "use 1 to 1"),
        (("p1", True), WrongUsage, "invalid number"),
        (("p9",), WrongUsage, "has no pod"),
        (("p2",), NotPossible, "it is not running"),
    ],
)
def test_a_container_that_cannot_fail_is_refused(arguments, error, message):
    cluster = settled()
    cluster.fail_container("p2")
    with pytest.raises(error, match=message):
        cluster.fail_container(*arguments)


def test_a_stopped_kube_proxy_keeps_stale_routes():
    cluster = settled()
    cluster.stop("w1", "kube-proxy")
    cluster.crash("w2")
    cluster.settle()
    assert cluster["w1"].node.is_ready
    assert cluster.responders("p1", "web") == ("p1", None)
    assert cluster.responders("p3", "web") == ("p1", "p3")
    assert cluster.responders("p1", "p3") == ("p3",)
    cluster.start("w1", "kube-proxy")
    cluster.settle()
    assert cluster.responders("p1", "web") == ("p1", "p3")


def test_a_stale_route_can_lead_to_another_pod():
    cluster = settled(workers=2, capacity=1)
    cluster.stop("w1", "kube-proxy")
    cluster.scale("web", 1)
    cluster.settle()
    stranger = cluster.create_pod()
    cluster.settle()
    assert cluster.responders("p1", "web") == ("p1", stranger)


def test_a_node_without_its_runtime_turns_not_ready_while_its_containers_go_on():
    cluster = settled()
    cluster.stop("w1", "runtime")
    cluster.settle()
    host = cluster["w1"]
    assert (host.runs("kubelet"), host.runs("runtime"), host.node.is_ready) == (True, False, False)
    assert cluster["p1"].phase == "Terminating"
    assert cluster.responders("p2", "w1/1") == ("p1",)
    assert cluster.responders("p2", "web") == ("p2", "p3")
    cluster.start("w1", "runtime")
    cluster.settle()
    assert cluster["w1"].node.is_ready
    assert cluster.running == ("p2", "p3")


def test_no_container_restarts_without_the_runtime_and_a_reboot_starts_both_programs():
    cluster = settled()
    cluster.stop("w1", "runtime")
    cluster.stop("w1", "kube-proxy")
    cluster.fail_container("p1")
    cluster.settle()
    assert "p1" not in cluster.running
    cluster.crash("w1")
    cluster.restart("w1")
    assert cluster["w1"].runs("runtime")
    assert cluster["w1"].runs("kube-proxy")


def test_a_restore_starts_no_program_of_a_node():
    cluster = settled()
    cluster.backup()
    cluster.stop("w1", "runtime")
    cluster.stop("w2", "kube-proxy")
    cluster.restore()
    assert [host.runs("runtime") and host.runs("kube-proxy") for host in cluster.workers] == [0, 0, 1]


def test_a_request_between_pods_needs_their_link_and_no_control_plane():
    cluster = settled()
    cluster.crash("cp1", "cp2", "cp3")
    assert cluster.responders("p1", cluster["p2"]) == ("p2",)
    cluster.cut("w1", "w2")
    assert cluster.responders("p1", "p2") == (None,)
    assert cluster.responders("p1", "web") == ("p1", None)


def test_a_service_without_routes_answers_nobody():
    cluster = settled(replicas=0)
    pod = cluster.create_pod()
    cluster.settle()
    assert cluster.responders(pod, "web") == (None,)


@pytest.mark.parametrize(
    ("source", "target", "message"),
    [
        ("p9", "web", "p9 is no running pod"),
        ("p1", "wbe", "did you mean web"),
        ("p1", "w9/1", "unknown address"),
    ],
)
def test_a_misspelt_end_of_a_request_is_refused(source, target, message):
    with pytest.raises(WrongUsage, match=message):
        Cluster("kubernetes-stacked").responders(source, target)


def test_a_user_without_permission_is_refused_even_without_a_quorum():
    cluster = settled(health_check="tcp")
    users = ["anonymous", "viewer"]
    assert [cluster.write_as(user) for user in users * 3] == ["refused"] * 6
    cluster.crash("cp2", "cp3")
    assert [cluster.write_as(user) for user in users] == ["refused"] * 2
    assert cluster.objects == ()
    assert replay(cluster.trace).finding == "a scripted run"


class AnyoneMayCreate(WholeCluster):
    def authorize_request(self, client, request):
        return type(request).__name__ == "Create" or super().authorize_request(client, request)


@pytest.mark.parametrize("user", ["anonymous", "viewer"])
def test_a_cluster_that_lets_them_write_violates_a_property(user):
    with pytest.raises(CheckFailed, match="unauthorised-is-refused"):
        settled(mutant=AnyoneMayCreate).write_as(user)


def test_play_offers_each_part_and_each_of_its_buttons_works():
    start = settled(workers=1, containers=2, stops=1, intrusions=1)
    verbs = {"stop", "fail_container", "write_as"}
    calls = [call for control in console_of(start).controls() for call in control.calls if call.verb in verbs]
    assert {Call("stop", ("w1", "runtime")), Call("fail_container", ("p1",))} <= {*calls}
    for call in calls:
        cluster = start.copy()
        getattr(cluster, call.verb)(*call.arguments)
        assert console_of(cluster).picture() != console_of(start).picture()
    assert console_of(start).terminal()[-2:] == ["p1$ curl web  # p1, p2", "p1$ curl w1/2  # p2"]
