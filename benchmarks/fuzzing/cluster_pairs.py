"""Measure how soon default `Fuzz` finds and shrinks twelve bugs that each need two conditions at once.

    python benchmarks/fuzzing/cluster_pairs.py                      all bugs
    python benchmarks/fuzzing/cluster_pairs.py SkipsEqualSizes …    some bugs

Each bug has a story that passes with the correct rules and fails with the bug. A trial is a process of its
own. The output is a Markdown table. The exit code is 1 if more than one of the twelve is missed, if a bug
that was named is missed, or if one is shrunk too slowly.
"""

# ruff: noqa: ANN001, ANN201  # a bug has the types of the rule that it overrides

import signal
from argparse import ArgumentParser, RawDescriptionHelpFormatter
from collections.abc import Callable
from multiprocessing import Process
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time
from typing import Any
from unittest.mock import patch

from cluster_harm import poll
from hypothesis import Verbosity, seed, settings

from seatrial import CheckFailed, Fuzz
from seatrial.model.kubernetes.runtime import State
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.testing.counterexample import explain

FIND_SECONDS = 30
SHRINK_SECONDS = 15
ALLOWED_MISSES = 1

Story = Callable[[Any], None]

STORIES: dict[type, Story] = {}


def shows(bug: type) -> Callable[[Story], Story]:
    def register(story: Story) -> Story:
        STORIES[bug] = story
        return story

    return register


def assert_unique_addresses(cluster: Any) -> None:
    addresses = [sandbox.address for sandbox in cluster.view.sandboxes]
    assert len(addresses) == len(set(addresses))


def assert_current_routes(cluster: Any, worker: str) -> None:
    assert set(cluster.view[worker].routes) == {sandbox.address for sandbox in cluster.view.sandboxes}


class ReusesFailedAddress(WholeCluster):
    """A failed container and a new pod: the kubelet takes the failed pod's address for free."""

    def free_addresses(self, node, sandboxes):
        alive = frozenset(sandbox for sandbox in sandboxes if State.FAILED not in sandbox.containers)
        return super().free_addresses(node, alive)


@shows(ReusesFailedAddress)
def pod_arrives_beside_a_failed_one(cluster: Any) -> None:
    cluster.create_pod()
    cluster.settle()
    cluster.fail_container("p1")
    cluster.create_pod()
    cluster.reconcile("scheduler", "w1")
    assert_unique_addresses(cluster)


class ReusesTerminatingAddress(WholeCluster):
    """A terminating pod and a new pod: the kubelet releases an address when termination begins."""

    def free_addresses(self, node, sandboxes):
        staying = frozenset(sandbox for sandbox in sandboxes if not sandbox.is_ending)
        return super().free_addresses(node, staying)


@shows(ReusesTerminatingAddress)
def pod_arrives_beside_a_terminating_one(cluster: Any) -> None:
    cluster.create_pod()
    cluster.settle()
    cluster.delete("p1")
    cluster.reconcile("replicaset", "scheduler")
    poll(cluster, "kubelet-w1")
    assert_unique_addresses(cluster)


class CollectsFailedPodsOffline(WholeCluster):
    """A failed container and a lost API: the kubelet removes the pod instead of restarting it."""

    def sandboxes_when_disconnected(self, sandboxes):
        return frozenset(sandbox for sandbox in sandboxes if State.FAILED not in sandbox.containers)


@shows(CollectsFailedPodsOffline)
def container_fails_without_an_api(cluster: Any) -> None:
    cluster.settle()
    cluster.fail_container("p1")
    cluster.crash("cp1", "cp2", "cp3")
    cluster.settle()
    assert "p1" in cluster.view.running


class DropsOnlyBackendOffline(WholeCluster):
    """A Service with one endpoint and a lost API: kube-proxy's test for an empty list is off by one."""

    def backends_when_disconnected(self, backends):
        return backends if len(backends) > 1 else frozenset()


