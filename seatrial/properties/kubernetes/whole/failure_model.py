"""The failures and repairs of a whole cluster that a search tries, and the goals of its settled states."""

from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any, ClassVar

from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import Incident
from seatrial.core.verbs import Script
from seatrial.model.kubernetes.api.objects import Scale
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.whole.actions.failures import links_between
from seatrial.model.kubernetes.whole.rules import DEPLOYMENT, STATEFUL_SET
from seatrial.properties.kubernetes.parameters import LABELS
from seatrial.properties.kubernetes.whole.choices import STAGES, StagedVerbs
from seatrial.properties.kubernetes.whole.settled_key import coarse_key, detailed_key
from seatrial.support.text import Identifier, say

WRITES_SUCCEED = "writes-succeed"
REPLICAS_RESTORED = "replicas-restored"
NEW_POD_RUNS = "new-pod-runs"

SWITCHES = ("deaths", "returns", "cuts")
"""The budgets with which 0 leaves out some incidents."""


class ClusterFailures(StagedVerbs):
    """The `FailureModel` of ``kubernetes-stacked`` and ``kubernetes-external``."""

    goals: ClassVar[tuple[str, ...]] = (WRITES_SUCCEED, NEW_POD_RUNS, REPLICAS_RESTORED)
    budgets: ClassVar[tuple[str, ...]] = (
        *SWITCHES,
        *("terms", "batches", "failures", "user-pods", "writes", "pods", "placements", "stops"),
        *("operations", "forced-deletions", "member-changes", "restores"),
    )

    def __init__(self, script: Script, memo: set[Hashable]) -> None:
        super().__init__(script)
        self._idle = memo

    @staticmethod
    def parameters_for(
        values: Mapping[str, Any], given: Collection[str], events: int, *, is_new: bool = True
    ) -> dict[str, Any]:
        for name in ClusterFailures.budgets:
            if name in given and (name not in SWITCHES or values[name]):
                remedy = "remove it, or use 0 to leave those events out" if name in SWITCHES else "remove it"
                raise WrongUsage(f"--{LABELS.get(name, name)} has no effect on sequences of events; {remedy}")
        if not values["deaths"] and not values["cuts"]:
            raise WrongUsage("--events has no failure to try; remove --host-failures or --cuts")
        most_replicas = (
            values["pods"] if values["operations"] else values["replicas"]
        )  # a story may have scaled
        changed = {
            "user-pods": values["user-pods"] + 1,
            "writes": values["writes"] + events + 1,
            "pods": values["pods"] + events * most_replicas,
            "placements": 1,
        }
        replicas = values["replicas"] + values["stateful-replicas"]
        if is_new and "capacity" not in given and values["capacity"] == replicas:
            changed["capacity"] = values["capacity"] + 1  # one worker has room for the new pod too
        return changed

    def key(self, choices: Sequence[Any], *, is_detailed: bool) -> Hashable:
        if is_detailed:
            return detailed_key(self._store, self._network, self.script.locals), tuple(choices)
        stage = frozenset(part for choice in choices for part in choice if part in STAGES)
        return coarse_key(self._store, self._network, self.script.locals), stage

    # Incidents

    def incidents(self) -> Sequence[Incident]:
        kinds = {"crash": "die", "restart": "return"}
        found = (*self._of_hosts(), *self._of_zones(), *self._of_links())
        return [
            item
            for item in found
            if self.script.candidates(kinds.get(item.verb.removesuffix("_zone"), "cut"))
        ]

    def _of_hosts(self) -> Iterator[Incident]:
        for host in self._view.hosts:
            if host.is_up:
                yield Incident("crash", (host.name,), say("{} dies", host.name), "host")
            elif not self._store.is_vacant(host.name):
                yield Incident("restart", (host.name,), say("{} returns", host.name), "host", is_repair=True)

    def _of_zones(self) -> Iterator[Incident]:
        for zone in sorted({zone for _, zone in self._network.zones}):
            name = Identifier(zone)
            hosts = self._zone(zone)
            if self._network.dead.issuperset(hosts):
                if not any(map(self._store.is_vacant, hosts)):
                    yield Incident(
                        "restart_zone", (zone,), say("the zone {} returns", name), "zone", is_repair=True
                    )
                continue
            yield Incident("crash_zone", (zone,), say("the zone {} is lost", name), "zone")
            if not links_between(hosts, [*self._hosts, BALANCER]) <= self._network.links:
                category = (
                    "zone" if self.script.candidates("die") else "partition"
                )  # "any zone" means its loss
                yield Incident("isolate_zone", (zone,), say("the zone {} is cut off", name), category)

    def _of_links(self) -> Iterator[Incident]:
        for host in self._view.hosts:
            if host.is_up and not self._isolation(host.name) <= self._network.links:
                yield Incident("isolate", (host.name,), say("{} is cut off", host.name), "partition")
        members = [member.name for member in self._view.etcd.members]
        for size in range(2, len(members) // 2 + 1):
            for side in combinations(members, size):
                yield Incident("partition", (side,), say("{} are cut off", side), "partition")
        if self._network.links or self._network.cut:
            yield Incident("heal", (), say("all links are restored"), "partition", is_repair=True)

    # Goals

    def leave_mark(self) -> None:
        if self._view.outage is None:
            self._prepare_request()
            self._write(None, self._backend)

    def unmet_goal(self, goals: Sequence[str], *, is_detailed: bool) -> tuple[str, str] | None:
        start = self.script.length
        reason = self._why_writes_fail()
        if reason and WRITES_SUCCEED in goals:
            return WRITES_SUCCEED, reason
        for goal, why_not in (
            (NEW_POD_RUNS, lambda: self._why_no_new_pod(on_every_node=is_detailed)),
            (REPLICAS_RESTORED, self._why_too_few_replicas),
        ):
            self.script.rewind(start)
            if goal in goals and (reason := why_not()):
                return goal, reason
        return None

    def _why_writes_fail(self) -> str | None:
        """Write through every backend and member. The read lets the properties look for earlier writes."""
        outage = self._view.outage
        if not self._pool:
            self._write(None, None)
            return outage or say("the load balancer reaches no API server that works")
        self._read(None, self._backend, cached=False)
        start = self.script.length
        for host, member in self._routes(self._pool):
            self.script.rewind(start)
            self._route(None, host, member)
            if self._write(None, host) != "acknowledged":
                way = dict.fromkeys(filter(None, (host, member)))
                return outage or say("the writes that go through {} fail", [*way])
        return None

    def _why_no_new_pod(self, *, on_every_node: bool) -> str | None:
        try:
            name = self.create_pod()
        except WrongUsage:
            return self._view.outage or say("a new pod cannot be created")
        if not on_every_node:
            self.settle()
        return None if self._runs(name, [None] if on_every_node else ()) else say("a new pod stays Pending")

    def _runs(self, pod: str, choices: Sequence[Hashable]) -> bool:
        """Return whether a pod runs after each of the choices that are due. If not, the run shows it."""
        if not choices:
            return pod in self._view.running and self._view[pod].phase == "Running"
        start = self.script.length
        for choice in choices:
            self.script.rewind(start)
            if not self._runs(pod, self.proceed(choice)):
                return False
        return True

    def _why_too_few_replicas(self) -> str | None:
        view = self._view
        ready = {node.name for node in view.nodes if node.is_ready}
        owners = [
            STATEFUL_SET if pod.name.startswith(STATEFUL_SET) else DEPLOYMENT
            for pod in view.pods
            if not pod.is_bare and pod.phase == "Running" and pod.node in ready and pod.name in view.running
        ]
        for scale in self._store.latest.values(Scale):
            if (count := owners.count(scale.name)) != scale.replicas:
                return say("{} has {} of its {} replicas", Identifier(scale.name), count, scale.replicas)
        return None
