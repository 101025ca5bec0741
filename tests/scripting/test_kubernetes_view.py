"""`KubernetesView` agrees with a direct reading of the local states, on random runs of every scenario."""

# ruff: noqa: S311  # seeded runs

from random import Random

import pytest

from seatrial import Cluster, check
from seatrial.checker.case import make_case
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.scenarios.kubernetes.scenarios import SCENARIOS

pytestmark = [pytest.mark.slow, pytest.mark.stages("states")]

CONTROL_PLANES = ("cp1", "cp2", "cp3")


def lacks_links(network, host, others):
    return all({host, other} in network.links for other in others if other != host)


def cut_hosts(network, etcd):
    yield from (host for host in CONTROL_PLANES if lacks_links(network, host, etcd.hosts))
    backends = [host for host in CONTROL_PLANES if not lacks_links(network, host, ["balancer"])]
    for host in ("w1", "w2", "w3"):
        if lacks_links(network, host, backends) or lacks_links(network, host, ["balancer"]):
            yield host


def read_states(states):
    """Return the facts of a state, from the fields of each process."""
    etcd, faults = states["etcd"], states["faults"]
    newest = max(etcd.members, key=lambda member: member.data.revision).data
    facts = {("dead", host) for host in faults.dead} | {("cut", name.split("-")[1]) for name in faults.cut}
    facts |= {("cut", host) for host in cut_hosts(faults, etcd)} if "n1" in states else set()
    for number, member in enumerate(etcd.members, 1):
        if server := states.get(f"n{number}"):
            is_up = server.volatile is not None
            is_cut = lacks_links(faults, member.id, etcd.hosts)
            leads, term = is_up and server.volatile.role.value == "leader", server.durable.current_term
        else:
            is_up, is_cut, term = member.is_up, member.is_cut, member.term
            leads = member.id == etcd.leader or member.id in etcd.unaware
        facts |= {
            ("member", member.id, is_up, is_cut, leads, term),
            ("process", "etcd", member.id, is_up, leads),
        }
        facts |= {("cut", member.id)} if is_cut else set()
    for item in (item for item in newest.items if item.value is not None):
        (kind, name), value = item.key, item.value
        if kind == "pod":
            facts.add((kind, name, value.node, value.address, value.deleting))
        elif kind == "node":
            facts.add((kind, name, value.capacity, value.tainted, value.no_execute))
        elif kind == "endpoints":
            facts |= {(kind, address) for address in value.addresses}
        elif kind == "thing":
            facts.add((kind, name))
    for name, local in states.items():
        facts |= read_process(type(local).__name__, *name.partition("-")[::2], local)
    return facts


def read_process(kind, name, host, local):
    if kind == "Apiserver":
        return {("process", name, host, local.is_up and not local.is_hung, False)}
    if kind == "Component":
        return {("process", name, host, bool(local.memory), bool(local.memory and local.memory.leads))}
    if kind.endswith("Proxy"):
        return {("process", name, host, local.is_up, False), *(("route", host, to) for to in local.backends)}
    if kind == "Kubelet":
        sandboxes = (
            ("sandbox", host, box.pod, box.address, box.is_running, box.is_ending) for box in local.sandboxes
        )
        return {("process", name, host, bool(local.memory), False), *sandboxes}
    return (
        {("pool", server.removeprefix("apiserver-")) for server in local.pool}
        if kind == "Balancer"
        else set()
    )


def read_view(view):
    return {
        *(("dead", host.name) for host in view.hosts if not host.is_up),
        *(("cut", host.name) for host in view.hosts if host.is_cut_off),
        *(("member", m.name, m.is_up, m.is_cut_off, m.is_leader, m.term) for m in view.etcd.members),
        *(
            ("process", c.name, host.name, c.is_up, c.is_leader)
            for host in view.hosts
            for c in host.components
        ),
        *(("pod", pod.name, pod.node, pod.address, pod.phase == "Terminating") for pod in view.pods),
        *(
            ("node", n.name, n.capacity, "NoSchedule" in n.taints, "NoExecute" in n.taints)
            for n in view.nodes
        ),
        *(("endpoints", address) for address in view.endpoints),
        *(("thing", name) for name in view.objects),
        *(("route", host.name, address) for host in view.hosts for address in host.routes),
        *(
            ("sandbox", s.host, s.pod, s.address, s.state == "running", s.state == "stopping")
            for s in view.sandboxes
        ),
        *(("pool", host) for host in view.balancer or ()),
    }


@pytest.mark.parametrize("name", [item.name for item in SCENARIOS if item.name != "kubernetes-on-raft"])
def test_the_view_agrees_with_the_local_states(name):
    system, choose = make_case(name, {}).system, Random(0).choice
    runs, steps = (1, 300) if "n1" in system.processes else (2, 40)
    for _ in range(runs):
        state = system.initial()
        for _ in range(steps):
            view = KubernetesView.of(system.processes, [*map(KubernetesView.project, state.locals)])
            assert read_states(dict(zip(system.processes, state.locals, strict=True))) == read_view(view)
            successors = {}
            for action, successor, exceeded in system.actions(state):
                successors.setdefault(action.kind, []).extend([] if exceeded else [successor])
            state = choose(choose([states for states in successors.values() if states] or [[state]]))


def test_a_lease_renewal_changes_no_projection():
    system = make_case("kubernetes-dead-worker", {}).system
    before = system.initial()
    after = next(state for action, state, _ in system.actions(before) if action.kind == "renew")
    assert before != after
    assert [*map(KubernetesView.project, before.locals)] == [*map(KubernetesView.project, after.locals)]


def test_repr_and_lookup():
    cluster = Cluster("kubernetes-dead-worker")
    cluster.crash("w1")
    cluster.settle()
    leaders = "scheduler (leader), replicaset (leader), nodelifecycle (leader), etcd (leader)"
    assert repr(cluster).splitlines() == [
        "<Kubernetes",
        f"  <cp1: up; apiserver, {leaders}>",
        "  <w1: down>",
        "  <w2: up; kubelet; runs p2>",
        "  <etcd: 1 of 1 member is up, quorum 1, leader cp1>",
        "  nodes: <node w1: NotReady, NoSchedule, NoExecute>, <node w2: Ready>",
        "  pods: <pod p1: Terminating on w1>, <pod p2: Running on w2>",
        ">",
    ]
    assert (False, "w2", True) == (cluster["w1"].is_up, cluster["p2"].node, "p1" in cluster)
    with pytest.raises(AttributeError):
        cluster["w1"].is_up = True


def test_a_search_checks_a_property_of_the_view():
    def the_api_is_available(cluster):
        return cluster.outage or True

    assert "holds" == str(check("kubernetes-retry", properties=[the_api_is_available], returns=0).verdict)
    report = check(
        "kubernetes-retry", properties=[the_api_is_available], violates=the_api_is_available, deaths=2
    )
    assert "etcd has no quorum: 1 of 3 members is up" == report.result.violation.message