@shows(DropsOnlyBackendOffline)
def api_is_lost_with_one_endpoint(cluster: Any) -> None:
    cluster.scale("web", 1)
    cluster.settle()
    cluster.crash("cp1", "cp2", "cp3")
    cluster.settle()
    assert_current_routes(cluster, "w3")


class SkipsEqualSizes(WholeCluster):
    """A replaced pod and a missed update: kube-proxy detects a change by the number of endpoints."""

    def sync_proxy_rules(self, endpoints, backends):
        return backends if len(endpoints) == len(backends) else endpoints


@shows(SkipsEqualSizes)
def pod_is_replaced_while_a_proxy_is_cut_off(cluster: Any) -> None:
    cluster.settle()
    cluster.isolate("w3")
    cluster.crash("w1")
    cluster.settle()
    cluster.heal()
    cluster.settle()
    assert_current_routes(cluster, "w3")


class ReplacesOneTerminatingPod(WholeCluster):
    """Two pods that terminate at once: the ReplicaSet controller has `any` in place of `sum`."""

    def replicas_missing(self, pods, expected):
        pods = list(pods)
        return self.replicas - len(pods) + any(pod.deleting for pod in pods) - expected


@shows(ReplacesOneTerminatingPod)
def two_workers_are_lost(cluster: Any) -> None:
    cluster.settle()
    cluster.crash("w1", "w2")
    cluster.settle()
    assert len(cluster.view.running) == 2


class EmptyNodeAlwaysFits(WholeCluster):
    """A lost node without pods and a new pod: the scheduler's shortcut for empty nodes skips the taints."""

    def fits(self, node, bound):
        return bound == 0 or super().fits(node, bound)


@shows(EmptyNodeAlwaysFits)
def pod_is_created_after_an_empty_node_is_lost(cluster: Any) -> None:
    cluster.crash("w3")
    cluster.settle()
    pod = cluster.create_pod()
    cluster.settle()
    assert pod in cluster.view.running


class ForgetsBoundOrAssumedPods(WholeCluster):
    """A bound pod and an assumed pod on one node: the scheduler takes them for the same pod."""

    def requested_capacity(self, bound, assumed):
        return max(bound, assumed)


@shows(ForgetsBoundOrAssumedPods)
def two_pods_want_the_last_place(cluster: Any) -> None:
    cluster.scale("web", 1)
    cluster.crash("w2", "w3")
    cluster.settle()
    cluster.create_pod()
    cluster.create_pod()
    poll(cluster, "scheduler-cp1")
    poll(cluster, "scheduler-cp1")
    cluster.settle()
    assert sum(pod.node == "w1" for pod in cluster.pods) == 2


class ChecksFirstTaintedNode(WholeCluster):
    """Several lost nodes and paused evictions: the endpoints controller's loop returns in its first turn."""

    def is_ready_endpoint(self, pod, tainted):
        return super().is_ready_endpoint(pod, sorted(tainted)[:1])


@shows(ChecksFirstTaintedNode)
def most_nodes_are_lost(cluster: Any) -> None:
    cluster.settle()
    cluster.stop("cp2", "kubelet")
    cluster.crash("w1", "w3", "cp3")
    cluster.settle()
    assert_current_routes(cluster, "w2")


class PausesEvictionsEarly(WholeCluster):
    """A lost worker and two other lost nodes: either threshold of an unhealthy zone stops evictions."""

    def zone_evicts(self, not_ready, nodes):
        return not_ready == nodes or not (not_ready > 2 or 100 * not_ready >= 55 * nodes)


@shows(PausesEvictionsEarly)
def half_of_the_nodes_are_lost(cluster: Any) -> None:
    cluster.settle()
    cluster.crash("w1", "w3", "cp3")
    cluster.settle()
    assert len(cluster.view.running) == 2


class FailsOverOnce(WholeCluster):
    """An earlier failover and a lost leader: a standby's copy of the lease lacks the count of transitions."""

    def can_acquire_lease(self, lease, seen):
        if lease is None or seen is None:
            return lease is None
        return lease == type(seen)(seen.name, seen.holder, seen.renewals)


