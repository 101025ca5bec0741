"""Unit tests for the Kubernetes model: API requests, etcd, hosts, controllers, the kubelet and the proxy."""

from collections.abc import Iterable

import pytest
from attrs import evolve

from seatrial.core.process import Message, Outcome, ProcessId, Receive
from seatrial.model.kubernetes.api.data import Data, Item, data_of
from seatrial.model.kubernetes.api.objects import (
    Address,
    Endpoints,
    Identity,
    Lease,
    Node,
    NodeName,
    Pod,
    Role,
    Thing,
)
from seatrial.model.kubernetes.api.requests import (
    Answer,
    Ask,
    Bind,
    Create,
    Delete,
    Ended,
    Heartbeat,
    Listing,
    Report,
    Request,
    Result,
    Taint,
    Update,
)
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.control_plane.balancer import Balancer, on_forward
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.control_plane.component import on_receive as on_component_receive
from seatrial.model.kubernetes.control_plane.controllers import node_lifecycle, replica_set
from seatrial.model.kubernetes.control_plane.decision import View
from seatrial.model.kubernetes.control_plane.observer import unjustified
from seatrial.model.kubernetes.events import (
    Crash,
    CrashMember,
    CutMember,
    Elect,
    EndSandbox,
    Forward,
    HealMember,
    Replicate,
    Restart,
    RestartContainer,
    Show,
    StartContainer,
    StartStaticPod,
    Transact,
)
from seatrial.model.kubernetes.node import kubelet as kubelets
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.node.proxy import on_receive as on_proxy_receive
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.runtime import Sandbox, State
from seatrial.model.kubernetes.spec import BALANCER, Budgets, Spec, Worker
from seatrial.model.kubernetes.store.effects import DONE, REFUSED, Effect, StoreWrite, effect_of
from seatrial.model.kubernetes.store.etcd import (
    on_crash_member,
    on_cut_member,
    on_elect,
    on_heal_member,
    on_replicate,
    on_show,
    on_transact,
)
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.model.kubernetes.topology import stacked

W1, W2 = NodeName("w1"), NodeName("w2")
ADDRESS, OTHER_ADDRESS = Address("w1/1"), Address("w1/2")
API, USER = ProcessId("apiserver-cp1"), ProcessId("user")
RULES = Kubernetes()

UNBOUND, BOUND = Pod("a", 1), Pod("a", 1, W1)
TERMINATING = evolve(BOUND, deleting=True)
LEASE = Lease(W1, ProcessId("kubelet-w1"), 3)


# API requests


@pytest.mark.parametrize(
    ("stored", "request_", "effect"),
    [
        (None, Create(UNBOUND), StoreWrite(("pod", "a"), UNBOUND)),
        (UNBOUND, Create(UNBOUND), REFUSED),
        (UNBOUND, Bind("a", 1, W2), StoreWrite(("pod", "a"), Pod("a", 1, W2))),
        (BOUND, Bind("a", 1, W2), REFUSED),
        (UNBOUND, Bind("a", 9, W2), REFUSED),
        (evolve(UNBOUND, deleting=True), Bind("a", 1, W2), REFUSED),
        (UNBOUND, Delete(("pod", "a")), StoreWrite(("pod", "a"), None)),
        (BOUND, Delete(("pod", "a")), StoreWrite(("pod", "a"), TERMINATING)),
        (BOUND, Delete(("pod", "a"), force=True), StoreWrite(("pod", "a"), None)),
        (BOUND, Delete(("pod", "a"), uid=9), REFUSED),
        (TERMINATING, Delete(("pod", "a")), DONE),
        (None, Delete(("pod", "a")), REFUSED),
        (Thing("t"), Delete(("thing", "t")), StoreWrite(("thing", "t"), None)),
        (BOUND, Report("a", 1, W1, ADDRESS), StoreWrite(("pod", "a"), evolve(BOUND, address=ADDRESS))),
        (evolve(BOUND, address=ADDRESS), Report("a", 1, W1, ADDRESS), DONE),
        (BOUND, Report("a", 1, W2, ADDRESS), REFUSED),
        (BOUND, Report("a", 9, W1, ADDRESS), REFUSED),
        (TERMINATING, Ended("a", 1, W1), StoreWrite(("pod", "a"), None)),
        (BOUND, Ended("a", 1, W1), REFUSED),
        (TERMINATING, Ended("a", 9, W1), REFUSED),
        (LEASE, Heartbeat(W1), StoreWrite(("lease", W1), evolve(LEASE, renewals=4))),
        (None, Heartbeat(W1), REFUSED),
        (Node(W1), Taint(W1, tainted=True), StoreWrite(("node", W1), Node(W1, tainted=True))),
        (Node(W1), Taint(W1, tainted=False), DONE),
        (LEASE, Update(LEASE, 1), StoreWrite(("lease", W1), LEASE)),
        (LEASE, Update(LEASE, 0), REFUSED),
        (None, Update(LEASE, 0), StoreWrite(("lease", W1), LEASE)),
    ],
    ids=str,
)
def test_request_effect(stored: Pod | None, request_: Request, effect: Effect) -> None:
    assert effect == effect_of(RULES, request_, data_of([] if stored is None else [stored]))


