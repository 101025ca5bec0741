"""The failures and repairs of a whole cluster that a search tries, and the goals of its settled states."""

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from typing import Any, ClassVar

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.incidents import (
    Availability,
    Course,
    Diagnosis,
    Division,
    Effect,
    ExplainedNote,
    Incident,
    Merging,
    Reader,
)
from seatrial.core.note import Note, NoteKind
from seatrial.core.parameter import Values
from seatrial.core.process import replace
from seatrial.core.property import Property
from seatrial.core.suggestion import Promise, suggest_options
from seatrial.core.verbs import Script
from seatrial.model.kubernetes.api.objects import Pod, Scale, StatefulPod
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.ledger import Ledger
from seatrial.model.kubernetes.whole.network import Endpoint, Network
from seatrial.properties.kubernetes.pods import sandboxes_in
from seatrial.scenarios.kubernetes.display.explanation import Locals, state_of, view_of
from seatrial.scenarios.kubernetes.parameters import LABELS
from seatrial.scenarios.kubernetes.whole._diagnosis import (
    assumptions_of,
    availability_of,
    diagnose,
    omissions_of,
)
from seatrial.scenarios.kubernetes.whole.choices import RECONCILE, STAGES, StagedVerbs
from seatrial.scenarios.kubernetes.whole.effects import effects_of
from seatrial.scenarios.kubernetes.whole.faults import FAULTS, RANDOM_FAULTS, VERBS, Situation, incidents_in
from seatrial.scenarios.kubernetes.whole.first_nodes import FIRST_NODES
from seatrial.scenarios.kubernetes.whole.goals import (
    GOALS,
    controllers_run,
    keeps_serving,
    new_pod_runs,
    replicas_restored,
    routes_restored,
    writes_succeed,
)
from seatrial.scenarios.kubernetes.whole.health import Health, health_of
from seatrial.scenarios.kubernetes.whole.layout import layout_of
from seatrial.scenarios.kubernetes.whole.own_workloads import own_workloads
from seatrial.scenarios.kubernetes.whole.parameters import (
    ENDPOINTS,
    most_replicas,
    total_replicas,
    workloads_of,
)
from seatrial.scenarios.kubernetes.whole.parts import WorkloadGroup, current_parts, with_only
from seatrial.scenarios.kubernetes.whole.placements import other_placements, role_of
from seatrial.scenarios.kubernetes.whole.reading import ViewReader
from seatrial.scenarios.kubernetes.whole.settled_key import (
    coarse_key,
    detailed_key,
    final_key,
    has_bridge,
    has_coarse_key,
)
from seatrial.support.text import Identifier, listed, say

SWITCHES = tuple(dict.fromkeys(verb.budget for verb in VERBS if verb.budget))
"""The fault budgets that a user can set to 0 to leave their incidents out of a search."""

COUNTED_FAILURES = ("deaths", "cuts", "stops")
"""The budgets with which a user can ask for several failures in a row."""

ONLY_ZONE = say("losing the only zone, which stops everything")

SHARED_ZONE = say(
    "That needs all replicas in the zone. The scheduler avoids that if it can, but a drain or an outage can "
    "leave them there; --first-nodes chooses their nodes."
)

STATIC_VIP = say(
    "This assumes that kube-vip runs as a static pod. As a DaemonSet in ARP mode, it can keep the address "
    "on a host whose API server has stopped."
)

OMISSIONS = (
    say("failures during a recovery"),
    *(fault.omission for fault in RANDOM_FAULTS),
    say("the operator's changes"),
    say("intrusions"),
)

OPTIONAL_FAULTS = {"stops": say("stopped programs"), **{kind.name: kind.omission for kind in KINDS.values()}}
"""The parameters that add incidents, each with its phrase under "not checked"."""

CATEGORIES = tuple(dict.fromkeys(fault.category for fault in FAULTS))

STATES = 20_000
"""The budget of a search of all states. A cited command must still find its trace within this limit."""

