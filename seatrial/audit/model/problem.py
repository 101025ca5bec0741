"""The constants of the model: a failure, the replicas that it may move, and their constraints.

Selectors have already been resolved to sets of nodes and to counters of pods (`Tally`). Pods that cannot move
appear only as fixed amounts in those counters. Records refer to each other by index.

Traces store a `Problem`, so do not rename its fields, and declare any new field with `_optional`.
"""

from collections import Counter
from collections.abc import Mapping
from enum import StrEnum
from functools import cached_property
from typing import TypeAlias, TypeVar

from attrs import field, frozen

from seatrial.audit.model.schedule import DrainStage, schedule_of
from seatrial.core.encoding import OMIT_DEFAULT
from seatrial.model.kubernetes.filters import Topology, occupied
from seatrial.model.kubernetes.masks import Mask, contains, mask_of

JUST_STARTED = 2**62
"""The start time of a new pod, or of one whose start time is unknown."""

ATTACHMENTS_PREFIX = "volume attachments of "
"""The prefix of the resource that counts a CSI driver's attachments on a node. The driver's name follows."""

RACE_LIMIT = 2
"""How many nodes of a zone may be tainted before the node lifecycle controller stops evicting there.

The controller taints one node every 10 s, and notices nodes that fail together up to 15 s apart. It may
therefore taint some nodes before it sees that the zone is unhealthy. The lost nodes of such a zone are called
*racing* nodes.
"""

Requests: TypeAlias = tuple[tuple[int, int], ...]
"""Pairs of an index into `Nodes.resources` and a positive amount."""

_T = TypeVar("_T")


def _optional(default: _T) -> _T:
    """Declare a field that traces omit while it has its default, so that existing trace ids do not change."""
    return field(default=default, metadata={OMIT_DEFAULT: True})


class Phase(StrEnum):
    READY = "ready"
    UNREADY = "not ready"
    STARTING = "starting"
    STUCK = "not starting"
    """Bound to a node, but its containers never start."""
    UNREACHABLE = "unreachable"
    TERMINATING = "terminating"
    PENDING = "pending"
    MISSING = "not created"
    GONE = "not replaced"


class Obstacle(StrEnum):
    """Why a pod is never replaced."""

    NONE = ""
    NO_CONTROLLER = "no controller"
    TERMINATING = "still terminating"
    PREDECESSOR = "unready predecessor"
    BACKOFF_LIMIT = "backoff limit"
    QUOTA = "quota"
    POD_SECURITY = "pod security"
    WEBHOOK = "webhook"
    LIMIT_RANGE = "limit range"
    PRIORITY_CLASS = "priority class"


@frozen(cache_hash=True)
class Nodes:
    """All nodes, and the amount of each resource that is free on them before the failure."""

    names: tuple[str, ...]
    resources: tuple[str, ...]
    free: tuple[tuple[int, ...], ...]
    _room: dict[Requests, Mask] = field(init=False, eq=False, repr=False, factory=dict)

    @cached_property
    def attachments(self) -> frozenset[int]:
        """The indexes of the resources that count volume attachments.

        Preemption never frees these, because the scheduler still counts the volumes of a victim.
        """
        return frozenset(
            number for number, name in enumerate(self.resources) if name.startswith(ATTACHMENTS_PREFIX)
        )

    def with_room(self, requests: Requests) -> Mask:
        """Return the nodes whose `free` resources cover the requests. The result is cached."""
        if requests not in self._room:
            self._room[requests] = mask_of(
                node
                for node, free in enumerate(self.free)
                if all(free[resource] >= amount for resource, amount in requests)
            )
        return self._room[requests]


@frozen
class Tally:
    """A counter of the pods that match a selector, for an affinity, anti-affinity or spread constraint.

    Attributes:
        topology: The domains by which the pods are counted.
        fixed: Pairs of a node and the number of matching pods that never leave it.
        counts_terminating: Whether terminating pods count. They do for affinity and anti-affinity, but not
            for topology spread.
    """

    topology: Topology
    fixed: tuple[tuple[int, int], ...]
    counts_terminating: bool

    @property
    def occupied(self) -> Mask:
        """The nodes whose domain has a counted pod that never leaves."""
        return occupied(self.topology, dict(self.fixed))


