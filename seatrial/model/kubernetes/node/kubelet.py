"""The kubelet, which runs a node's pods, reports their status and renews the node's lease.

It acts only on its latest list response. A kubelet crash loses its memory but leaves containers running.
"""

from collections.abc import Iterable

from attrs import Factory, field, frozen

from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.core.process import Message, Outcome, ProcessId, Receive, replace
from seatrial.model.kubernetes.api.data import values_in
from seatrial.model.kubernetes.api.objects import NodeName, Pod, ProcessState
from seatrial.model.kubernetes.api.requests import Ask, Ended, Listing, Report, Request
from seatrial.model.kubernetes.events import (
    BeginList,
    Crash,
    EndSandbox,
    FailContainer,
    LoseContact,
    Renew,
    Restart,
    RestartContainer,
    StandBy,
    StartContainer,
    StartStaticPod,
)
from seatrial.model.kubernetes.rules import Handlers, Kubernetes
from seatrial.model.kubernetes.runtime import Sandbox, Sandboxes, State, in_order, sandbox_of


@frozen(cache_hash=True)
class Memory:
    """A kubelet's volatile state: whether a list request is pending, and the highest revision seen."""

    lists: bool = False
    seen: int = 0

    def __str__(self) -> str:
        return "running, a list under way" if self.lists else "running, no list under way"


@frozen(cache_hash=True)
class BlankMemory(Memory):
    """The memory of a kubelet that has restarted beside its containers, until its first list arrives.

    Only a whole cluster has it. In the others, no container fails on a node whose kubelet can crash.
    """


@frozen(cache_hash=True)
class Kubelet(ProcessState):
    """The state of a kubelet and its container runtime.

    `memory` is None while the kubelet is crashed, `session` is its restart count, `static` names its static
    pods, and `containers` is the number of containers per pod. In a whole cluster, the runtime can stop too.
    """

    node: NodeName
    capacity: int = 1
    containers: int = 1
    static: tuple[str, ...] = ()
    session: int = 0
    memory: Memory | None = Factory(Memory)
    sandboxes: Sandboxes = frozenset()
    has_runtime_: bool = field(default=True, repr=False, metadata={OMIT_DEFAULT: True})

    @property
    def works(self) -> bool:
        """Whether the kubelet and its runtime are both running."""
        return self.memory is not None and self.has_runtime_

    @property
    def knows_pods(self) -> bool:
        """Whether it has the specifications of its pods, which it keeps only in memory."""
        return self.memory is not None and not isinstance(self.memory, BlankMemory)

    def runs(self, pod: str) -> bool:
        """Return whether a pod of that name runs here."""
        return any(sandbox.pod == pod and sandbox.is_running for sandbox in self.sandboxes)

    def with_sandbox(self, old: Sandbox, *new: Sandbox) -> "Kubelet":
        """Return the kubelet with `old` replaced by `new`, or removed if there is no `new`."""
        return replace(self, sandboxes=self.sandboxes - {old} | frozenset(new))


def on_begin_list(rules: Kubernetes, kubelet: Kubelet, event: BeginList) -> Outcome | None:
    memory = kubelet.memory
    if memory is None or memory.lists or event.session != kubelet.session:
        return None
    return Outcome(replace(kubelet, memory=replace(memory, lists=True)))


def on_receive(rules: Kubernetes, kubelet: Kubelet, event: Receive) -> Outcome | None:
    memory, listing = kubelet.memory, event.message.payload
    if memory is None or not isinstance(listing, Listing) or listing.session != kubelet.session:
        return Outcome(kubelet)
    kubelet = replace(kubelet, memory=replace(memory, lists=False))
    if not rules.accepts_list_response(listing.revision, memory.seen, is_cached=listing.is_cached):
        return Outcome(kubelet)
    kubelet = replace(kubelet, memory=replace(memory, lists=False, seen=max(memory.seen, listing.revision)))
    pods = values_in(listing.items, Pod)
    kubelet = _start_missing(rules, _terminate_unwanted(rules, kubelet, pods), pods)
    via = event.message.source
    return Outcome(
        kubelet,
        tuple(_request_message(kubelet, via, request) for request in _status_updates(rules, kubelet, pods)),
    )


def on_lose_contact(rules: Kubernetes, kubelet: Kubelet, event: LoseContact) -> Outcome | None:
    remaining = rules.sandboxes_when_disconnected(kubelet.sandboxes)
    if kubelet.memory is None or remaining == kubelet.sandboxes:
        return None
    return Outcome(replace(kubelet, sandboxes=remaining))


def on_start_container(rules: Kubernetes, kubelet: Kubelet, event: StartContainer) -> Outcome | None:
    return _transition_container(kubelet, event.pod, event.number, State.STARTING, State.RUNNING)


def on_fail_container(rules: Kubernetes, kubelet: Kubelet, event: FailContainer) -> Outcome | None:
    return _transition_container(kubelet, event.pod, event.number, State.RUNNING, State.FAILED)


def on_restart_container(rules: Kubernetes, kubelet: Kubelet, event: RestartContainer) -> Outcome | None:
    if not kubelet.knows_pods or not rules.should_restart_container(State.FAILED):
        return None
    return _transition_container(kubelet, event.pod, event.number, State.FAILED, State.STARTING)


