"""Stories that show whether a bug harms a whole cluster. They use neither `Fuzz` nor its recovery goals.

A bug is harmful if a story violates a property, cannot be run, or leaves an operator with another result
than the correct rules do. A story yields wherever the operator looks at the cluster.
"""

from collections.abc import Callable, Iterator
from functools import cache
from typing import Any

from seatrial import CheckFailed, Cluster, WrongUsage

Observations = Iterator[object]
Story = Callable[[Any], Observations]

STORIES: dict[Story, tuple[str, dict[str, Any]]] = {}


def story(scenario: str = "kubernetes-stacked", **parameters: Any) -> Callable[[Story], Story]:
    def register(function: Story) -> Story:
        STORIES[function] = (scenario, parameters)
        return function

    return register


@story()
def controllers_start(cluster: Any) -> Observations:
    for _ in range(3):
        yield cluster.reconcile("replicaset")


@story()
def pods_are_created(cluster: Any) -> Observations:
    yield cluster.settle()
    yield str(cluster.write())
    for _ in range(3):
        cluster.create_pod()
    yield cluster.settle()


@story()
def control_plane_dies(cluster: Any) -> Observations:
    cluster.settle()
    cluster.write()
    cluster.take("user asks balancer")
    cluster.deliver()
    cluster.deliver()
    cluster.crash("cp1")
    cluster.settle()
    cluster.create_pod()
    yield cluster.settle()
    cluster.restart("cp1")
    yield cluster.settle()


@story()
def leader_is_cut_off(cluster: Any) -> Observations:
    cluster.settle()
    cluster.isolate("cp1")
    yield "user reads through the quorum, by apiserver-cp1" in cluster.enabled()
    cluster.elect("cp2")
    yield str(cluster.write("cp1"))
    yield cluster.settle()


@story("kubernetes-external")
def member_dies(cluster: Any) -> Observations:
    cluster.settle()
    cluster.crash("db1")
    cluster.settle()
    yield str(cluster.write())


@story()
def worker_is_cut_off(cluster: Any) -> Observations:
    cluster.settle()
    cluster.isolate("w1")
    yield cluster.settle()
    cluster.heal()
    yield cluster.settle()


@story()
def container_fails(cluster: Any) -> Observations:
    cluster.take("the container of p1 fails")
    yield cluster.settle()


@story()
def workload_is_scaled(cluster: Any) -> Observations:
    for replicas in (7, 1):
        cluster.scale("web", replicas)
        yield cluster.settle()


@story()
def scaled_down_after_a_loss(cluster: Any) -> Observations:
    cluster.crash("w1")
    cluster.settle()
    cluster.scale("web", 1)
    yield cluster.settle()


@story()
def zone_is_unhealthy(cluster: Any) -> Observations:
    cluster.settle()
    cluster.crash("w1", "w2", "w3", "cp3")
    yield cluster.settle()


@story()
def all_kubelets_stop(cluster: Any) -> Observations:
    cluster.crash("w3")
    cluster.settle()
    for host in ("cp1", "cp2", "cp3", "w1", "w2"):
        cluster.stop(host, "kubelet")
    yield cluster.settle()


@story()
def backup_is_restored(cluster: Any) -> Observations:
    cluster.settle()
    cluster.backup()
    cluster.write()
    cluster.restore(bump_revision=True)
    yield cluster.settle()


# Races. A client's requests stay in flight until `commit`.


def poll(cluster: Any, client: str) -> None:
    """Let a client list the objects, and act on them."""
    cluster.take(next(step for step in cluster.enabled() if step.startswith(f"{client} lists")))
    cluster.deliver(to=client)


def commit(cluster: Any, client: str) -> None:
    """Commit the requests of one client on cp1 and cp2."""
    cluster.deliver(source=client)
    cluster.take("n1 appends")
    for _ in range(2):
        cluster.take("n1 sends AppendEntries to n2")
        cluster.deliver(source="n1")
        cluster.deliver(source="n2")
    cluster.take("n1 applies")
    cluster.take("n2 applies")


def take_over(cluster: Any, client: str) -> None:
    """Let a standby take a lease, and act for the first time."""
    poll(cluster, client)
    poll(cluster, client)
    commit(cluster, client)
    poll(cluster, client)
    commit(cluster, client)


@story()
def renewal_arrives_late(cluster: Any) -> Observations:
    cluster.settle()
    poll(cluster, "scheduler-cp1")
    take_over(cluster, "scheduler-cp2")
    commit(cluster, "scheduler-cp1")
    poll(cluster, "scheduler-cp1")
    yield len(cluster.in_flight)  # a deposed leader sends nothing


@story(placements=1)
def binding_arrives_late(cluster: Any) -> Observations:
    cluster.settle()
    cluster.create_pod()
    cluster.take("scheduler-cp1 prefers w1")
    poll(cluster, "scheduler-cp1")
    take_over(cluster, "scheduler-cp2")
    yield cluster.settle()


@story()
def creation_arrives_late(cluster: Any) -> Observations:
    cluster.settle()
    cluster.scale("web", 3)
    poll(cluster, "replicaset-cp1")
    take_over(cluster, "replicaset-cp2")
    poll(cluster, "scheduler-cp1")
    commit(cluster, "scheduler-cp1")
    poll(cluster, "kubelet-w3")
    cluster.take("the container of p3 has started")
    yield cluster.settle()


@story(capacity=1)
def two_pods_are_bound_at_once(cluster: Any) -> Observations:
    cluster.settle()
    cluster.create_pod()
    cluster.create_pod()
    poll(cluster, "scheduler-cp1")
    poll(cluster, "scheduler-cp1")
    cluster.settle()
    yield sum(pod.node is None for pod in cluster.pods)


@story()
def lost_node_meets_new_controller(cluster: Any) -> Observations:
    cluster.settle()
    cluster.crash("w1")
    cluster.settle()
    cluster.stop("cp1", "controller-manager")
    yield take_over(cluster, "nodelifecycle-cp2")


def observe(cluster: Any) -> object:
    """Return what matters to an operator. Which host or name a pod gets does not."""
    view = cluster.view
    return (
        sorted(str(pod.phase) for pod in view.pods),
        len(view.running),
        [node.is_ready for node in view.nodes],
        [len(worker.routes) for worker in view.workers],
        [{*worker.routes} <= {sandbox.address for sandbox in view.sandboxes} for worker in view.workers],
        list(view.objects),
        list(view.balancer),
    )


def run_story(script: Story, mutant: type | None) -> Observations:
    scenario, parameters = STORIES[script]
    cluster = Cluster(scenario, mutant=mutant, **parameters)
    return ((result, observe(cluster)) for result in script(cluster))


@cache
def correct(script: Story) -> list[object]:
    return list(run_story(script, None))


def harm(mutant: type) -> Story | None:
    """Return the first story that a bug changes for the worse."""
    for script in STORIES:
        expected = correct(script)
        try:
            if any(seen != wanted for seen, wanted in zip(run_story(script, mutant), expected, strict=True)):
                return script
        except (CheckFailed, WrongUsage):
            return script
    return None