@frozen
class Spread:
    """A hard topology spread constraint.

    Attributes:
        tally: The index of the tally that counts the matching pods.
        max_excess: How many more pods than the emptiest domain a domain may have and still accept this pod.
        counted: The nodes whose pods and domains are counted.
        honors_cordon: Whether a node stops counting when it is cordoned.
        too_few_from: The number of cordoned nodes at which there are first fewer domains than ``minDomains``.
        min_domains: The value of ``minDomains`` in a rolling drain, where domains come and go. Otherwise it
            is 1, and `too_few_from` applies.
    """

    tally: int
    max_excess: int
    counted: Mask
    honors_cordon: bool
    too_few_from: int
    min_domains: int = _optional(1)


@frozen(cache_hash=True)
class Spec:
    """The scheduling constraints of a replica, resolved to sets of nodes and to indexes of tallies.

    Attributes:
        eligible: The nodes that its selectors, tolerations and volumes allow.
        candidates: The eligible nodes that have room for it, or could have after a drain or a preemption.
        counted_in: The tallies that count it.
        avoids: Tallies that must be zero in its domain, for pod anti-affinity.
        needs: Tallies that must be positive in its domain, for its pod affinity.
        may_be_first: Whether it matches its own affinity, and so may be placed while all of `needs` are zero.
        budgets: The indexes of the disruption budgets that cover it.
        lingers: Whether the time that it takes to terminate can affect an outcome, and so is modelled.
        is_optional: Whether something that is not modelled may keep it pending.
        gets_ready: Whether a new pod becomes ready, or None if it may or may not.
        preempts: Whether it could evict pods of lower priority to get their resources.
        preempts_conflicts: Whether it could also do so to satisfy `avoids` or `spreads`.
        exclusions: Pairs of a filter's name and the nodes that the filter removes from `eligible`.
        priority: Its priority, or 0 if no pod of the problem may be preempted.
        is_exposed: Whether it may be preempted.
        attached_claim: A claim whose volume stays attached to a lost node, so that the new pod never starts.
    """

    requests: Requests
    eligible: Mask
    candidates: Mask
    tolerates_cordon: bool = False
    counted_in: tuple[int, ...] = ()
    avoids: tuple[int, ...] = ()
    needs: tuple[int, ...] = ()
    may_be_first: bool = False
    spreads: tuple[Spread, ...] = ()
    budgets: tuple[int, ...] = ()
    lingers: bool = False
    is_optional: bool = False
    gets_ready: bool | None = True
    preempts: bool = False
    preempts_conflicts: bool = False
    exclusions: tuple[tuple[str, Mask], ...] = ()
    priority: int = _optional(0)
    is_exposed: bool = _optional(default=False)
    attached_claim: str = _optional("")

    @property
    def reads(self) -> tuple[int, ...]:
        """The tallies that decide its placement."""
        return (*self.avoids, *self.needs, *(spread.tally for spread in self.spreads))


@frozen
class Budget:
    """A disruption budget.

    Attributes:
        desired: The number of pods that must stay ready.
        fixed: The number of its ready pods that are not among the replicas.
        is_broken: Whether Kubernetes cannot compute it, and so allows no disruption.
        is_uncertain: Whether the audit cannot predict it, so that any eviction may be allowed or refused.
        evicts_unready: Whether it always allows the eviction of a pod that is not ready.
        deters_preemption: False if its selector is empty, since the scheduler then disregards it.
    """

    name: str
    desired: int
    fixed: int
    is_broken: bool = False
    is_uncertain: bool = False
    evicts_unready: bool = False
    deters_preemption: bool = _optional(default=True)


@frozen
class Replica:
    """A pod and its successive replacements.

    Attributes:
        is_evictable: Whether the taints of its lost node evict it.
        is_drained: Whether a drain evicts it. This is false for the pod of a DaemonSet.
        is_stateful: Whether the old pod must be gone before the new one is created.
        after: Replicas that must be ready before it is created.
        obstacle: Why its pod is never replaced, or `Obstacle.NONE`.
        refused_by: The name of the quota, Pod Security level, webhook or other object behind `obstacle`.
        started: When its first pod started, in seconds, if it may be preempted.
        first_requests: The requests of its first pod, if they differ from those of its spec and matter.
    """

    name: str
    workload: int
    spec: int
    phase: Phase
    node: int
    is_evictable: bool = False
    is_drained: bool = True
    is_stateful: bool = False
    after: tuple[int, ...] = ()
    obstacle: Obstacle = Obstacle.NONE
    refused_by: str = _optional("")
    started: int = _optional(JUST_STARTED)
    first_requests: Requests | None = field(default=None, metadata={OMIT_DEFAULT: True})


