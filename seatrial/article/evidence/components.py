"""Stop each of the seven components in a scripted run, and try six things that a cluster should do."""

from collections.abc import Callable, Iterator
from functools import cache
from typing import TYPE_CHECKING, Any

from attrs import evolve, frozen

from seatrial.checker.trace.captions import SETTLING
from seatrial.checker.trace.file import Trace
from seatrial.core.errors import CheckFailed, WrongUsage
from seatrial.model.kubernetes.workloads import DEPLOYMENT
from seatrial.scenarios.kubernetes.whole.faults import STATIC_PODS, describe_stop
from seatrial.support.text import say

if TYPE_CHECKING:
    from seatrial.scripting.cluster import Cluster

COMPONENTS = {
    "apiserver": "API server",
    "etcd": "etcd",
    "scheduler": "scheduler",
    "controller-manager": "controller manager",
    "kubelet": "kubelet",
    "runtime": "container runtime",
    "kube-proxy": "kube-proxy",
}
"""The usual name of each program of the model."""

SIZE: dict[str, Any] = {"workers": 2, "capacity": 4, "stops": 2, "operations": 1}
"""One worker has room for all the pods that a probe needs. p1 runs on w1, and p2 on w2."""

REPLICAS = 3


def _kubectl(cluster: "Cluster") -> str | None:
    cluster.phase(say("a user writes an object"))
    if cluster.write() == "acknowledged":
        return None
    return cluster.outage or say("a write is not acknowledged")


def _pods_answer(cluster: "Cluster") -> str | None:
    if {"p1", "p2"} <= set(cluster.running) and cluster.responders("p1", "p2") == ("p2",):
        return None
    return say("p1 gets no answer from p2")


def _container_restarts(cluster: "Cluster") -> str | None:
    cluster.phase(say("a container of p1 fails"))
    cluster.fail_container("p1")
    cluster.settle()
    return None if "p1" in cluster.running else say("nothing on w1 restarts the container of p1")


def _new_pod_starts(cluster: "Cluster") -> str | None:
    cluster.phase(say("a user creates a pod"))
    name = cluster.create_pod()
    cluster.settle()
    return _why_not_running(cluster, name)


def _scaling_works(cluster: "Cluster") -> str | None:
    cluster.phase(say("a user scales web to 3 replicas"))
    cluster.scale(DEPLOYMENT, REPLICAS)
    cluster.settle()
    pods = [pod.name for pod in cluster.pods if pod.phase != "Terminating"]
    if len(pods) != REPLICAS:
        return say("web has {} of its {} pods, and no controller changes that", len(pods), REPLICAS)
    return next(filter(None, (_why_not_running(cluster, name) for name in pods)), None)


def _why_not_running(cluster: "Cluster", name: str) -> str | None:
    if name in cluster.running:
        return None
    if cluster[name].node is not None:
        return say("{} is bound to {}, but does not start", name, cluster[name].node)
    if any(node.is_ready and node.capacity for node in cluster.nodes):
        return say("{} stays Pending, because nothing assigns it to a node", name)
    return say("{} stays Pending, because no worker is Ready", name)


def _service_follows(cluster: "Cluster") -> str | None:
    cluster.phase(say("a user deletes p2"))
    cluster.delete("p2")
    cluster.settle()
    wanted = {pod.address for pod in cluster.pods if pod.phase == "Running"}
    endpoints = set(cluster.endpoints)
    if not endpoints:
        return say("the Service has dropped every pod, because no worker is Ready")
    if endpoints - wanted:
        return say("the Service's endpoints keep the address of the deleted pod")
    if wanted - endpoints:
        return say("the Service's endpoints lack a pod that runs")
    stale = [host.name for host in cluster.workers if set(host.routes) != wanted]
    return say("the endpoints change, but the routes on {} do not", stale) if stale else None


