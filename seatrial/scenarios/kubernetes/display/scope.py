"""Tell the reader of a report what a Kubernetes scenario models, and what it does not check."""

from collections.abc import Iterator, Sequence
from itertools import permutations
from shlex import quote

from seatrial.core.incidents import ExplainedNote
from seatrial.core.liveness import LivenessProperty
from seatrial.core.note import Note, NoteKind, Output
from seatrial.core.suggestion import suggest_command
from seatrial.model.kubernetes.api.objects import Lease, Node, Scale
from seatrial.model.kubernetes.spec import Spec
from seatrial.model.kubernetes.topology import Kind
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.properties.kubernetes.liveness import the_pod_runs
from seatrial.registry.local import LocalName
from seatrial.registry.modules import typed_reference
from seatrial.support.text import Identifier, joined, say

OMITTED_PARTS = {
    "kubernetes-writes": say("reads and lost writes"),
    "kubernetes-partition": say("partitions"),
    "kubernetes-restore": say("watch caches and backups"),
    "kubernetes-intruder": say("permissions"),
    "kubernetes-lost-lease": say("leader leases"),
    "kubernetes-one-scheduler": say("placing several pods"),
    "kubernetes-two-schedulers": say("races to bind a pod"),
    "kubernetes-one-control-plane": say("container restarts"),
    "kubernetes-older-pending": say("ReplicaSets"),
    "kubernetes-stateful-set": say("StatefulSets and deletion"),
    "kubernetes-silent-node": say("worker failures and eviction"),
    "kubernetes-silent-workers": say("the loss of all workers"),
    "kubernetes-all-silent": say("the silence of every node"),
    "kubernetes-proxy": say("Services"),
    "kubernetes-balancer": say("hung API servers"),
}
"""Maps the name of a scenario to the subject that it checks, and that ``kubernetes`` leaves out."""

ENDPOINT_PHRASES = {
    Endpoint.RELIABLE: say("a load balancer"),
    Endpoint.BALANCER: say("a load balancer on one host that can fail"),
    Endpoint.VIP: say("a virtual IP that moves among the control-plane nodes"),
    Endpoint.FIXED: say("clients that use only the API server on cp1"),
    Endpoint.PER_NODE: say("a load balancer on every node"),
    Endpoint.KEEPALIVED: say("keepalived and haproxy on the control-plane nodes"),
}


def omitted_parts(name: str) -> Iterator[Note]:
    """Yield the notes with the subjects that the scenario ``kubernetes`` leaves to other scenarios.

    Any other `name` yields nothing, because such a name promises only one subject.
    """
    if name == "kubernetes":
        parts = (say("{} ({})", part, Identifier(other)) for other, part in OMITTED_PARTS.items())
        brief = say("partitions, worker failures, Services and more, which other scenarios check")
        yield ExplainedNote(NoteKind.SCOPE, brief, outputs=Output.REPORT, details=tuple(parts))


def modelled(spec: Spec, extras: Sequence[str] = (), endpoint: Endpoint = Endpoint.RELIABLE) -> list[Note]:
    """Return the notes on the model, which list the topology, the allowed faults and `extras`."""
    parts = joined("; ", (_cluster(spec, endpoint), *_faults(spec), *extras))
    return [Note(NoteKind.MODEL, parts, outputs=Output.REPORT)]


def not_checked(omission: str, command: str | None = None) -> list[Note]:
    """Return the notes on something that a scenario leaves out, and the `command` that checks it."""
    remedy = suggest_command(command) if command else None
    return [Note(NoteKind.SCOPE, omission, remedy, Output.REPORT)]


def scope(
    spec: Spec,
    liveness: Sequence[LivenessProperty],
    command: str,
    mutant: str | None,
    *,
    extras: Sequence[str] = (),
    endpoint: Endpoint = Endpoint.RELIABLE,
) -> Iterator[Note]:
    """Yield the notes on what is modelled and what is not checked, with a command that checks the omission.

    `command` is a check of availability, to which `mutant` is added. `extras` are further phrases for the
    model. If the scenario checks availability itself, ``seatrial table topology`` is suggested instead.
    """
    yield from modelled(spec, extras, endpoint)
    if any(prop.name == the_pod_runs.name for prop in liveness):
        omission = say("failures during the run, and other sets of dead hosts")
        yield from not_checked(omission, "seatrial table topology")
        return
    runnable: str | None = command
    if isinstance(mutant, LocalName):  # no command can import it
        runnable = None
    elif mutant is not None:
        runnable = f"{command} --mutant {quote(typed_reference(mutant))}"
    omission = say("availability, that is, whether a new pod can still run")
    if any(prop.source for prop in liveness):
        omission = say("by the built-in properties: {}", omission)
    if runnable is None:
        advice = say("call check() with the same mutant, and the settings of {}", Identifier(command))
        omission = say("{} ({})", omission, advice)
    yield from not_checked(omission, runnable)