@pytest.mark.parametrize(
    ("role", "allowed"),
    [
        (Role.USER, {"create pod", "delete pod", "create thing", "delete thing", "delete node"}),
        (Role.KUBELET, {"report", "ended", "heartbeat"}),
        (Role.PROXY, set()),
        (Role.SCHEDULER, {"bind", "take scheduler"}),
        (Role.REPLICA_SET, {"create pod", "delete pod", "take controller-manager"}),
        (Role.STATEFUL_SET, {"create pod", "delete pod", "take controller-manager"}),
        (Role.NODE_LIFECYCLE, {"taint", "delete pod", "take controller-manager"}),
        (Role.ENDPOINTS, {"update endpoints", "take controller-manager"}),
        (Role.ANONYMOUS, set()),
    ],
)
def test_role_permissions(role: Role, allowed: set[str]) -> None:
    client = ProcessId("x")
    requests: dict[str, Request] = {
        "create pod": Create(UNBOUND),
        "delete pod": Delete(("pod", "a")),
        "create thing": Create(Thing("t")),
        "delete thing": Delete(("thing", "t")),
        "delete node": Delete(("node", W1)),
        "bind": Bind("a", 1, W1),
        "taint": Taint(W1, tainted=True),
        "update node": Update(Node(W1), 1),
        "update endpoints": Update(Endpoints("web"), 1),
        "take scheduler": Update(Lease("scheduler", client), 1),
        "take controller-manager": Update(Lease("controller-manager", client), 1),
        "take node lease": Update(LEASE, 1),
        "report": Report("a", 1, W1, ADDRESS),
        "ended": Ended("a", 1, W1),
        "heartbeat": Heartbeat(W1),
    }
    identity = Identity(client, role, W1)
    assert allowed == {
        name for name, request in requests.items() if RULES.authorize_request(identity, request)
    }


def test_unknown_client_is_anonymous_and_unauthorized() -> None:
    """This holds even if its name resembles that of a known client."""
    known = Identity(USER, Role.USER)
    rules = Kubernetes((known,))
    assert rules.authenticate_client(USER) == known
    stranger = rules.authenticate_client(ProcessId("user-2"))
    assert stranger == Identity(ProcessId("user-2"), Role.ANONYMOUS)
    assert not rules.authorize_request(stranger, Create(UNBOUND))


def test_kubelet_cannot_report_for_another_node() -> None:
    identity = Identity(ProcessId("kubelet-w2"), Role.KUBELET, W2)
    assert not RULES.authorize_request(identity, Report("a", 1, W1, ADDRESS))


def test_deleted_key_leaves_a_tombstone() -> None:
    data = data_of([Thing("t")]).put(("thing", "t"), None)
    assert Data(2, frozenset({Item(("thing", "t"), None, 2)})) == data
    assert data.find(("thing", "t")) is None


# The store, modelled on behaviour measured in etcd


def store(members: int, *dead: str) -> Store:
    names = [f"db{number}" for number in range(1, members + 1)]
    return Store(ProcessId("etcd"), tuple(Member(name, name not in dead) for name in names), "db1")


def write(etcd: Store, name: str = "t") -> Outcome:
    """Submit a numbered create request to etcd through the apiserver."""
    message = Message(USER, API, Ask(Create(Thing(name)), USER, 1))
    outcome = on_transact(RULES, etcd, Transact(message))
    assert outcome is not None
    return outcome


ACKNOWLEDGED = (Message(API, USER, Answer(1, Result.ACKNOWLEDGED)),)


