"""Decide whether a goal that failed in a recorded run still fails when that run is replayed.

A trace has only the steps that were taken with the faulty rules. After a fix, the cluster may be able to take
further steps that meet the goal. So the replay lets it settle again before the goal is evaluated.
"""

from seatrial.core.property import Property
from seatrial.model.kubernetes.spec import KUBECTL, USER
from seatrial.model.kubernetes.whole.actions.kinds import FAULT_KINDS, REPAIR_KINDS
from seatrial.scenarios.kubernetes.whole.goals import (
    last_created,
    new_pod_runs,
    replicas_restored,
    writes_succeed,
)
from seatrial.scenarios.kubernetes.whole.recovery import convergence
from seatrial.scenarios.kubernetes.whole.recovery.expectations import Expectations
from seatrial.scenarios.kubernetes.whole.recovery.races import TAKEOVER, Races
from seatrial.scenarios.kubernetes.whole.recovery.settling import SETTLES, WRITES

AT_REST = (
    new_pod_runs.name,
    replicas_restored.name,
    convergence.nodes_converge.name,
    convergence.pods_converge.name,
    convergence.endpoints_converge.name,
    convergence.routes_converge.name,
)
"""The goals that further settling can still meet, except during the takeover in `Races.delay_leaders`.

The other goals forbid an event, whose evidence further settling could remove.
"""


class Retry(Races):
    """Continues a replayed run, to find out whether the goal that it failed is met after all.

    The caption of the run's last phase shows whether it came from a recovery or from ``check --events``.
    """

    def meets(self, goal: Property) -> bool:
        """Let the cluster settle, repeat the request that `goal` needs, and return whether it is then met.

        A built-in goal that forbids an event is never met in this way, because the event has happened.
        """
        captions = self._recovery.captions
        phase = captions[-1][1] if captions else None
        if self._view.degraded and self._view.outage and phase not in {SETTLES, WRITES}:
            return False  # another health check would pass only by chance
        if goal.source is not None:
            return self._meets_at_rest(goal)
        if goal.name == writes_succeed.name:
            return self._writes_succeed(only_owed=phase == WRITES)
        owed = convergence.owed_replicas_restored
        if goal.name == owed.name and phase == SETTLES and owed(self.script.locals):
            return self._meets_at_rest(owed)
        if goal.name == new_pod_runs.name and last_created(self.script.locals, KUBECTL.id) is None:
            self._settle_before_request(KUBECTL.id)
            self._request(KUBECTL.id)
        return goal.name in AT_REST and phase != TAKEOVER and self._meets_at_rest(goal)

    def _meets_at_rest(self, goal: Property) -> bool:
        self.settle()
        return not self._failed_to_settle and self._holds(goal)

    def _writes_succeed(self, *, only_owed: bool) -> bool:
        self._settle_before_request(USER)
        routes = self._routes(self._pool)
        if only_owed:
            routes = [(host, self._endpoint(host)) for host in Expectations(self.script.locals).backends]
        return bool(routes) and self._all_writes_succeed(routes) and not self._failed_to_settle

    def _settle_before_request(self, user: str) -> None:
        """Rewind to before the user's latest request, unless a fault or repair followed it. Then settle."""
        for index, action in reversed(list(enumerate(self.script.actions))):
            if action.kind in FAULT_KINDS or action.kind in REPAIR_KINDS:
                break
            if action.kind == "submit" and user in dict(action.parts):
                self.script.rewind(index)
                break
        self.settle()