@shows(FailsOverOnce)
def two_leaders_are_lost_in_turn(cluster: Any) -> None:
    cluster.settle()
    cluster.crash("cp1")
    cluster.settle()
    cluster.restart("cp1")
    cluster.settle()
    cluster.crash("cp2")
    cluster.settle()
    pod = cluster.create_pod()
    cluster.settle()
    assert pod in cluster.view.running


class DeletesUnreportedPodAtOnce(WholeCluster):
    """A pod that is starting and an eviction: the API server takes a pod without an address for unbound."""

    def deletes_immediately(self, pod, *, force):
        return force or pod.address is None


@shows(DeletesUnreportedPodAtOnce)
def node_is_cut_off_while_a_pod_starts(cluster: Any) -> None:
    cluster.settle()
    pod = cluster.create_pod()
    cluster.reconcile("scheduler")
    poll(cluster, "kubelet-w3")
    cluster.isolate("w3")
    cluster.settle()
    assert pod in cluster.view.running
    assert pod in [listed.name for listed in cluster.pods]


def _fuzz(bug: type, number: int, directory: Path) -> None:
    """Fuzz a bug, and write the CPU seconds of each phase that ends within its limit to a file."""

    @seed(number)
    class Trial(Fuzz):
        scenario = "kubernetes-stacked"
        mutant = bug
        traces = directory
        settings = settings(max_examples=10**6, database=None, verbosity=Verbosity.quiet)

    def timed_explain(*arguments: Any) -> None:
        found = process_time()
        signal.setitimer(signal.ITIMER_PROF, SHRINK_SECONDS)
        (directory / "find").write_text(f"{found:.1f}", encoding="utf-8")
        explain(*arguments)
        signal.setitimer(signal.ITIMER_PROF, 0)
        (directory / "shrink").write_text(f"{process_time() - found:.1f}", encoding="utf-8")

    signal.setitimer(signal.ITIMER_PROF, FIND_SECONDS)  # the signal ends the process
    try:
        with patch("seatrial.testing.fuzz.explain", timed_explain):
            Trial().test_keeps_its_properties()
    except CheckFailed as failure:
        (directory / "property").write_text(str(failure).partition(":")[0], encoding="utf-8")


def trial(bug: type, number: int) -> dict[str, str]:
    """Return those of the cells ``find``, ``shrink`` and ``property`` that a trial has reached."""
    with TemporaryDirectory() as directory:
        process = Process(target=_fuzz, args=(bug, number, Path(directory)))
        process.start()
        process.join()
        if process.exitcode not in {0, -signal.SIGPROF}:
            raise SystemExit(f"a trial ended with the exit code {process.exitcode}")
        paths = [Path(directory, name) for name in ("find", "shrink", "property")]
        return {path.name: path.read_text(encoding="utf-8") for path in paths if path.exists()}


def main() -> int:
    bugs = {bug.__name__: bug for bug in STORIES}
    parser = ArgumentParser(description=__doc__, formatter_class=RawDescriptionHelpFormatter)
    parser.add_argument("bugs", nargs="*", metavar="BUG")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    if unknown := [name for name in options.bugs if name not in bugs]:
        parser.error(f"unknown bug: {unknown[0]}; use one of {', '.join(bugs)}")
    names = options.bugs or list(bugs)
    print("| Bug | Property | CPU seconds to find | CPU seconds to shrink |\n|---|---|--:|--:|")
    found = 0
    shrunk = 0
    for name in names:
        cells = trial(bugs[name], options.seed)
        found += "find" in cells
        shrunk += "shrink" in cells
        shrink = cells.get("shrink", "TOO SLOW" if "find" in cells else "")
        row = [f"`{name}`", cells.get("property", ""), cells.get("find", "NOT FOUND"), shrink]
        print(f"| {' | '.join(row)} |", flush=True)
    print(f"\nFound {found} of {len(names)}, and shrank {shrunk} in time.")
    allowed = 0 if options.bugs else ALLOWED_MISSES
    return int(len(names) - found > allowed or shrunk < found)


if __name__ == "__main__":
    raise SystemExit(main())