STATES_WITH_ONE_MEMBER = 300_000
"""Without messages between the members of etcd, a state takes far less time."""

MAX_STARTS = 300
"""The first placements of the user's workloads that a search can try within minutes."""

EVENTS_TO_BLOCK_A_POD = 3
"""A StatefulSet's pod waits for an earlier one only after two failures and a repair."""


def _stage(choices: Sequence[Any]) -> frozenset[str]:
    return frozenset(item for choice in choices for item in choice[:2] if item in STAGES)


class ClusterFailures(StagedVerbs):
    """The `FailureModel` of ``kubernetes-stacked`` and ``kubernetes-external``."""

    goals: ClassVar[Mapping[str, Property]] = GOALS
    interim_goal: ClassVar[Property] = keeps_serving
    at_once: ClassVar[str] = "faults-at-once"
    budgets: ClassVar[tuple[str, ...]] = (
        *SWITCHES,
        *(fault.budget for fault in RANDOM_FAULTS if fault.budget and fault.budget not in SWITCHES),
        "stops",
        "terms",
        "batches",
        "user-pods",
        "writes",
        "pods",
        "placements",
        "operations",
        "forced-deletions",
        # --events refuses these in order. If --member-changes were removed first, the error for a lone
        # --learners would ask for it again.
        "learners",
        "member-changes",
        "intrusions",
    )

    def __init__(self, script: Script, memo: set[Hashable]) -> None:
        super().__init__(script)
        self._idle = memo

    @staticmethod
    def parameters_for(
        values: Values, given: Collection[str], events: int, *, is_new: bool = True
    ) -> dict[str, Any]:
        limited = ClusterFailures.limits(values, given)
        for name in (name for name in ClusterFailures.budgets if name not in limited):
            if name == "stops":
                if is_new and name in given and values[name] > 1:  # a story's stops count too
                    raise WrongUsage("--events limits the number of stops; use --stops 1 to include them")
            elif name in given and (name not in (*SWITCHES, "pauses") or values[name]):
                remedy = "remove it, or use 0 to leave those events out" if name in SWITCHES else "remove it"
                raise WrongUsage(f"--{LABELS.get(name, name)} has no effect on sequences of events; {remedy}")
        if "containers" in given and values["containers"] > 1:
            raise WrongUsage("--containers has no effect on sequences of events; remove it, or use simulate")
        if not any(values[name] for name in ("deaths", "cuts", "stops", *KINDS)):
            raise WrongUsage("--events has no failure to try; remove --host-failures or --cuts")
        may_have_scaled = values["operations"]
        replicas = values["pods"] if may_have_scaled else most_replicas(values)
        # A name is free again once its pod is gone, so only the lost nodes use names up.
        hosts = values["workers"] or values["control-planes"]
        replacements = min(events, hosts + 1) if values[ClusterFailures.at_once] else events
        changed = {
            "user-pods": values["user-pods"] + 1,
            "writes": values["writes"] + events + 1,
            "pods": values["pods"] + replacements * replicas,
            "placements": 1,
        }
        if is_new and "capacity" not in given and values["capacity"] == total_replicas(values):
            changed["capacity"] = values["capacity"] + 1  # one worker has room for the new pod too
        return changed

    @staticmethod
    def limits(values: Values, given: Collection[str]) -> Mapping[str, int]:
        if values[ClusterFailures.at_once] is None:  # the number of events replaces the budgets
            return {}
        return {name: values[name] for name in SWITCHES if name in given}

    @staticmethod
    def divide(given: Mapping[str, object], *, is_new: bool) -> Division:
        has_any_length = given.get(ClusterFailures.at_once) is not None
        kept = {
            name: value
            for name, value in given.items()
            if name not in ClusterFailures.budgets
            or (name in SWITCHES and has_any_length)
            or (name in (*SWITCHES, "pauses") and value == 0)
        }
        if kept.get("containers", 1) != 1:
            del kept["containers"]
        if "stops" in given:  # the number of events limits them, but those of a story count too
            kept["stops"] = 1 if is_new and given["stops"] != 0 else given["stops"]
        counts = {
            name: count for name in COUNTED_FAILURES if isinstance(count := given.get(name), int) and count
        }
        # Someone who allows two host failures wants to know what happens after the second. No sequence may
        # exceed a budget that was given, however, and a story may have used a part of one. Pairs of stopped
        # programs are too many.
        events = 2 if is_new and min(counts.values(), default=0) > 1 and not given.get("stops") else 1
        if given.get("deaths") == given.get("cuts") == 0 and not any(map(given.get, OPTIONAL_FAULTS)):
            events = 0
        # For each budget, the most that a sequence uses. Every search over events tries all placements.
        tried = {**dict.fromkeys((*SWITCHES, "stops"), events), "placements": 1}
        uncovered = [
            name
            for name, value in given.items()
            if value != kept.get(name) and not (isinstance(value, int) and value <= tried.get(name, 0))
        ]
        exceeded = [name for name, count in counts.items() if count > events]
        if not exceeded and sum(counts.values()) > events:  # such as a lost host together with a partition
            exceeded = list(counts)
        if has_any_length and events:
            return Division(None, kept, tuple(uncovered))
        return Division(events, kept, tuple(uncovered), tuple(exceeded))

    @staticmethod
    def reader(merging: Merging, passes: Callable[..., bool]) -> Reader:
        return ViewReader(merging, passes)

    @staticmethod
    def parts(states: Locals, merging: Merging) -> Sequence[WorkloadGroup]:
        return current_parts(states, are_coupled=Merging.COMBINATIONS in merging)

    @staticmethod
    def max_starts(values: Values) -> int | None:
        return MAX_STARTS if own_workloads(values) else None

    @staticmethod
    def hidden(states: Locals) -> Locals:
        return tuple(
            replace(local, is_hidden=True) if isinstance(local, Ledger) else local for local in states
        )

    @staticmethod
    def state_budget(values: Values) -> int:
        members = values.get("members", values["control-planes"]) + values["spare-hosts"]
        return STATES_WITH_ONE_MEMBER if members == 1 else STATES

    @staticmethod
    def room_after(values: Values, given: Collection[str], states: Locals) -> dict[str, Any]:
        view = view_of(states)
        if "capacity" in given or values["capacity"] != max(2, total_replicas(values)):
            return {}
        if health_of(states, view).is_full and any(pod.node is None for pod in view.pods):
            return {}  # the story is about a full cluster
        store = state_of(ReplicatedStore, states)
        wanted = sum(scale.replicas for scale in store.latest.values(Scale))
        wanted += sum(pod.is_bare for pod in view.pods)
        return {"capacity": wanted + 1} if wanted >= values["capacity"] else {}

    @staticmethod
    def is_usual(states: Locals) -> bool:
        return has_coarse_key(states)

    @staticmethod
    def categories_for(given: Collection[str], selected: Collection[str] | None) -> Sequence[str]:
        if selected is None:
            # A story that has stopped a program has not asked for more stops.
            return [name for name in CATEGORIES if name != "program" or "stops" in given]
        for name in selected:
            if name not in CATEGORIES:
                raise unknown_name("category", name, CATEGORIES, owner="the cluster")
        return list(selected)

    @classmethod
    def caveats(cls, values: Values, *, is_new: bool) -> Sequence[Note]:
        omissions = [
            *OMISSIONS,
            *(omission for name, omission in OPTIONAL_FAULTS.items() if not values[name]),
        ]
        scope = ExplainedNote(NoteKind.SCOPE, listed(omissions), details=tuple(omissions_of(values)))
        zone = [] if layout_of(values).zones else [Note(NoteKind.SCOPE, ONLY_ZONE, Identifier("--zones"))]
        return [*assumptions_of(values, is_new=is_new), *zone, scope]

    @staticmethod
    def diagnose(values: Values, view: Any, outage: Sequence[Incident] | None, goal: str | None) -> Diagnosis:
        return diagnose(values, view, outage, goal)

    @staticmethod
    def availability(view: Any) -> Availability | None:
        return availability_of(view)

    @staticmethod
    def remarks(values: Values, interruption: Sequence[Incident]) -> Sequence[str]:
        remarks = []
        is_spread = values["spread-zones"] or values["stateful-quorum"] or own_workloads(values)
        if [incident.verb for incident in interruption] == [
            ClusterFailures.crash_zone.__name__
        ] and not is_spread:
            remarks.append(SHARED_ZONE)
        if interruption:
            selection = suggest_options(f"--property {keeps_serving.name}", Promise.VIOLATION)
            remarks.append(say("To count that as an outage, use {}.", selection))
        if ENDPOINTS[values["api-endpoint"]] is Endpoint.VIP:
            remarks.append(STATIC_VIP)
        return remarks

    @staticmethod
    def other_starts(values: Values, events: int, merging: Merging) -> Iterator[dict[str, Any]]:
        if values[FIRST_NODES.name]:
            return
        by_host = Merging.HOSTS in merging
        by_name: list[type[Pod]] = []
        if by_host or events >= EVENTS_TO_BLOCK_A_POD:
            by_name.append(StatefulPod)
        if Merging.HISTORY in merging:
            by_name.append(Pod)
        are_coupled = Merging.COMBINATIONS in merging
        for nodes in other_placements(values, by_host=by_host, by_name=by_name, are_coupled=are_coupled):
            yield {FIRST_NODES.name: nodes}

    @staticmethod
    def effects(courses: Sequence[Course[Health]], values: Values) -> Mapping[str, Effect]:
        return effects_of(
            courses, ENDPOINTS[values["api-endpoint"]], workloads_of(values), values["toleration"]
        )

    def health(self) -> Health:
        return health_of(self.script.locals, self._view)

    def interruption(self, health: Health) -> str | None:
        return health.interruption

    def is_interim(self, choices: Sequence[Hashable]) -> bool:
        return choices == RECONCILE

    def focus(self, parts: Sequence[WorkloadGroup]) -> None:
        self._ignored = {workload.name for workload in self._network.workloads}.difference(*parts)

    def affects(self, choices: Sequence[Any], part: WorkloadGroup) -> bool:
        match choices[0]:
            case ("place", _, _, str(workload), _):
                return workload in part
        return True

    def _states_of(self, part: WorkloadGroup) -> tuple[ReplicatedStore, Locals]:
        states = self.script.locals
        if len(part) < len(self._network.workloads):
            states = with_only(part, states)
        return state_of(ReplicatedStore, states), states

    def key(self, choices: Sequence[Any], merging: Merging, part: WorkloadGroup) -> Hashable:
        store, states = self._states_of(part)
        faults = self._ledger.faults if self._ledger else ()
        names = Merging.PODS in merging and (
            frozenset(pod.name for pod in store.latest.values(Pod)),
            frozenset(sandbox.pod for _, sandbox in sandboxes_in(states)),
        )
        if Merging.HOSTS in merging:
            return detailed_key(store, self._network, states), tuple(choices), faults, names
        key = coarse_key(store, self._network, states, with_leaders=Merging.LEADERS in merging)
        return key, _stage(choices), tuple((fault.damage.kind, fault.category) for fault in faults), names

    def final_key(self, choices: Sequence[Any], part: WorkloadGroup) -> Hashable:
        stage = _stage(choices)
        if not stage.isdisjoint({"elect", "hold", "readyz"}):
            return self.key(choices, Merging.COARSE, part)
        store, states = self._states_of(part)
        return final_key(store, self._network, states, self._view), stage

    # Incidents

    @staticmethod
    def incident_texts(states: Locals) -> Sequence[str]:
        network = state_of(Network, states)
        store = state_of(ReplicatedStore, states)
        situation = Situation(view_of(states), network, store)
        return [incident.text for incident in incidents_in(situation, lambda _: True)]

    def incidents(self) -> Sequence[Incident]:
        incidents = incidents_in(self._faults, lambda kind: bool(self.script.candidates(kind)))
        return [incident for incident in incidents if incident.is_repair or self._has_room_for_a_fault()]

    def preludes(self, incidents: Sequence[Incident]) -> Mapping[Hashable, Sequence[Incident]]:
        members = self._store.hosts
        links = self._network.links
        survey = self._survey()
        leader = survey.leader
        if leader is None or has_bridge(members, links):  # the key has the leader
            return {}
        bridging = [
            incident
            for incident in incidents
            if incident.verb == self.cut_zones.__name__
            and has_bridge(members, links | self._faults.zone_link(*incident.arguments))
        ]
        followers = [host for host in survey.followers_of(leader) if host != leader.host]
        return {("lead", host): bridging for host in followers if bridging}

    def symmetry_class(self) -> Hashable:
        network = self._network
        zone_of = dict(network.zones)
        # Unless the user has placed the pods, the search tries every symmetric placement.
        pods = self._view.pods if self.script.parameters[FIRST_NODES.name] else ()
        zones: dict[str | None, list[tuple[Any, ...]]] = {}
        for host in (*self._hosts, BALANCER):
            conditions = sorted(item.name for item in network.conditions if item.host == host)
            parts = self._view[host].components if host != BALANCER else ()
            stopped = sorted(str(part.name) for part in parts if not part.is_up)
            damage = (
                host in network.dead,
                sum(host in link for link in network.links),
                *conditions,
                *stopped,
            )
            own = tuple(pod.name for pod in pods if pod.node == host)
            zones.setdefault(zone_of.get(host), []).append((role_of(host, network.endpoint), damage, own))
        return tuple(sorted(tuple(sorted(hosts)) for hosts in zones.values()))

    # Goals

    def leave_mark(self) -> None:
        if self._view.outage is None:
            self._prepare_request()
            self._write(None, self._backend)

    def unmet_goals(self, *, is_detailed: bool) -> Iterator[tuple[str, str]]:
        self._hide()
        if self._pool:
            self._read(None, self._backend, cached=False)  # lets the properties look for earlier writes
        start = self.script.length
        trials: dict[str, Callable[[], str | None]] = {
            writes_succeed.name: self._try_writes,
            new_pod_runs.name: lambda: self._try_new_pod(on_every_node=is_detailed),
            replicas_restored.name: lambda: (
                replicas_restored(self.script.locals) or routes_restored(self.script.locals)
            ),
        }
        for goal, trial in trials.items():
            self.script.rewind(start)
            if reason := trial():
                yield goal, reason

    def _try_writes(self) -> str | None:
        """Write through each API server and etcd member. Return why a write fails, or None."""
        if not self._pool:
            self._write(None, None)
        self._all_writes_succeed(self._routes(self._pool))  # the goal judges the last write
        return writes_succeed(self.script.locals)

    def _try_new_pod(self, *, on_every_node: bool) -> str | None:
        if self._view.outage:  # the request would begin with a health check, which may pass this time
            return new_pod_runs(self.script.locals)
        try:
            self.create_pod()
        except WrongUsage:
            reason = new_pod_runs(self.script.locals)
            if reason is None:  # it has judged an earlier pod
                raise
            return reason
        if on_every_node:
            reason = self._try_placements([None])
        else:
            self.settle()
            reason = new_pod_runs(self.script.locals)
        return reason or controllers_run(self.script.locals)

    def _try_placements(self, choices: Sequence[Hashable]) -> str | None:
        """Settle after each of the pending choices. Return why the new pod fails to run, or None."""
        if not choices:
            return new_pod_runs(self.script.locals)
        start = self.script.length
        for choice in choices:
            self.script.rewind(start)
            if reason := self._try_placements(self.proceed(choice)):
                return reason
        return None