def on_end_sandbox(rules: Kubernetes, kubelet: Kubelet, event: EndSandbox) -> Outcome | None:
    for sandbox in in_order(kubelet.sandboxes):
        if sandbox.pod == event.pod and sandbox.is_ending:
            return Outcome(kubelet.with_sandbox(sandbox))
    return None


def on_start_static_pod(rules: Kubernetes, kubelet: Kubelet, event: StartStaticPod) -> Outcome | None:
    if kubelet.memory is None or sandbox_of(kubelet.sandboxes, event.pod) is not None:
        return None
    started = _start(rules, kubelet, Pod(event.pod, node=kubelet.node))
    return None if started == kubelet else Outcome(started)


def on_renew(rules: Kubernetes, kubelet: Kubelet, event: Renew) -> Outcome | None:
    return None if kubelet.memory is None else Outcome(kubelet)


def on_crash(rules: Kubernetes, kubelet: Kubelet, event: Crash) -> Outcome | None:
    if event.with_host:
        return Outcome(replace(kubelet, memory=None, sandboxes=frozenset(), has_runtime_=True))
    return None if kubelet.memory is None else Outcome(replace(kubelet, memory=None))


def on_restart(rules: Kubernetes, kubelet: Kubelet, event: Restart) -> Outcome | None:
    if kubelet.memory is not None:
        return None
    return Outcome(replace(kubelet, memory=Memory(), session=kubelet.session + 1))


def on_stand_by(rules: Kubernetes, kubelet: Kubelet, event: StandBy) -> Outcome | None:
    runs = kubelet.memory is not None
    return Outcome(kubelet) if rules.may_restore_with_watcher(watcher_runs=runs) else None


def _terminate_unwanted(rules: Kubernetes, kubelet: Kubelet, pods: Iterable[Pod]) -> Kubelet:
    """Start terminating each sandbox whose pod is no longer listed or is marked for deletion."""
    desired = {(pod.name, pod.uid) for pod in pods if rules.should_run(pod, kubelet.node)}
    sandboxes = frozenset(
        sandbox
        if (sandbox.pod, sandbox.uid) in desired or sandbox.pod in kubelet.static
        else replace(sandbox, is_ending=True)
        for sandbox in kubelet.sandboxes
    )
    return replace(kubelet, sandboxes=sandboxes)


def _start_missing(rules: Kubernetes, kubelet: Kubelet, pods: Iterable[Pod]) -> Kubelet:
    for pod in pods:
        has_sandbox = any((sandbox.pod, sandbox.uid) == (pod.name, pod.uid) for sandbox in kubelet.sandboxes)
        if rules.should_run(pod, kubelet.node) and not has_sandbox:
            kubelet = _start(rules, kubelet, pod)
    return kubelet


def _start(rules: Kubernetes, kubelet: Kubelet, pod: Pod) -> Kubelet:
    """Create a pod's sandbox if the node has free capacity and a free address."""
    free = rules.free_addresses(kubelet.node, kubelet.sandboxes)
    if not free or not rules.can_admit_pod(kubelet.sandboxes, kubelet.capacity):
        return kubelet
    sandbox = Sandbox(pod.name, pod.uid, free[0], (State.STARTING,) * kubelet.containers)
    return replace(kubelet, sandboxes=kubelet.sandboxes | {sandbox})


def _status_updates(rules: Kubernetes, kubelet: Kubelet, pods: Iterable[Pod]) -> Iterable[Request]:
    for pod in pods:
        if pod.node != kubelet.node:
            continue
        if pod.deleting and rules.is_pod_terminated(pod, kubelet.sandboxes):
            yield Ended(pod.name, pod.uid, kubelet.node)
        for sandbox in in_order(kubelet.sandboxes):
            matches = (sandbox.pod, sandbox.uid) == (pod.name, pod.uid)
            if matches and sandbox.is_running and pod.address != sandbox.address:
                yield Report(pod.name, pod.uid, kubelet.node, sandbox.address)


def _transition_container(kubelet: Kubelet, pod: str, number: int, old: State, new: State) -> Outcome | None:
    for sandbox in in_order(kubelet.sandboxes):
        matches = sandbox.pod == pod and not sandbox.is_ending and number < len(sandbox.containers)
        if matches and sandbox.containers[number] is old:
            return Outcome(kubelet.with_sandbox(sandbox, sandbox.with_container(number, new)))
    return None


def _request_message(kubelet: Kubelet, via: ProcessId, request: Request) -> Message:
    return Message(kubelet.id, via, Ask(request, kubelet.id))


HANDLERS: Handlers = {
    BeginList: on_begin_list,
    Receive: on_receive,
    LoseContact: on_lose_contact,
    StartContainer: on_start_container,
    FailContainer: on_fail_container,
    RestartContainer: on_restart_container,
    EndSandbox: on_end_sandbox,
    StartStaticPod: on_start_static_pod,
    Renew: on_renew,
    Crash: on_crash,
    Restart: on_restart,
    StandBy: on_stand_by,
}