def test_single_member_commits_immediately() -> None:
    assert ACKNOWLEDGED == write(store(1)).sends


@pytest.mark.parametrize(("members", "needed"), [(2, 1), (3, 1), (4, 2), (5, 2)])
def test_write_is_acknowledged_once_a_majority_has_it(members: int, needed: int) -> None:
    etcd = write(store(members)).local
    for number in range(2, 2 + needed):
        assert isinstance(etcd, Store)
        outcome = on_replicate(RULES, etcd, Replicate(f"db{number}"))
        assert outcome is not None
        assert (ACKNOWLEDGED if number == 1 + needed else ()) == outcome.sends
        etcd = outcome.local


def test_unacknowledged_write_may_be_applied_later() -> None:
    """With two members, a write blocks while the follower is down and is applied when it returns."""
    etcd = write(store(2, "db2")).local
    assert on_replicate(RULES, etcd, Replicate("db2")) is None
    recovered = etcd.with_member(Member("db2"))
    outcome = on_replicate(RULES, recovered, Replicate("db2"))
    assert outcome is not None
    assert outcome.local.leading.data.find(("thing", "t")) is not None


def test_new_leader_commits_an_inherited_write_without_acknowledging_it() -> None:
    etcd = write(store(3)).local
    tail = etcd.leading.tail
    etcd = etcd.with_member(Member("db2", tail=tail))
    crashed = on_crash_member(RULES, etcd, CrashMember("db1"))
    assert crashed is not None
    elected = on_elect(RULES, crashed.local, Elect("db2"))
    assert elected is not None
    committed = on_replicate(RULES, elected.local, Replicate("db3"))
    assert committed is not None
    assert committed.local.leading.data.find(("thing", "t")) is not None
    assert committed.sends == ()


def test_lagging_member_is_not_elected() -> None:
    """A candidate must be at least as up to date as a majority."""
    ahead = Member("db2", data=data_of([Thing("t")]))
    etcd = evolve(store(3, "db1").with_member(ahead), leader=None)
    assert on_elect(RULES, etcd, Elect("db3")) is None
    assert on_elect(RULES, etcd, Elect("db2")) is not None


def test_serializable_reads_do_not_need_a_majority() -> None:
    """Any live member serves a serializable read, whereas a quorum read blocks."""
    etcd = store(3, "db2", "db3")
    show = Show(USER, Role.USER, None, API, "db1")
    assert on_show(RULES, etcd, show) is None
    assert on_show(RULES, etcd, evolve(show, is_quorum=False)) is not None


def cut(etcd: Store, member: str) -> Store:
    """Partition a member from the others."""
    outcome = on_cut_member(RULES, etcd, CutMember(member))
    assert outcome is not None
    assert isinstance(outcome.local, Store)
    return outcome.local


def test_partitioned_leader_cannot_replicate_or_serve_quorum_reads() -> None:
    etcd = write(cut(store(3), "db1")).local
    assert on_replicate(RULES, etcd, Replicate("db2")) is None
    assert on_show(RULES, etcd, Show(USER, Role.USER, None, API, "db1")) is None


def test_majority_replaces_a_partitioned_leader() -> None:
    """The old leader learns of this only after healing, when its uncommitted write is overwritten."""
    etcd = write(cut(store(3), "db1")).local
    elected = on_elect(RULES, etcd, Elect("db2"))
    assert elected is not None
    assert elected.local.unaware == {"db1"}
    assert on_elect(RULES, elected.local, Elect("db3")) is None
    healed = on_heal_member(RULES, elected.local, HealMember("db1"))
    assert healed is not None
    assert healed.local.unaware == frozenset()
    replicated = on_replicate(RULES, healed.local, Replicate("db1"))
    assert replicated is not None
    assert replicated.local.member("db1").tail is None


def test_partitioned_member_cannot_be_elected_or_forward_writes() -> None:
    etcd = cut(store(3), "db3")
    assert on_elect(RULES, evolve(etcd, leader=None), Elect("db3")) is None
    message = Message(USER, API, Ask(Create(Thing("t")), USER, 1))
    assert on_transact(RULES, etcd, Transact(message, "db3")) is None
    assert on_transact(RULES, etcd, Transact(message, "db2")) is not None


# Hosts


