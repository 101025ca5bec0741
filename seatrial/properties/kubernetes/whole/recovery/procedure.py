"""Let a cluster settle with its faults, and again after each repair. Check the goals that it owes."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from seatrial.core.parameter import MAX_SIZE
from seatrial.core.property import Property
from seatrial.core.recovery import Attempt, OutOfStepsError, Procedure, Recovery, Stall
from seatrial.core.system import Action
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.faults import Return
from seatrial.model.kubernetes.spec import KUBECTL, component_on
from seatrial.model.kubernetes.whole.actions.kinds import FAULT_KINDS, REPAIR_KINDS
from seatrial.model.kubernetes.whole.network import Reconnect
from seatrial.properties.kubernetes.whole.goals import new_pod_runs, writes_succeed
from seatrial.properties.kubernetes.whole.parameters import MAX_POD_NAMES
from seatrial.properties.kubernetes.whole.recovery import convergence
from seatrial.properties.kubernetes.whole.recovery.expectations import Expectations
from seatrial.properties.kubernetes.whole.scripting.verbs import WholeClusterVerbs
from seatrial.support.text import say

GOALS = (
    writes_succeed,
    new_pod_runs,
    convergence.owed_replicas_restored,
    convergence.nodes_converge,
    convergence.pods_converge,
    convergence.endpoints_converge,
    convergence.routes_converge,
    convergence.pods_fit,
    convergence.evictions_pause,
    convergence.routes_survive,
    convergence.backup_restores,
)

RECOVERY_STEPS = 200_000
"""Far more than the largest cluster needs. One that never comes to rest runs out of rounds much sooner."""

INTERVAL = 5
"""The runs for each recovery, which takes as long as several of them."""

BASE_ROUNDS = 10
ROUNDS_PER_POD = 6
"""The rounds in which a cluster must settle. A pod is stopped, removed, created, bound, run and reported."""

OPERATIONS = ("submit", "scale", "delete", "force-delete", "pin", "change", "join", "backup", "restore")


def recovery_of(values: Mapping[str, Any]) -> Recovery:
    """Return the recovery check of a cluster with these parameters."""
    most_replicas = max(values["replicas"], values["pods"] // 2 if values["operations"] else 0)
    larger = {
        "writes": min(values["writes"] + 1, MAX_SIZE),
        "user-pods": min(values["user-pods"] + 1, MAX_SIZE),
        "pods": min(values["pods"] + 2 * most_replicas, MAX_POD_NAMES),
    }
    procedure = Procedure(
        recover=lambda attempt: _Recovery(attempt).recover(),
        parameters=larger,
        settle=lambda attempt: _Recovery(attempt).pause(),
        incidents={*FAULT_KINDS, *REPAIR_KINDS, *OPERATIONS},
    )
    goals = [goal for goal in GOALS if values["restores"] or goal is not convergence.backup_restores]
    return Recovery(tuple(goal.name for goal in goals), None, INTERVAL, procedure=procedure)


class _OutOfRoundsError(Exception):
    """The cluster does not come to rest."""


class _Recovery(WholeClusterVerbs):
    def __init__(self, attempt: Attempt) -> None:
        super().__init__(attempt.script)
        self._recovery = attempt
        self._rounds_left = 0

    def recover(self) -> Stall | None:
        try:
            while True:
                for goal in self._due_goals():
                    if goal.name not in self._recovery.goals:
                        continue
                    self._recovery.judged.add(goal.name)
                    if message := goal(self.script.locals):
                        return Stall(goal.name, message, ())
                if not self._repair():
                    return None
        except OutOfStepsError:
            return Stall("recovery", "the recovery has used all its steps", (), is_out_of_steps=True)

    # Time

    def pause(self) -> None:
        """Settle, as a phase of the trace."""
        self._recovery.begin(say("the cluster settles"))
        self.settle()

    def settle(self) -> None:
        expected = Expectations(self.script.locals)
        pods = len(expected.pods) + sum(expected.replicas.values())
        self._rounds_left = BASE_ROUNDS + ROUNDS_PER_POD * pods
        with suppress(_OutOfRoundsError):  # the goals say what is wrong
            super().settle()

    def _round(self) -> None:
        if not self._rounds_left:
            raise _OutOfRoundsError
        self._rounds_left -= 1
        super()._round()

    def _check_length(self, start: int) -> None:
        """The script and the rounds limit a recovery."""

    # Goals

    def _due_goals(self) -> Iterator[Property]:
        """Settle, and yield each goal that is owed, while the run is in the state that it should judge."""
        self._recovery.begin(say("the cluster settles"))
        self._prepare()
        did_fit = convergence.pods_fit(self.script.locals) is None
        had_routes = convergence.routes_survive(self.script.locals) is None
        must_pause = self._must_pause_evictions()
        self.settle()
        expected = Expectations(self.script.locals)
        settled = self.script.length
        for host in expected.backends if expected.owes_writes else ():
            self._recovery.begin(say("a user writes"))
            self._route(None, host, self._endpoint(host))
            self._write(None, host)
            yield writes_succeed
            self.script.rewind(settled)
        if expected.owes_new_pod:
            self._recovery.begin(say("a user creates a pod"))
            self.script.take_first(self._at(KUBECTL.id, "submit"), "create a pod")
            self.settle()
            yield new_pod_runs
            self.script.rewind(settled)
        owed = (
            (convergence.nodes_converge, expected.has_controllers),
            (convergence.pods_fit, expected.has_scheduler and did_fit),
            (convergence.evictions_pause, expected.has_controllers and must_pause),
            (convergence.routes_survive, had_routes),
            (convergence.pods_converge, True),
            (convergence.owed_replicas_restored, expected.owed_workloads),
            (convergence.endpoints_converge, expected.has_controllers),
            (convergence.routes_converge, expected.backends),
        )
        yield from (goal for goal, is_owed in owed if is_owed)
        if self._store.snapshot is not None and expected.members:
            self._recovery.begin(say("the operator restores the backup"))
            self._take_all("halt")
            self._take_all("reset")
            any(map(self.script.try_take, self.script.candidates("restore")))
            yield convergence.backup_restores
            self.script.rewind(settled)

    def _must_pause_evictions(self) -> bool:
        """Return whether the controller will see at once which nodes are lost, and has not evicted yet."""
        expected = Expectations(self.script.locals)
        ready = {name for name, node in expected.nodes.items() if not node.tainted}
        if not expected.reachable <= ready or convergence.evictions_pause(self.script.locals):
            return False
        unnoticed = {lease for lease in self._node_leases() if lease.name in ready - expected.reachable}
        memories = [
            self._local(component_on(host, Role.NODE_LIFECYCLE)).memory for host in expected.apiservers
        ]
        return all(
            memory is None or unnoticed <= memory.remembered or unnoticed.isdisjoint(memory.remembered)
            for memory in memories
        )

    # Repairs

    def _repair(self) -> bool:
        """Repair one fault, and return whether there was one. The programs of a host start together."""
        actions = list(filter(self._is_repair, self.script.candidates("return", "resume", "heal", "join")))
        self._recovery.random.shuffle(actions)
        for action in actions:
            self._recovery.begin(str(action))
            if self.script.try_take(action):
                for other in actions if action.kind == "resume" else ():
                    if other.kind == "resume" and other.parts[0] == action.parts[0]:
                        self.script.try_take(other)
                return True
        return False

    def _is_repair(self, action: Action) -> bool:
        """A spare host that was never used stays down, and `Reconnect` trades one cut for another."""
        _, event = action.parts[0]
        if isinstance(event, Return):
            return any(host.name == event.host for host in self._view.hosts)
        return not isinstance(event, Reconnect)
