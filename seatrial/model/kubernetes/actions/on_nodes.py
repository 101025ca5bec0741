"""Actions on worker nodes: the container lifecycle, heartbeats and kubelet crashes."""

from collections.abc import Iterator

from seatrial.core.process import Event, Message, ProcessId
from seatrial.core.system import Action
from seatrial.model.kubernetes import events, faults
from seatrial.model.kubernetes.api.objects import Lease, NodeName, Pod, Role
from seatrial.model.kubernetes.api.requests import Ask, Create, Heartbeat
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import (
    Spec,
    Worker,
    apiserver_on,
    kubelet_on,
    may_be_partitioned,
    member_of,
    partition_guard,
    proxy_on,
)
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.support.text import say


def pods_of(spec: Spec) -> tuple[str, ...]:
    """Return the names of all pods that can exist: stored, running, requested, or created by a controller."""
    names = {value.name for value in spec.stored if isinstance(value, Pod)}
    names |= {pod for worker in spec.workers for pod, _ in worker.runs}
    names |= {
        request.value.name
        for request in spec.plan
        if isinstance(request, Create) and isinstance(request.value, Pod)
    }
    if Role.REPLICA_SET in spec.components:
        max_pods = len(names) + spec.budgets.revisions - len(spec.stored)
        names |= {f"p{number}" for number in range(1, max_pods + 1)}
    return tuple(sorted({*names, *spec.bare_pods}))


def container_starts(spec: Spec) -> Iterator[Action]:
    for worker, pod, number in _containers(spec):
        description = say("{} of {} has started on {}", _container_label(worker, number), pod, worker.name)
        yield _kubelet_action(worker, "start", events.StartContainer(pod, number), description)


def container_failures(spec: Spec) -> Iterator[Action]:
    for worker, pod, number in _containers(spec) if spec.budgets.failures else ():
        yield Action(
            "fail",
            (
                (kubelet_on(worker.name), events.FailContainer(pod, number)),
                (FAULTS, faults.Spend("failures")),
            ),
            description=say("{} of {} fails on {}", _container_label(worker, number), pod, worker.name),
        )


def container_restarts(spec: Spec) -> Iterator[Action]:
    for worker, pod, number in _containers(spec) if spec.budgets.failures else ():
        kubelet, container = kubelet_on(worker.name), _container_label(worker, number)
        event = events.RestartContainer(pod, number)
        yield _kubelet_action(
            worker, "restart-container", event, say("{} restarts {} of {} by itself", kubelet, container, pod)
        )


def sandbox_terminations(spec: Spec) -> Iterator[Action]:
    for worker in _with_kubelet(spec):
        for pod in (*pods_of(spec), *worker.static):
            yield _kubelet_action(
                worker,
                "end",
                events.EndSandbox(pod),
                say("the sandbox of {} on {} has ended", pod, worker.name),
            )


def static_pods(spec: Spec) -> Iterator[Action]:
    for worker in _with_kubelet(spec):
        for pod in worker.static:
            description = say("{} starts {} from its own disk", kubelet_on(worker.name), pod)
            yield _kubelet_action(worker, "static-pod", events.StartStaticPod(pod), description)


def renewals(spec: Spec) -> Iterator[Action]:
    """Yield the node lease renewals. Each reaches etcd in one atomic step."""
    leases = {value.name for value in spec.stored if isinstance(value, Lease)}
    for worker in _with_kubelet(spec):
        for host in spec.entrances if worker.name in leases else ():
            apiserver, kubelet = apiserver_on(host), kubelet_on(worker.name)
            heartbeat = Message(kubelet, apiserver, Ask(Heartbeat(worker.name), kubelet))
            parts = (
                (kubelet, events.Renew()),
                *partition_guard(spec, kubelet),
                (apiserver, events.Admit(heartbeat)),
                (ETCD, events.Transact(heartbeat, member_of(spec, apiserver))),
            )
            yield Action(
                "renew", parts, description=say("{} renews its lease through {}", kubelet, apiserver)
            )


def kubelet_crashes(spec: Spec) -> Iterator[Action]:
    for node in spec.fragile if spec.budgets.crashes else ():
        kubelet = kubelet_on(node)
        parts = ((kubelet, events.Crash()), (FAULTS, faults.Spend("crashes")))
        yield Action("crash", parts, description=say("{} crashes; its pods go on", kubelet))


def kubelet_restarts(spec: Spec) -> Iterator[Action]:
    for node in spec.fragile if spec.budgets.crashes else ():
        kubelet = kubelet_on(node)
        parts = ((kubelet, events.Restart()), (FAULTS, faults.Lives(node)))
        yield Action("restart", parts, description=say("{} starts again", kubelet))


def lost_contacts(spec: Spec) -> Iterator[Action]:
    """Yield the loss of API server contact through a partition or a control-plane outage."""
    clients = [kubelet_on(worker.name) for worker in _with_kubelet(spec)]
    clients += [proxy_on(worker.name) for worker in spec.workers if worker.has_proxy]
    for client in clients:
        if may_be_partitioned(spec, client):
            yield _lose_contact(client, (faults.IsCutOff(client),))
        may_be_down = set(spec.mortal) | spec.dead
        if set(spec.entrances) <= may_be_down:
            yield _lose_contact(client, tuple(faults.IsDead(host) for host in spec.entrances))


def _lose_contact(client: ProcessId, guards: tuple[Event, ...]) -> Action:
    parts = ((client, events.LoseContact()), *((FAULTS, guard) for guard in guards))
    return Action("lose-contact", parts, description=say("{} notices that it reaches no apiserver", client))


def _with_kubelet(spec: Spec) -> tuple[Worker, ...]:
    return tuple(worker for worker in spec.workers if worker.has_kubelet)


def _containers(spec: Spec) -> Iterator[tuple[Worker, str, int]]:
    for worker in _with_kubelet(spec):
        for pod in (*pods_of(spec), *worker.static):
            for number in range(worker.containers):
                yield worker, pod, number


def _container_label(worker: Worker, number: int) -> str:
    """Return the name of a container in action descriptions."""
    return "the container" if worker.containers == 1 else say("container {}", number + 1)


def _kubelet_action(worker: Worker, kind: str, event: Event, description: str) -> Action:
    return Action(kind, ((kubelet_on(NodeName(worker.name)), event),), description=description)