def test_host_failure_crashes_all_its_processes_and_its_etcd_member() -> None:
    host = NodeName("cp1")
    spec = Spec(
        topology=stacked(3),
        components=(Role.SCHEDULER, Role.REPLICA_SET),
        workers=(Worker(host, has_proxy=True),),
        mortal=(host,),
        budgets=Budgets(deaths=1),
    )
    system = cluster(spec)
    (die,) = (action for action in system.candidates(system.initial()) if action.kind == "die")
    affected = {str(process) for process, _ in die.parts}
    crashed = {"apiserver-cp1", "scheduler-cp1", "replicaset-cp1", "kubelet-cp1", "proxy-cp1", "etcd"}
    assert crashed | {"faults"} == affected
    result = system.step(system.initial(), die)
    assert result is not None
    state = dict(zip(map(str, system.processes), result[0].locals, strict=True))
    assert not state["etcd"].member("cp1").is_up
    assert not state["apiserver-cp1"].is_up
    assert not state["proxy-cp1"].is_up
    assert {None} == {state[name].memory for name in ("scheduler-cp1", "replicaset-cp1", "kubelet-cp1")}
    assert state["scheduler-cp2"].memory is not None


# The observer


def view_of(*values: Lease | Node | Pod | Endpoints, before: Lease | None = None) -> View:
    """Return a component's view of `values`. `before` is the lease that it observed previously."""
    known = frozenset() if before is None else frozenset({before})
    return View(frozenset(Item(value.key, value, 0) for value in values), known)


SERVED = Endpoints("web", frozenset({ADDRESS}))

FOREIGN_LEASE = Lease("scheduler", ProcessId("scheduler-cp2"), 3)


@pytest.mark.parametrize(
    ("view", "lease", "request_", "expected"),
    [
        (view_of(FOREIGN_LEASE), None, Update(Lease("scheduler", API), 1), ["take scheduler"]),
        (
            view_of(FOREIGN_LEASE),
            evolve(FOREIGN_LEASE, renewals=2),
            Update(Lease("scheduler", API), 1),
            ["take scheduler"],
        ),
        (view_of(FOREIGN_LEASE), FOREIGN_LEASE, Update(Lease("scheduler", API), 1), []),
        (view_of(), None, Update(Lease("scheduler", API), 0), []),
        (view_of(LEASE), None, Taint(W1, tainted=True), ["taint w1"]),
        (view_of(LEASE, before=evolve(LEASE, renewals=2)), None, Taint(W1, tainted=True), ["taint w1"]),
        (view_of(LEASE, before=LEASE), None, Taint(W1, tainted=True), []),
        (view_of(LEASE, BOUND), None, Delete(("pod", "a"), 1, evict=True), ["evict a"]),
        (view_of(LEASE, BOUND, before=LEASE), None, Delete(("pod", "a"), 1, evict=True), []),
        (view_of(evolve(BOUND, address=ADDRESS)), None, Update(SERVED, 1), []),
        (
            view_of(evolve(TERMINATING, address=ADDRESS)),
            None,
            Update(Endpoints("web", frozenset({ADDRESS})), 1),
            ["serve w1/1"],
        ),
    ],
)
def test_observer_records_unjustified_requests(
    view: View, lease: Lease | None, request_: Request, expected: list[str]
) -> None:
    assert expected == list(unjustified(API, view, lease, (request_,)))


def test_observer_fields_do_not_affect_behaviour() -> None:
    items = frozenset(Item(value.key, value, 0) for value in (Node(W1), UNBOUND))
    listing = Receive(Message(API, ProcessId("s"), Listing(items)))
    plain = Component(ProcessId("s"), Role.SCHEDULER)
    annotated = evolve(plain, unjustified=frozenset({"take scheduler", "taint w1"}))
    scheduled = [on_component_receive(RULES, local, listing) for local in (plain, annotated)]
    assert scheduled[0] is not None
    assert scheduled[1] is not None
    assert scheduled[0].sends == scheduled[1].sends != ()
    assert scheduled[0].local == evolve(scheduled[1].local, unjustified=frozenset())
    forward = Forward(Message(USER, BALANCER, Ask(Create(UNBOUND), USER, 1)))
    balancer = Balancer(BALANCER, (API,), (API,))
    annotated_balancer = evolve(balancer, astray=frozenset({API}), fooled_by=frozenset({API}))
    forwarded = [on_forward(RULES, local, forward) for local in (balancer, annotated_balancer)]
    assert forwarded[0] is not None
    assert forwarded[1] is not None
    assert forwarded[0].sends == forwarded[1].sends != ()


