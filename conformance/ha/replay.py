"""Run a recorded story on the model, and pair each real observation with the model's prediction."""

import re
from collections.abc import Hashable, Iterable, Iterator
from contextlib import suppress
from functools import cache
from itertools import combinations
from typing import Any

from attrs import frozen

from conformance.ha.hosts import BALANCER
from conformance.ha.observation import REQUESTS, ROUTES
from conformance.ha.recording import Recording
from conformance.ha.stories import Step
from conformance.manifests import Json
from seatrial import CheckFailed, Cluster, NotPossible

RESULTS = {
    "200": "ok",
    "201": "acknowledged",
    "429": "refused",
    "500": "refused",
    "timeout": "timeout",
    "closed": "unreachable",
}
"""The model's name for each answer. Any other answer disagrees."""

COMPONENTS = {"scheduler": "scheduler", "controller-manager": "replicaset"}
"""A component of the model for each real program that holds a lease."""

CAPACITY = 4
"""No story fills a node."""

BUDGETS: Json = {
    "stops": 1,
    "operations": 1,
    "forced_deletions": 1,
    "member_changes": 1,
    "restores": 1,
    "pods": 6,
}
"""Verbs would raise these on demand, but would build the model again for each story."""


@frozen
class Check:
    step: int
    subject: str
    real: frozenset[Hashable]
    allowed: frozenset[Hashable]

    @property
    def agrees(self) -> bool:
        return bool(self.real) and self.real <= self.allowed

    def __str__(self) -> str:
        real = " and ".join(sorted(map(str, self.real)))
        allowed = " or ".join(sorted(map(str, self.allowed)))
        return f"step {self.step}, {self.subject}: really {real}; predicted {allowed}"


Prediction = tuple[str, Iterable[Hashable], Iterable[Hashable]]
"""A subject, its real values, and the values that the model allows."""


def replay(recording: Recording, **parameters: Any) -> list[Check]:
    """Return the checks of a story. A step that the model cannot take is the last, and disagrees."""
    story = recording.story
    layout: Json = {"api_endpoint": story.api_endpoint, "workers": story.workers}
    if story.health_check:
        layout["health_check"] = story.health_check
    model = _Model(_settled(story.topology, **layout, **parameters).copy())
    checks = []
    for number, (step, result) in enumerate(zip(story.steps, recording.results, strict=True), 1):
        try:
            for subject, real, allowed in model.take(step, result):
                checks.append(Check(number, subject, frozenset(real), frozenset(allowed)))
        except (NotPossible, CheckFailed) as error:
            checks.append(Check(number, step[0], frozenset({"possible"}), frozenset({str(error)})))
            break
    return checks


def summarize(stories: list[list[Check]]) -> str:
    checks = [check for story in stories for check in story]
    agreeing = sum(all(check.agrees for check in story) for story in stories)
    return (
        f"Stories: {agreeing} of {len(stories)} agree. "
        f"Observations: {sum(check.agrees for check in checks)} of {len(checks)} agree; "
        f"{sum(len(check.allowed) == 1 for check in checks)} predictions are a single outcome."
    )


@cache
def _settled(topology: str, **parameters: Any) -> Any:
    cluster = Cluster(f"kubernetes-{topology}", replicas=2, capacity=CAPACITY, **BUDGETS, **parameters)
    cluster.settle()
    return cluster


def _route(via: str) -> str | None:
    return None if via == BALANCER else via


