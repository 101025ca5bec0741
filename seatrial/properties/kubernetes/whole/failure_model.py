"""The failures and repairs of a whole cluster that a search tries, and the goals of its settled states."""

from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from typing import Any, ClassVar

from seatrial.core.errors import WrongUsage
from seatrial.core.incidents import Incident
from seatrial.core.property import Property
from seatrial.core.verbs import Script
from seatrial.properties.kubernetes.parameters import LABELS
from seatrial.properties.kubernetes.whole.choices import STAGES, StagedVerbs
from seatrial.properties.kubernetes.whole.faults import RANDOM_FAULTS, VERBS, incidents_in
from seatrial.properties.kubernetes.whole.goals import GOALS, new_pod_runs, replicas_restored, writes_succeed
from seatrial.properties.kubernetes.whole.settled_key import coarse_key, detailed_key
from seatrial.support.text import say

SWITCHES = tuple(dict.fromkeys(verb.budget for verb in VERBS))
"""The budgets with which 0 leaves out some incidents."""


class ClusterFailures(StagedVerbs):
    """The `FailureModel` of ``kubernetes-stacked`` and ``kubernetes-external``."""

    goals: ClassVar[Mapping[str, Property]] = GOALS
    limitations: ClassVar[tuple[str, ...]] = (
        say("before the first event, leaders and pods are where settle() puts them"),
        say(
            "not checked: {}. Use Fuzz for those.",
            [say("failures during a recovery"), *(fault.omission for fault in RANDOM_FAULTS)],
        ),
    )
    budgets: ClassVar[tuple[str, ...]] = (
        *SWITCHES,
        *(fault.budget for fault in RANDOM_FAULTS if fault.budget and fault.budget not in SWITCHES),
        *("terms", "batches", "user-pods", "writes", "pods", "placements"),
        *("operations", "forced-deletions", "member-changes"),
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
        may_have_scaled = values["operations"]
        most_replicas = values["pods"] if may_have_scaled else values["replicas"]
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
        return list(incidents_in(self._faults, lambda kind: bool(self.script.candidates(kind))))

    # Goals

    def leave_mark(self) -> None:
        if self._view.outage is None:
            self._prepare_request()
            self._write(None, self._backend)

    def unmet_goal(self, goals: Sequence[str], *, is_detailed: bool) -> tuple[str, str] | None:
        if self._pool:
            self._read(None, self._backend, cached=False)  # lets the properties look for earlier writes
        start = self.script.length
        trials: dict[str, Callable[[], str | None]] = {
            writes_succeed.name: self._try_writes,
            new_pod_runs.name: lambda: self._try_new_pod(on_every_node=is_detailed),
            replicas_restored.name: lambda: replicas_restored(self.script.locals),
        }
        for goal, trial in trials.items():
            self.script.rewind(start)
            reason = trial()  # even for a goal that is left out, since its steps may violate a property
            if reason and goal in goals:
                return goal, reason
        return None

    def _try_writes(self) -> str | None:
        """Write through every backend and member, until one fails."""
        start = self.script.length
        if not self._pool:
            self._write(None, None)
        for host, member in self._routes(self._pool):
            self.script.rewind(start)
            self._route(None, host, member)
            if self._write(None, host) != "acknowledged":
                break
        return writes_succeed(self.script.locals)

    def _try_new_pod(self, *, on_every_node: bool) -> str | None:
        try:
            self.create_pod()
        except WrongUsage:
            reason = new_pod_runs(self.script.locals)
            if reason is None:  # it has judged an earlier pod
                raise
            return reason
        if on_every_node:
            return self._try_placements([None])
        self.settle()
        return new_pod_runs(self.script.locals)

    def _try_placements(self, choices: Sequence[Hashable]) -> str | None:
        """Settle after each of the choices that are due, until the new pod does not run."""
        if not choices:
            return new_pod_runs(self.script.locals)
        start = self.script.length
        for choice in choices:
            self.script.rewind(start)
            if reason := self._try_placements(self.proceed(choice)):
                return reason
        return None