# The ReplicaSet


class AlwaysScalesDown(Kubernetes):
    """Rules under which a ReplicaSet always has one surplus pod."""

    def replicas_missing(self, pods: Iterable[Pod], expected: int) -> int:
        return -1


@pytest.mark.parametrize(
    ("pods", "expected"),
    [
        ((), ()),
        ((TERMINATING,), ()),
        ((UNBOUND,), (Delete(("pod", "a"), 1),)),
        ((Pod("a", 3), Pod("b", 2)), (Delete(("pod", "a"), 3),)),
        ((Pod("a", 2), Pod("b", 3), Pod("c", 4, deleting=True)), (Delete(("pod", "b"), 3),)),
    ],
    ids=["no pods", "only terminating", "single pod", "newest listed first", "newest terminating"],
)
def test_scale_down_deletes_the_newest_non_terminating_pod(
    pods: tuple[Pod, ...], expected: tuple[Request, ...]
) -> None:
    assert expected == replica_set(AlwaysScalesDown(), view_of(*pods))[1]


def test_replica_set_at_the_desired_size_does_nothing() -> None:
    assert (frozenset(), ()) == replica_set(Kubernetes(replicas=2), view_of(Pod("a", 2), Pod("b", 3)))


# The node lifecycle

TAINTED = Node(W1, tainted=True)


@pytest.mark.parametrize(
    ("view", "expected"),
    [
        (view_of(TAINTED, LEASE, before=evolve(LEASE, renewals=2)), (Taint(W1, tainted=False),)),
        (view_of(Node(W1), LEASE, before=evolve(LEASE, renewals=2)), ()),
        (view_of(TAINTED, Node(W2), LEASE), ()),
        (view_of(TAINTED, Node(W2)), ()),
        (view_of(TAINTED, Node(W2), LEASE, before=LEASE), ()),
    ],
    ids=["renewed", "renewed without taint", "first observation", "no lease", "not renewed"],
)
def test_taint_is_removed_only_after_a_lease_renewal(view: View, expected: tuple[Request, ...]) -> None:
    """Seeing a lease for the first time is not evidence that the node is alive."""
    assert expected == node_lifecycle(RULES, view)[1]


# The kubelet


def receive_listing(kubelet: Kubelet, *pods: Pod) -> Outcome:
    """Deliver a list of pods to the kubelet."""
    items = frozenset(Item(pod.key, pod, 0) for pod in pods)
    outcome = kubelets.on_receive(RULES, kubelet, Receive(Message(API, kubelet.id, Listing(items))))
    assert outcome is not None
    return outcome


KUBELET = Kubelet(ProcessId("kubelet-w1"), W1, capacity=2)
RUNNING = Sandbox("a", 1, ADDRESS, (State.RUNNING,))


def test_bound_pod_gets_a_sandbox_at_the_first_free_address() -> None:
    assert receive_listing(KUBELET, BOUND).local.sandboxes == {Sandbox("a", 1, ADDRESS, (State.STARTING,))}


def test_containers_share_a_sandbox() -> None:
    """The sandbox is running once all its containers are."""
    two = evolve(KUBELET, containers=2)
    (sandbox,) = receive_listing(two, BOUND).local.sandboxes
    assert sandbox.containers == (State.STARTING, State.STARTING)
    assert not sandbox.with_container(0, State.RUNNING).is_running
    assert sandbox.with_container(0, State.RUNNING).with_container(1, State.RUNNING).is_running


def test_full_node_starts_no_pod() -> None:
    full = evolve(KUBELET, capacity=1, sandboxes=frozenset({Sandbox("b", 2, ADDRESS, (State.RUNNING,))}))
    assert receive_listing(full, BOUND, Pod("b", 2, W1)).local.sandboxes == full.sandboxes


def test_deleted_pod_terminates_before_it_is_reported() -> None:
    """Termination is reported on a later list, once the sandbox is gone."""
    running = evolve(KUBELET, sandboxes=frozenset({RUNNING}))
    outcome = receive_listing(running, TERMINATING)
    assert outcome.local.sandboxes == {evolve(RUNNING, is_ending=True)}
    assert outcome.sends == ()
    again = receive_listing(evolve(KUBELET, sandboxes=frozenset()), TERMINATING)
    assert [message.payload.request for message in again.sends] == [Ended("a", 1, W1)]