class _Model:
    def __init__(self, cluster: Any) -> None:
        self._cluster = cluster
        self._names: dict[str, str] = {}
        """The real name of each object that the story wrote."""
        self._incumbent: tuple[str, int] | None = None
        """The last leader that the model shared with the real cluster, and its term in the model."""

    def take(self, step: Step, result: Any) -> Iterator[Prediction]:
        cluster = self._cluster
        match step:
            case ("settle",):
                yield from self._settle(result["leaders"])
                yield from self._requests(result)
                yield from self._leases(result)
                yield from self._objects(result)
            case ("elect", host):
                cluster.elect(host)
                self._incumbent = _leadership(cluster)
            case ("restore",):
                cluster.restore()
                self._incumbent = None
            case ("write", via):
                answer = cluster.write(_route(via))
                self._names[answer.name] = f"write-{len(self._names) + 1}"
                yield f"write via {via}", [RESULTS.get(result, result)], [str(answer)]
            case ("scale", replicas):
                cluster.scale("web", replicas)
            case ("delete", node, manner):
                for name in [pod.name for pod in cluster.pods if pod.node == node]:
                    cluster.delete(name, force=manner == "force")
            case (verb, *hosts) if verb.endswith("_member"):
                yield " ".join(step), [result], [self._change_members(verb, hosts)]
            case (verb, *arguments):
                getattr(cluster, verb)(*arguments)

    def _change_members(self, verb: str, hosts: list[str]) -> str:
        try:
            if verb == "announce_member":
                self._cluster.add_member(*hosts, start=False)
            else:
                getattr(self._cluster, verb)(*hosts)
        except NotPossible as error:
            message = re.search(r"etcdserver: [\w -]*\w", str(error))
            return message[0] if message else str(error)
        return "ok"

    def _settle(self, leaders: list[str]) -> Iterator[Prediction]:
        """Settle. If the model has held an election, any member that it can elect may have won."""
        before = self._cluster.copy()
        self._cluster.settle()
        futures = [self._cluster]
        if _leadership(self._cluster) not in {None, self._incumbent}:
            for member in self._cluster.etcd.members:
                if member.is_up and not member.is_leader:
                    future = before.copy()
                    with suppress(NotPossible):
                        future.elect(member.name)
                        futures.append(future)
        for future in futures:
            if future is not self._cluster and _leaders(future) == tuple(leaders):
                self._cluster = future
                future.settle()
        self._incumbent = _leadership(self._cluster)
        yield "members that claim to lead", [tuple(leaders)], map(_leaders, futures)

    def _requests(self, seen: Json) -> Iterator[Prediction]:
        for kind in REQUESTS:
            for via in ROUTES:
                real = [RESULTS.get(answer, answer) for answer in seen[kind][via]]
                yield f"{kind} via {via}", real, self._cluster.outcomes(kind, _route(via))
        yield "new pod", [seen["new pod"]], _new_pod_phases(self._cluster.copy())

    def _leases(self, seen: Json) -> Iterator[Prediction]:
        for program in COMPONENTS:
            yield f"acting {program}s", [len(seen[program])], _acting_counts(self._cluster, program)

    def _objects(self, seen: Json) -> Iterator[Prediction]:
        """If API servers are degraded, each Node may fare as in the best case or as in the worst."""
        if "members" not in seen:  # a member that boots without a quorum does not show its data
            return
        cluster = self._cluster.copy()
        best = self._stored(cluster)
        if cluster.degraded:
            cluster.settle_degraded()
        worst = self._stored(cluster)
        real = seen | {"pods": [phase for phase, _ in seen["pods"]]}
        for subject, predicted in best.items():
            allowed = [predicted, worst[subject]]
            if subject in {"not ready", "tainted"}:
                at_risk = set(worst[subject]).difference(predicted)
                for size in range(len(at_risk)):
                    allowed += [[*predicted, *nodes] for nodes in combinations(at_risk, size)]
            yield subject, [tuple(sorted(real[subject]))], [tuple(sorted(names)) for names in allowed]

    def _stored(self, cluster: Any) -> dict[str, list[str]]:
        return {
            "members": [member.name for member in cluster.etcd.members],
            "not ready": [node.name for node in cluster.nodes if not node.is_ready],
            "tainted": [node.name for node in cluster.nodes if "NoExecute" in node.taints],
            "pods": [str(pod.phase) for pod in cluster.pods],
            "objects": [self._names[name] for name in cluster.objects],
        }


def _leaders(cluster: Any) -> tuple[str, ...]:
    return tuple(member.name for member in cluster.etcd.members if member.is_leader)


def _leadership(cluster: Any) -> tuple[str, int] | None:
    leader = cluster.etcd.leader
    return None if leader is None else (leader.name, leader.term)


def _acting(cluster: Any, program: str) -> list[str]:
    components = (component for host in cluster.hosts for component in host.components)
    return [item.host for item in components if item.name == COMPONENTS[program] and item.is_leader]


def _after_exits(cluster: Any, program: str) -> Iterator[Any]:
    """Yield a copy for each way in which a leader on a degraded host can lose its lease.

    `settle` lets every retry succeed, so it never takes these steps.
    """
    for host in set(_acting(cluster, program)).intersection(cluster.degraded):
        for member in cluster.etcd.members:
            future = cluster.copy()
            with suppress(NotPossible):  # it may use that member already
                future.take(f"apiserver-{host} turns to {member.name}")
            with suppress(NotPossible):
                future.take(f"the {program} on {host} cannot renew its lease, and exits")
                yield future


def _acting_counts(cluster: Any, program: str) -> set[int]:
    return {len(_acting(future, program)) for future in (cluster, *_after_exits(cluster, program))}


def _new_pod_phases(cluster: Any) -> set[str]:
    phases = set()
    if cluster.degraded and cluster.outcomes("write") != {"acknowledged"}:
        phases.add("not created")
    try:
        name = cluster.create_pod()
    except NotPossible:
        return {"not created"}
    futures = [cluster, *_after_exits(cluster, "scheduler")]
    cluster.settle()
    return phases | {str(future[name].phase) for future in futures}
