"""Zones, taints, scale-down and lost leases, with the values that Kubernetes' controllers give."""

import pytest
from attrs import evolve

from seatrial import check
from seatrial.core.process import Message, ProcessId, Receive
from seatrial.model.kubernetes.api.data import data_of
from seatrial.model.kubernetes.api.objects import (
    DetailedNode,
    Leadership,
    Lease,
    Node,
    NodeName,
    Pod,
    Role,
    TaintEffect,
    Value,
)
from seatrial.model.kubernetes.api.requests import Delete, Request, SingleTaint, Taint
from seatrial.model.kubernetes.control_plane.component import Component, Memory, on_receive
from seatrial.model.kubernetes.control_plane.controllers import node_lifecycle, replica_set
from seatrial.model.kubernetes.control_plane.decision import Assumed, Expected, Remembered, View
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Spec, Worker
from seatrial.model.kubernetes.store.effects import DONE, StoreWrite, effect_of
from seatrial.model.kubernetes.store.listing import listing_for
from seatrial.properties.kubernetes import pods
from seatrial.scenarios.kubernetes.clusters import W1, W2, W3, Values, address, budgets, lease
from seatrial.scenarios.kubernetes.parameters import scenario

RULES = Kubernetes()
NO_SCHEDULE, NO_EXECUTE = TaintEffect.NO_SCHEDULE, TaintEffect.NO_EXECUTE
POD = Pod("p1", 1, W1, address(W1))
EVICTION = Delete(POD.key, POD.uid, evict=True)


def view_of(role: Role, *values: Value, remembered: Remembered = frozenset()) -> View:
    """Return what a component lists if etcd holds `values`."""
    return View(listing_for(role, None, data_of(values), rules=RULES).items, remembered)


def monitor(*values: Value, remembered: Remembered = frozenset()) -> tuple[Remembered, tuple[Request, ...]]:
    """Run the node lifecycle controller on POD and `values`, of which no lease has been renewed."""
    leases = frozenset(value for value in values if isinstance(value, Lease))
    return node_lifecycle(RULES, view_of(Role.NODE_LIFECYCLE, POD, *values, remembered=remembered | leases))


def zone(name: str, *, silent: int = 0, ready: int = 0, excluded: bool = False) -> list[Value]:
    """Return a zone's nodes, named after it, and the leases of the silent ones."""
    names = [NodeName(f"{name}{number}") for number in range(1, silent + ready + 1)]
    return [
        *(DetailedNode(node, zone=name, excluded=excluded) for node in names),
        *map(lease, names[:silent]),
    ]


# Zones


@pytest.mark.parametrize(
    ("silent", "ready", "evicts"),
    [
        (2, 1, True),  # 67%, but only two nodes
        (3, 3, True),
        (3, 2, False),
        (3, 1, False),
        (4, 3, False),
        (6, 5, True),  # 54.5%
        (11, 9, False),  # exactly 55%
        (49, 1, False),
        (50, 1, True),  # a large zone only slows down
        (1, 0, False),
        (51, 0, False),
    ],
)
def test_eviction_in_a_single_zone(silent: int, ready: int, *, evicts: bool) -> None:
    assert evicts == (EVICTION in monitor(*zone("w", silent=silent, ready=ready))[1])


@pytest.mark.parametrize(
    ("values", "evicts"),
    [
        ((*zone("w", silent=4), *zone("x", ready=1)), True),
        ((*zone("w", silent=4), *zone("x", silent=3, ready=1)), True),
        ((*zone("w", silent=3, ready=1), *zone("x", ready=9)), False),
        ((*zone("w", silent=1, ready=1), *zone("x", silent=9)), True),
        ((*zone("w", silent=2), *zone("x", silent=2)), False),
        ((*zone("w", silent=2), *zone("x", ready=3, excluded=True)), False),
        (zone("w", silent=3, excluded=True), True),
    ],
    ids=["lost", "beside unhealthy", "unhealthy", "beside lost", "all lost", "rest excluded", "all excluded"],
)
def test_each_zone_is_judged_separately(values: tuple[Value, ...], *, evicts: bool) -> None:
    assert evicts == (EVICTION in monitor(*values)[1])


def test_a_lease_without_a_node_is_not_a_silent_node() -> None:
    leader = Leadership("controller-manager", ProcessId("nodelifecycle-cp1"))
    assert EVICTION in monitor(Node(W1), Node(W2), lease(W1), lease(W3), leader)[1]


def test_a_node_that_is_already_tainted_is_not_ready() -> None:
    assert EVICTION not in monitor(Node(W1), lease(W1), Node(W2, tainted=True))[1]


def three_of_five(values: Values) -> Spec:
    nodes = [NodeName(f"w{number}") for number in range(1, 6)]
    return Spec(
        components=(Role.NODE_LIFECYCLE,),
        workers=tuple(map(Worker, nodes[:3])),
        cut_off=True,
        stored=(*map(Node, nodes), *map(lease, nodes[:3]), evolve(POD, uid=9)),
        budgets=budgets(values),
    )


@pytest.mark.quick
def test_three_silent_nodes_of_five_keep_their_pods() -> None:
    case = scenario(
        "three-of-five", "Three are silent.", three_of_five, {"revisions": 13}, (pods.nothing_is_evicted,)
    )
    assert check(case).verdict == "holds"


# Taints


