"""The recovery check: let a cluster settle with its faults and after each repair, and check its goals.

The steps are generators. Each takes actions on the shared script, and yields a goal at the moment when that
goal must hold. `_Recovery._judge` evaluates the goal on the current state before the generator continues.
Test requests and races are undone afterwards, so that they do not affect the rest of the check.
"""

from collections.abc import Callable, Iterator, Sequence

from seatrial.core.console import Call
from seatrial.core.parameter import MAX_SIZE, Values
from seatrial.core.property import Property
from seatrial.core.recovery import OutOfStepsError, Recovery, Stall
from seatrial.core.settling import FaultRecord, SettlingProcedure
from seatrial.core.system import Action
from seatrial.model.kubernetes.faults import Return
from seatrial.model.kubernetes.spec import KUBECTL
from seatrial.model.kubernetes.whole.actions.kinds import FAULT_KINDS, REPAIR_KINDS
from seatrial.model.kubernetes.whole.ledger import Ledger
from seatrial.model.kubernetes.whole.network import Endpoint, Reconnect
from seatrial.model.kubernetes.whole.recording import ADDED_FAULT_KINDS
from seatrial.scenarios.kubernetes.display.explanation import spare_hosts
from seatrial.scenarios.kubernetes.whole.goals import new_pod_runs, writes_succeed
from seatrial.scenarios.kubernetes.whole.parameters import MAX_POD_NAMES, most_replicas
from seatrial.scenarios.kubernetes.whole.recovery import convergence
from seatrial.scenarios.kubernetes.whole.recovery._facts import facts_of
from seatrial.scenarios.kubernetes.whole.recovery._failovers import Failovers
from seatrial.scenarios.kubernetes.whole.recovery._story import OBSERVATIONS, call_of
from seatrial.scenarios.kubernetes.whole.recovery.coincidences import FAULT_SCRIPTS, NEW_PODS, Coincidences
from seatrial.scenarios.kubernetes.whole.recovery.expectations import Expectations
from seatrial.scenarios.kubernetes.whole.recovery.races import MAX_BURST
from seatrial.scenarios.kubernetes.whole.recovery.retry import Retry
from seatrial.scenarios.kubernetes.whole.recovery.settling import SETTLES, WRITES
from seatrial.support.text import say

GOALS = (
    writes_succeed,
    new_pod_runs,
    convergence.owed_replicas_restored,
    convergence.nodes_converge,
    convergence.pods_converge,
    convergence.endpoints_converge,
    convergence.routes_converge,
    convergence.leases_move_forward,
    convergence.pods_fit,
    convergence.evictions_pause,
    convergence.routes_survive,
    convergence.backup_restores,
    convergence.pending_pods_go_first,
    convergence.forced_deletion_is_immediate,
)

NEEDED_PARAMETERS = {
    convergence.backup_restores.name: "restores",
    convergence.pending_pods_go_first.name: "operations",
    convergence.forced_deletion_is_immediate.name: "forced-deletions",
}

RECOVERY_STEPS = 200_000
"""The limit on the steps of one recovery, which is far more than the largest cluster needs.

A cluster that never comes to rest reaches the limit on rounds much sooner.
"""

INTERVAL = 5
"""One random run in this many is followed by a recovery check, which takes as long as several runs."""

OPERATIONS = (
    "submit",
    "scale",
    "delete",
    "force-delete",
    "pin",
    "change",
    "join",
    "backup",
    "restore",
    "intrude",
)

INCIDENT_WEIGHTS = {"die": 3, "cut": 2}
"""Lost hosts and partitions have the most targets and consequences, so random sequences prefer them."""

RACES = ("read_from_new_leader", "delay_heartbeats", "delay_leaders", "scale_in_a_burst", "delete_by_force")