def whole_cluster_extras(layout: Layout, spares: int) -> Iterator[str]:
    """Yield a phrase for each non-default setting of a whole cluster that its `Spec` does not describe."""
    if not layout.workers:
        yield say("no worker nodes: the control-plane nodes run the pods")
    if not layout.uses_readyz and layout.endpoint is Endpoint.VIP:
        yield say("the holder of the virtual IP checks only TCP")
    elif not layout.uses_readyz:
        yield say("the load balancer checks only TCP")
    if layout.workloads:
        yield say("workloads: {}", len(layout.workloads))
    if layout.spreads_over_zones:
        yield say("each workload is spread over the zones")
    if any(isinstance(value, Scale) and value.needs_majority_ for value in layout.spec.stored):
        yield say("db needs a majority of its pods")
    counts = (
        say("zones: {}", len({*layout.zones.values()})),
        say("spare hosts: {}", spares),
        say("stopped programs: up to {}", layout.limits["stops"]),
        say("changes of etcd's members: up to {}", layout.limits["member_changes"]),
    )
    yield from (text for text in counts if any(text.arguments))


def availability_command(spec: Spec) -> str:
    """Return a ``seatrial check kubernetes-topology`` command for the same topology with some hosts dead.

    The dead hosts are the worst set that the fault budget allows. If it allows none, the first host is dead.
    """
    topology = spec.topology
    # Losing etcd members is the worst case, unless fewer failures take every API server.
    choices = []
    for first, second in permutations([topology.member_hosts, topology.control_hosts]):
        mortal = [host for host in dict.fromkeys(first + second) if host in {*spec.mortal} - spec.dead]
        choices.append(spec.dead.intersection(topology.hosts).union(mortal[: spec.budgets.deaths]))
    dead = min(choices, key=topology.is_manageable) or {topology.hosts[0]}
    members = f" --members {topology.members}" if topology.kind is Kind.EXTERNAL else ""
    names = ",".join(host for host in topology.hosts if host in dead)
    size = f"--control-planes {topology.control_planes}{members}"
    return f"seatrial check kubernetes-topology {size} --dead {names}"


def _cluster(spec: Spec, endpoint: Endpoint) -> str:
    topology, kubelets = spec.topology, {worker.name for worker in spec.workers}
    leases = {value.name for value in spec.stored if isinstance(value, Lease)}
    others = [value.name for value in spec.stored if isinstance(value, Node) and value.name not in kubelets]
    silent = [name for name in others if name in leases]
    ready = [name for name in others if name not in leases and name not in topology.hosts]
    workers = len(kubelets - {*topology.control_hosts}) + len(silent)
    hosts = topology.control_planes
    nodes = say("{} control-plane node" if hosts == 1 else "{} control-plane nodes", hosts)
    if topology.kind is not Kind.EXTERNAL:
        parts = [say("{} with stacked etcd", nodes)]
    else:
        members = "{} external etcd member" if topology.members == 1 else "{} external etcd members"
        parts = [nodes, say(members, topology.members)]
    parts += [ENDPOINT_PHRASES[endpoint]] if spec.balancer else []
    parts += [say("{} worker node" if workers == 1 else "{} worker nodes", workers)] if workers else []
    details = [say("no heartbeat from {}", silent)] if silent else []
    details += [say("further nodes that are always Ready: {}", ready)] if ready else []
    return joined("; ", (say("{}", parts), *details))


def _faults(spec: Spec) -> Iterator[str]:
    if spec.dead:
        yield say("down from the start: {}", sorted(spec.dead))
    budgets = spec.budgets
    if budgets.deaths and spec.mortal:
        template = (
            "up to {} host failure, among {}" if budgets.deaths == 1 else "up to {} host failures, among {}"
        )
        yield say(template, budgets.deaths, spec.mortal)
    if budgets.cuts:
        yield say("up to {} partition" if budgets.cuts == 1 else "up to {} partitions", budgets.cuts)
    if budgets.crashes:
        yield say("kubelet crashes: up to {}", budgets.crashes)
    if budgets.failures:
        yield say("container failures: up to {}", budgets.failures)
    if spec.hangs:
        yield say("an API server may hang")
    if spec.operator:
        yield say("etcd may be restored from a backup")
    if spec.cut_off:
        yield say("every worker is cut off from the control plane")