def test_running_pod_is_reported_until_its_address_is_stored() -> None:
    running = evolve(KUBELET, sandboxes=frozenset({RUNNING}))
    assert [m.payload.request for m in receive_listing(running, BOUND).sends] == [Report("a", 1, W1, ADDRESS)]
    assert receive_listing(running, evolve(BOUND, address=ADDRESS)).sends == ()


def test_kubelet_ignores_a_list_requested_before_its_restart() -> None:
    assert receive_listing(evolve(KUBELET, session=1), BOUND).local.sandboxes == frozenset()


@pytest.mark.parametrize(
    ("session", "backends"), [(0, {ADDRESS}), (1, {OTHER_ADDRESS})], ids=["current", "stale"]
)
def test_proxy_ignores_a_list_requested_before_its_restart(session: int, backends: set[Address]) -> None:
    proxy = Proxy(ProcessId("proxy-w1"), frozenset({OTHER_ADDRESS}), lists=True, session=session)
    listing = Listing(data_of([Endpoints("web", frozenset({ADDRESS}))]).items, session=0)
    outcome = on_proxy_receive(RULES, proxy, Receive(Message(API, proxy.id, listing)))
    assert outcome is not None
    assert isinstance(outcome.local, Proxy)
    assert backends == outcome.local.backends
    assert (outcome.local.lists, outcome.local.updates) == ((False, 1) if session == 0 else (True, 0))


STATIC = Sandbox("static", 0, ADDRESS, (State.RUNNING,))
WITH_STATIC = evolve(
    KUBELET,
    static=("static",),
    sandboxes=frozenset({STATIC, Sandbox("a", 1, OTHER_ADDRESS, (State.RUNNING,))}),
)


def kubelet_after(outcome: Outcome | None) -> Kubelet:
    """Assert that the event was enabled, and return the kubelet's new state."""
    assert outcome is not None
    assert isinstance(outcome.local, Kubelet)
    return outcome.local


def test_sandboxes_survive_a_kubelet_crash() -> None:
    """Sandboxes, including those of static pods, belong to the container runtime."""
    crashed = kubelet_after(kubelets.on_crash(RULES, WITH_STATIC, Crash()))
    assert (crashed.memory, crashed.sandboxes) == (None, WITH_STATIC.sandboxes)
    assert kubelets.on_crash(RULES, crashed, Crash()) is None


@pytest.mark.parametrize("was_up", [True, False], ids=["up", "crashed before"])
def test_host_failure_destroys_all_sandboxes(*, was_up: bool) -> None:
    """This includes static pods, and does not depend on whether the kubelet was running."""
    kubelet = WITH_STATIC if was_up else evolve(WITH_STATIC, memory=None)
    dead = kubelet_after(kubelets.on_crash(RULES, kubelet, Crash(with_host=True)))
    assert (dead.memory, dead.sandboxes) == (None, frozenset())
    for event in (
        StartContainer("a", 0),
        RestartContainer("a", 0),
        StartStaticPod("static"),
        EndSandbox("a"),
    ):
        assert kubelets.HANDLERS[type(event)](RULES, dead, event) is None
    assert receive_listing(dead, BOUND) == Outcome(dead)


def test_rebooted_host_starts_only_static_pods() -> None:
    """Static pods are started from disk. Other pods need a new list from the apiserver."""
    dead = kubelet_after(kubelets.on_crash(RULES, WITH_STATIC, Crash(with_host=True)))
    rebooted = kubelet_after(kubelets.on_restart(RULES, dead, Restart()))
    assert (rebooted.session, rebooted.sandboxes) == (WITH_STATIC.session + 1, frozenset())
    assert receive_listing(rebooted, BOUND) == Outcome(rebooted), "the list was requested before the restart"
    started = kubelet_after(kubelets.on_start_static_pod(RULES, rebooted, StartStaticPod("static")))
    assert started.sandboxes == {Sandbox("static", 0, ADDRESS, (State.STARTING,))}


def test_lists_do_not_terminate_static_pods() -> None:
    """Lists never contain static pods. Any other pod that is missing from a list is terminated."""
    sandboxes = receive_listing(WITH_STATIC).local.sandboxes
    assert {sandbox.pod: sandbox.is_ending for sandbox in sandboxes} == {"static": False, "a": True}