@pytest.mark.parametrize(
    ("before", "request_", "after"),
    [
        (Node(W1), SingleTaint(W1, tainted=True, effect=NO_SCHEDULE), DetailedNode(W1, tainted=True)),
        (
            Node(W1, tainted=True),
            SingleTaint(W1, tainted=False, effect=NO_EXECUTE),
            DetailedNode(W1, tainted=True),
        ),
        (Node(W1, tainted=True), SingleTaint(W1, tainted=True, effect=NO_SCHEDULE), None),
        (DetailedNode(W1, tainted=True), Taint(W1, tainted=True), Node(W1, tainted=True)),
        (DetailedNode(W1, tainted=True), Taint(W1, tainted=False), Node(W1)),
        (
            DetailedNode(W1, zone="a"),
            Taint(W1, tainted=True),
            DetailedNode(W1, tainted=True, no_execute=True, zone="a"),
        ),
    ],
    ids=str,
)
def test_taint_effect(before: Node, request_: Taint, after: Node | None) -> None:
    expected = DONE if after is None else StoreWrite(after.key, after)
    assert expected == effect_of(RULES, request_, data_of([before]))


def test_full_disruption_removes_no_execute_once_and_adds_no_schedule() -> None:
    values = (Node(W1, tainted=True), Node(W2), lease(W1), lease(W2))
    no_schedule = SingleTaint(W2, tainted=True, effect=NO_SCHEDULE)
    remembered, requests = monitor(*values)
    assert (SingleTaint(W1, tainted=False, effect=NO_EXECUTE), no_schedule) == requests
    assert (no_schedule,) == monitor(*values, remembered=remembered)[1]


def test_no_execute_that_arrives_during_full_disruption_evicts() -> None:
    remembered, _ = monitor(Node(W1), lease(W1))
    assert (EVICTION,) == monitor(Node(W1, tainted=True), lease(W1), remembered=remembered)[1]


def test_no_execute_stays_when_its_zone_becomes_unhealthy() -> None:
    tainted = DetailedNode(W1, tainted=True, no_execute=True, zone="w")
    assert EVICTION in monitor(*zone("w", silent=3, ready=1), tainted)[1]


def test_eviction_resumes_when_a_node_is_ready_again() -> None:
    remembered, _ = monitor(Node(W1), lease(W1))
    after, requests = monitor(DetailedNode(W1, tainted=True), lease(W1), Node(W2), remembered=remembered)
    assert (frozenset({lease(W1)}), (Taint(W1, tainted=True), EVICTION)) == (after, requests)


def test_scheduler_sees_a_node_with_only_no_schedule_as_tainted() -> None:
    node = DetailedNode(W1, tainted=True)
    assert [node] == [item.value for item in view_of(Role.SCHEDULER, node).items]
    assert not RULES.fits(node, 0)


# Scale-down


def running(name: str, uid: int, node: NodeName) -> Pod:
    return Pod(name, uid, node, address(node, uid))


@pytest.mark.parametrize(
    "values",
    [
        (Pod("a", 1), Pod("b", 2, W1)),
        (Pod("a", 1, W1), running("b", 2, W1)),
        (Pod("a", 1, W2), running("b", 2, W1), Node(W1, tainted=True)),
        (running("a", 1, W1), running("b", 2, W2), Node(W1, tainted=True)),
        (running("a", 2, W1), running("b", 1, W1), running("c", 3, W2)),
        (running("a", 2, W1), running("b", 1, W2)),
    ],
    ids=["unscheduled", "pending", "pending before unready", "unready", "doubled up", "newest"],
)
def test_scale_down_order(values: tuple[Value, ...]) -> None:
    (request,) = replica_set(RULES, view_of(Role.REPLICA_SET, *values))[1]
    assert isinstance(request, Delete)
    assert request.key == ("pod", "a")


def test_scale_down_keeps_its_choice_until_it_sees_the_deletion() -> None:
    newer = running("b", 2, W1)
    remembered, requests = replica_set(RULES, view_of(Role.REPLICA_SET, Pod("a", 1), newer))
    started = running("a", 1, W1)
    assert requests == replica_set(RULES, view_of(Role.REPLICA_SET, started, newer, remembered=remembered))[1]
    deleted = view_of(Role.REPLICA_SET, evolve(started, deleting=True), newer, remembered=remembered)
    assert (frozenset(), ()) == replica_set(RULES, deleted)


def test_scale_down_waits_for_a_pod_that_was_just_created() -> None:
    assert replica_set(RULES, view_of(Role.REPLICA_SET, POD, remembered=frozenset({Expected("p2")})))[1] == ()


# Leader election


@pytest.mark.parametrize(
    ("role", "name"), [(Role.SCHEDULER, "scheduler"), (Role.REPLICA_SET, "controller-manager")]
)
def test_a_leader_that_lost_its_lease_restarts_with_empty_memory(role: Role, name: str) -> None:
    me, api = ProcessId("component-cp1"), ProcessId("apiserver-cp1")
    memory = Memory(lists=True, lease=Leadership(name, me), remembered=frozenset({Assumed("a", 1, W1)}))
    listing = listing_for(role, None, data_of([Leadership(name, ProcessId("component-cp2"))]))
    outcome = on_receive(
        RULES, Component(me, role, elects=True, memory=memory), Receive(Message(api, me, listing))
    )
    assert outcome is not None
    assert (Component(me, role, elects=True), ()) == (outcome.local, outcome.sends)