@frozen
class Target:
    """The condition under which a workload has recovered.

    Attributes:
        needed: The number of pods that must be ready.
        fixed: The number of its ready pods that are not among the replicas.
    """

    name: str
    needed: int
    fixed: int


@frozen(cache_hash=True)
class Problem:
    """One failure of one cluster.

    Attributes:
        down: The nodes that do not answer.
        fenced: The down nodes that are marked out of service, so that their pods are deleted by force.
        racing: For each zone in which evictions stop, its lost nodes. See `RACE_LIMIT`.
        drain: The nodes to drain in turn.
        stuck: The nodes to drain that are down, and so never finish terminating their pods.
        batch: How many nodes a rolling drain takes at a time, or 0 if no node is uncordoned.
        surge: The node that replaces each drained node, if the rolling drain adds any.
        has_preemption: Whether any replica may be preempted.
    """

    nodes: Nodes
    specs: tuple[Spec, ...]
    tallies: tuple[Tally, ...]
    budgets: tuple[Budget, ...]
    replicas: tuple[Replica, ...]
    workloads: tuple[Target, ...]
    down: Mask = 0
    fenced: Mask = 0
    racing: tuple[Mask, ...] = ()
    drain: tuple[int, ...] = ()
    stuck: Mask = 0
    batch: int = _optional(0)
    surge: tuple[int, ...] = _optional(())
    has_preemption: bool = _optional(default=False)

    @cached_property
    def schedule(self) -> tuple[DrainStage, ...]:
        """The stages of the drain. Stage 0 is the time before the drain begins."""
        return schedule_of(self.drain, self.batch, self.surge)

    @cached_property
    def spec_counts(self) -> Mapping[int, int]:
        """The number of replicas of each spec."""
        return Counter(replica.spec for replica in self.replicas)

    @property
    def last_stage(self) -> int:
        return len(self.schedule) - 1

    @property
    def reuses_room(self) -> bool:
        """Whether other pods can take the room that pods leave, as in a rolling drain or a preemption."""
        return bool(self.batch) or self.has_preemption

    def requests_of(self, replica: int, *, is_first: bool) -> Requests:
        """Return the requests of a replica's first pod, or of a later one."""
        first = self.replicas[replica].first_requests
        return first if is_first and first is not None else self.spec_of(replica).requests

    def spec_of(self, replica: int) -> Spec:
        return self.specs[self.replicas[replica].spec]

    def has_drained(self, replica: Replica, stage: DrainStage) -> bool:
        """Return whether the drain has asked for the eviction of a replica's first pod, up to `stage`."""
        return (
            replica.is_drained and replica.node in self.drain and not contains(stage.upcoming, replica.node)
        )

    def is_well_formed(self) -> bool:
        """Return whether all sizes agree and all indexes are in range.

        A problem that is read from a trace file needs this check, because the file may hold anything.
        """
        size = len(self.nodes.names)
        resources = len(self.nodes.resources)
        specs = self.specs
        replicas = self.replicas
        masks = [self.down, self.fenced, self.stuck, *self.racing, *(spec.eligible for spec in specs)]
        indexes = (
            (size, [*self.drain, *self.surge, *(node for tally in self.tallies for node, _ in tally.fixed)]),
            (size + 1, [replica.node + 1 for replica in replicas]),
            (1 << size, masks),
            (1 << size, [spec.candidates for spec in specs]),
            (resources, [resource for spec in specs for resource, _ in spec.requests]),
            (resources, [resource for replica in replicas for resource, _ in replica.first_requests or ()]),
            (size + 1, [self.batch]),
            (len(self.tallies), [tally for spec in specs for tally in (*spec.reads, *spec.counted_in)]),
            (len(self.budgets), [budget for spec in specs for budget in spec.budgets]),
            (len(specs), [replica.spec for replica in replicas]),
            (len(self.workloads), [replica.workload for replica in replicas]),
            (len(replicas), [earlier for replica in replicas for earlier in replica.after]),
        )
        return (
            all(0 <= index < limit for limit, values in indexes for index in values)
            and len(self.surge) in {0, len(self.drain) if self.batch else 0}
            and [len(free) for free in self.nodes.free] == [resources] * size
            and all(len(tally.topology.domains) == size for tally in self.tallies)
            and all(replica.obstacle or replica.phase is not Phase.GONE for replica in replicas)
            and all(
                not spread.counted & ~self.tallies[spread.tally].topology.labelled
                for spec in specs
                for spread in spec.spreads
            )
        )