@frozen
class Probe:
    """A test of one thing that a cluster should do, such as starting a new pod.

    ``run(cluster)`` applies verbs to a scripted cluster, and returns the reason for a failure, or None.

    Attributes:
        heading: The column heading in the table, such as "a new pod starts".
        failure: The title of a failing trace, such as "A new pod does not start".
        needs_api: Whether the test begins with a user's request to the API.
    """

    heading: str
    failure: str
    run: Callable[["Cluster"], str | None]
    needs_api: bool = False


KUBECTL = Probe(say("kubectl works"), say("kubectl does not work"), _kubectl)
PODS_ANSWER = Probe(say("running pods answer"), say("A running pod does not answer"), _pods_answer)
PROBES = (
    KUBECTL,
    PODS_ANSWER,
    Probe(
        say("a failed container restarts"), say("A failed container is not restarted"), _container_restarts
    ),
    Probe(say("a new pod starts"), say("A new pod does not start"), _new_pod_starts, needs_api=True),
    Probe(say("scaling works"), say("Scaling does not work"), _scaling_works, needs_api=True),
    Probe(
        say("the Service follows"),
        say("The Service does not follow its pods"),
        _service_follows,
        needs_api=True,
    ),
)


@frozen
class Failure:
    """A `Probe` that fails when a `program` is stopped, with the reason and the trace.

    With `is_ha`, the cluster has three control-plane nodes, and one instance of the program was stopped.
    Otherwise it has one, and all instances were stopped.
    """

    program: str
    is_ha: bool
    probe: Probe
    reason: str
    trace: Trace


@cache
def failures(mutant: type | None) -> tuple[Failure, ...]:
    """Stop each component in turn, in a single-node and in an HA control plane, and return the failed probes.

    They are sorted by component. Raises WrongUsage if the mutant violates a property during these runs.
    """
    from seatrial.scripting.cluster import Cluster  # noqa: PLC0415  # only this answer needs scripted runs

    found: list[Failure] = []
    for is_ha in (False, True):
        healthy = Cluster("kubernetes-stacked", mutant=mutant, control_planes=3 if is_ha else 1, **SIZE)
        try:
            healthy.phase(SETTLING)
            healthy.settle()
            for program in COMPONENTS:
                found += _failures_without(program, healthy.copy(), is_ha=is_ha)
        except CheckFailed as error:
            raise WrongUsage(f"the mutant breaks the cluster itself: {error}; run seatrial check") from None
    return tuple(sorted(found, key=lambda failure: list(COMPONENTS).index(failure.program)))


@cache
def pods_fail_without_quorum(mutant: type | None) -> str | None:
    """Return why running pods do not answer after two of three control-plane hosts have died, or None."""
    from seatrial.scripting.cluster import Cluster  # noqa: PLC0415  # as above

    cluster = Cluster("kubernetes-stacked", mutant=mutant, **SIZE)
    try:
        cluster.settle()
        cluster.crash("cp2", "cp3")
        cluster.settle()
    except CheckFailed as error:
        finding: str = error.trace.finding
        return finding
    return _pods_answer(cluster)


def _failures_without(program: str, cluster: "Cluster", *, is_ha: bool) -> Iterator[Failure]:
    """Stop a program on `cluster`, let it settle, and yield a `Failure` for each probe that then fails.

    With `is_ha`, only the first host's instance stops. On the control plane, that host leads etcd and holds
    every lease.
    """
    hosts = [host.name for host in (cluster.control_planes if program in STATIC_PODS else cluster.workers)]
    for host in hosts[:1] if is_ha else hosts:
        cluster.phase(describe_stop(host, program))
        cluster.stop(host, program)
    cluster.settle()
    outage = None
    for probe in PROBES:
        if probe.needs_api and outage is not None:
            yield evolve(outage, probe=probe)
            continue
        story = cluster.copy()
        if reason := probe.run(story):
            trace = evolve(story.trace, title=probe.failure, steps=())  # a replay restores the steps' text
            failure = Failure(program, is_ha, probe, reason, trace)
            outage = failure if probe is KUBECTL else outage
            yield failure