def recovery_of(values: Values) -> Recovery:
    """Return the recovery check of a cluster with these parameters."""
    replicas = most_replicas(values)
    if values["operations"]:
        replicas = max(replicas, values["pods"] // 2) + MAX_BURST
    larger = {
        "writes": min(values["writes"] + 2, MAX_SIZE),
        "user-pods": min(values["user-pods"] + NEW_PODS + 1, MAX_SIZE),
        "pods": min(values["pods"] + 2 * replicas, MAX_POD_NAMES),
        "placements": 1,
    }
    procedure = SettlingProcedure(
        recover=lambda attempt: _Recovery(attempt).recover(),
        parameters=larger,
        settle=lambda attempt: _Recovery(attempt).pause(),
        incidents={*FAULT_KINDS, *ADDED_FAULT_KINDS, *REPAIR_KINDS, *OPERATIONS},
        retry=lambda attempt, goal: Retry(attempt).meets(goal),
        fault_scripts=tuple(FAULT_SCRIPTS),
        provoke=lambda attempt, fault_scripts: _Recovery(attempt).provoke(fault_scripts),
        probe=lambda attempt: _Recovery(attempt).probe(),
        failovers=lambda attempt: Failovers(attempt).series(),
        races=RACES,
        disturb=lambda attempt, scripts: _Recovery(attempt).disturb(scripts),
        weights=INCIDENT_WEIGHTS,
        write_kind="submit",
        call_of=call_of,
        settle_at_random=lambda attempt: _Recovery(attempt).pause_at_random(),
        racing_kinds=(*ADDED_FAULT_KINDS, "wake"),
        facts=facts_of,
        decisions=("time-out", "score", "prepare", "list"),
        other_pauses=(Call("settle_degraded", ()),),
        own_budgets=("writes", "pods", "user-pods", "batches"),
        record_of=_record_of,
        observations=OBSERVATIONS,
    )
    goals = [
        goal for goal in GOALS if goal.name not in NEEDED_PARAMETERS or values[NEEDED_PARAMETERS[goal.name]]
    ]
    return Recovery(tuple(goal.name for goal in goals), procedure, INTERVAL)


def _record_of(states: Sequence[object]) -> FaultRecord:
    ledger = next((local for local in states if isinstance(local, Ledger)), Ledger())
    return FaultRecord(ledger.overlap, is_timely=not ledger.delays, is_hidden=ledger.is_hidden)


class _Recovery(Coincidences):
    def recover(self) -> Stall | None:
        return self._judge(self._due_goals())

    def provoke(self, fault_scripts: Sequence[str]) -> Stall | None:
        return self._judge(self._goals_of_fault_scripts(fault_scripts))

    def probe(self) -> Stall | None:
        return self._judge(self._goals_after_settling(tries_requests=not self._recovery.is_brief))

    def disturb(self, scripts: Sequence[str]) -> Stall | None:
        return self._judge(self._goals_of_disturbance(scripts))

    def _judge(self, due_goals: Iterator[Property]) -> Stall | None:
        """Evaluate each selected goal as it is yielded. Return the first failure, or None if all are met.

        Running out of steps, and never coming to rest, are failures too.
        """
        try:
            for goal in due_goals:
                if goal.name in self._recovery.goals:
                    self._recovery.judged.add(goal.name)
                    if message := goal(self.script.locals):
                        return Stall(goal.name, message)
        except OutOfStepsError:
            return Stall("recovery", "the recovery has used all its steps", is_out_of_steps=True)
        if self._failed_to_settle:
            return Stall("recovery", "the cluster never comes to rest")
        return None

    # Goals

    def _due_goals(self) -> Iterator[Property]:
        """Settle and repair until no fault is left, and yield each goal at the moment when it must hold.

        The races are tried once, as soon as writes, a scheduler and the controllers should all work.
        """
        race = self._recovery.random.choice((self.delay_leaders, self.scale_in_a_burst, self._lose_workers))
        has_raced = False
        while True:
            yield from self._goals_after_settling()
            if self._failed_to_settle:
                return
            expected = Expectations(self.script.locals)
            if not has_raced and expected.owes_writes and expected.has_scheduler and expected.has_controllers:
                has_raced = True
                yield from self._goals_of_races(race, expected)
            if not self._repair():
                return

    def _goals_of_fault_scripts(self, fault_scripts: Sequence[str]) -> Iterator[Property]:
        self.pause()
        yield from self.coincide(fault_scripts)
        yield from self._goals_after_settling(tries_requests=False)

    def _goals_of_disturbance(self, scripts: Sequence[str]) -> Iterator[Property]:
        """Run some fault scripts, or else settle and run a race. Their effects stay."""
        if not set(scripts).intersection(RACES):
            self._recovery.begin(SETTLES)
            self._prepare()
            yield from self.coincide(scripts)
            return
        yield from self._goals_after_settling(tries_requests=False)
        expected = Expectations(self.script.locals)
        if expected.owes_writes and expected.has_scheduler and expected.has_controllers:
            [race] = scripts
            self._hide()
            yield from getattr(self, race)(expected) or ()

    def _goals_of_races(
        self, race: Callable[[Expectations], Iterator[Property]], expected: Expectations
    ) -> Iterator[Property]:
        """Run the three short races and then `race`, and yield their goals. Undo each race afterwards."""
        visible = self.script.length
        self._hide()
        settled = self.script.length
        self.read_from_new_leader(expected)
        self.script.rewind(settled)
        yield from self.delay_heartbeats(expected)
        self.script.rewind(settled)
        yield from self.delete_by_force(expected)
        self.script.rewind(settled)
        yield from race(expected)
        if self.script.length > settled:
            yield from self._goals_after_settling()
        self.script.rewind(visible)

    def _lose_workers(self, expected: Expectations) -> Iterator[Property]:
        settled = self.script.length
        self.lose_busy_workers(expected)
        if self.script.length > settled:
            yield from self._goals_after_settling()
            while self._repair():
                pass

    def _goals_after_settling(self, *, tries_requests: bool = True) -> Iterator[Property]:
        """Let the cluster settle, and yield each goal that a correct cluster would meet with these faults.

        With `tries_requests`, a user also writes and creates a pod. If there is a backup, it is restored.
        Each of these trials is undone after its goal has been checked.
        """
        self._recovery.begin(SETTLES)
        self._prepare()
        did_fit = self._holds(convergence.pods_fit)
        had_routes = self._holds(convergence.routes_survive)
        self.settle()
        expected = Expectations(self.script.locals)
        settled = self.script.length
        if tries_requests and expected.owes_writes:
            for host in expected.backends:
                self._begin_trial(WRITES)
                self._route(None, host, self._endpoint(host))
                self._write(None, host)
                yield writes_succeed
                self.script.rewind(settled)
        if tries_requests and expected.owes_new_pod and not self._failed_to_settle:
            self._begin_trial(say("a user creates a pod"))
            self._request(KUBECTL.id)
            self.settle()
            yield new_pod_runs
            self.script.rewind(settled)
        owes_virtual_ip = expected.network.endpoint is Endpoint.VIP and expected.candidates
        owed = (
            (convergence.nodes_converge, expected.has_controllers),
            (convergence.pods_fit, expected.has_scheduler and did_fit),
            (convergence.routes_survive, had_routes),
            (convergence.pods_converge, True),
            (convergence.owed_replicas_restored, expected.owed_workloads),
            (convergence.endpoints_converge, expected.has_controllers),
            (convergence.routes_converge, expected.backends or owes_virtual_ip),
        )
        yield from (goal for goal, is_owed in owed if is_owed)
        if self._store.snapshot is not None and expected.members:
            self._begin_trial(say("the operator restores the backup"))
            if not self._take_all("halt"):  # its weight is 0
                self.script.rewind(settled)
                return
            self._take_all("reset")
            self._try_first(self.script.candidates("restore"))
            yield convergence.backup_restores
            self.script.rewind(settled)

    # Repairs

    def _repair(self) -> bool:
        """Repair one random fault, and return whether there was one.

        If that starts a stopped program, the other stopped programs on its host start too.
        """
        repairs = self.script.candidates("return", "resume", "heal", "join", "repair")
        actions = list(filter(self._is_repair, repairs))
        self._recovery.random.shuffle(actions)
        for action in actions:
            self._recovery.begin(str(action))
            if self.script.try_take(action):
                for other in actions:
                    if action.kind == other.kind == "resume" and other.parts[0] == action.parts[0]:
                        self.script.try_take(other)
                return True
        return False

    def _is_repair(self, action: Action) -> bool:
        """Return whether an action undoes a fault.

        Starting a spare host that was never used does not. Nor does `Reconnect`, which only replaces one cut
        with another.
        """
        _, event = action.parts[0]
        if isinstance(event, Return):
            return event.host not in spare_hosts(self.script.locals)
        return not isinstance(event, Reconnect)
