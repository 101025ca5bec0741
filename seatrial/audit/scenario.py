"""The scenario of the traces that an audit writes.

The first step of such a trace holds its whole `Problem`, so the trace replays without the dump.
"""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from attrs import evolve, frozen

from seatrial.audit.analysis.outcomes import Run
from seatrial.audit.explanation import why_blocked, why_not_ready
from seatrial.audit.listing import all_of
from seatrial.audit.model.problem import Phase, Problem
from seatrial.audit.model.rules import Rules
from seatrial.audit.model.state import Place, State, Step, Verb, initial_state, successor
from seatrial.core.encoding import Json, Opaque
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.property import Shape, always
from seatrial.core.scenario import Description, Fields, Scenario
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.kubernetes.masks import NOWHERE, contains, nodes_in
from seatrial.stored.history import History, history_of
from seatrial.support.text import Identifier, say

if TYPE_CHECKING:
    from seatrial.checker.trace.file import Trace

_CLUSTER, _BEGIN = ProcessId("cluster"), "failure"


@frozen(cache_hash=True)
class Begin:
    """The first event of an audit's trace, which holds the whole problem.

    `workload` names the workload that does not recover, or is None if the trace shows a blocked drain.
    `cordoned` is the stage of the drain at which the trace ends.
    """

    problem: Problem
    workload: str | None
    cordoned: int  # an index into the schedule; trace ids depend on the name

    def is_well_formed(self) -> bool:
        """Return whether the problem is consistent, and has this workload and this stage."""
        return (
            self.problem.is_well_formed()
            and self.workload in {None, *(target.name for target in self.problem.workloads)}
            and 0 <= self.cordoned <= self.problem.last_stage
        )


@frozen
class Snapshot(Opaque):
    """The state of the cluster. `state` is None before the failure."""

    begin: Begin
    state: State | None

    def named(self) -> Mapping[str, str]:
        problem = self.begin.problem
        places = (self.state or initial_state(problem)).places
        stage = problem.schedule[self.state.stage if self.state else 0]
        cordoned = [node for node in problem.drain if contains(stage.cordoned, node)]
        return {
            **{
                replica.name: self._describe(place)
                for replica, place in zip(problem.replicas, places, strict=True)
            },
            "cordoned": ", ".join(problem.nodes.names[node] for node in cordoned) or "none",
        }

    def _describe(self, place: Place) -> str:
        names = self.begin.problem.nodes.names
        if self.state is None and place.phase is Phase.UNREACHABLE:
            return f"on {names[place.node]}"
        current = place.phase if place.node == NOWHERE else f"{place.phase} on {names[place.node]}"
        if place.nominated != NOWHERE:
            current = f"nominated for {names[place.nominated]}"
        return str(current) + (
            f", old pod on {names[place.terminating]}" if place.terminating != NOWHERE else ""
        )

    def settled(self) -> Rules | None:
        """Return the rules at this state if it is settled at the trace's final stage, or else None."""
        if self.state is None or self.state.stage != self.begin.cordoned:
            return None
        rules = Rules(self.begin.problem, self.state)
        return rules if rules.is_settled else None


@always(Shape.ONE, Snapshot, cites="")
def workload_recovers(snapshot: Snapshot) -> str | None:
    """Once the cluster has settled, the workload has as many ready pods as before."""
    name = snapshot.begin.workload
    if name is None or not (rules := snapshot.settled()) or not (shortfall := rules.shortfalls().get(name)):
        return None
    return f"{name} has {shortfall[0]} of {shortfall[1]} pods ready; {why_not_ready(rules, name).reason}"


@always(Shape.ONE, Snapshot, cites="")
def drain_completes(snapshot: Snapshot) -> str | None:
    """Once the cluster has settled, the drained node is empty."""
    rules = snapshot.settled() if snapshot.begin.workload is None else None
    return next(why_blocked(rules)).reason if rules and rules.is_draining else None


class _AuditDescription(Description):
    is_verbatim = True

    def summary(self, local: Snapshot) -> str:
        if local.state is None:
            return "before the failure"
        ready = sum(place.phase is Phase.READY for place in local.state.places)
        return f"{ready} of {len(local.state.places)} displaced pods ready"

    def fields(self, local: Snapshot) -> Fields:
        return list(local.named().items())

    def export(self, value: Snapshot) -> Any:
        return dict(value.named())


@frozen(repr=False)
class _AuditScenario(Scenario):
    """The scenario on which the traces of an audit replay."""


@history_of.register(_AuditScenario)
class _AuditHistory(History[_AuditScenario]):
    """A trace of an audit holds its whole cluster, from which the system is built."""

    def for_trace(self, actions: Sequence[Json]) -> Scenario:
        begin, steps = _decode(actions)
        return evolve(self.scenario, build=lambda _values, _protocol: _system(begin, steps))

    def reproduce_command(self) -> str:
        return "seatrial replay FILE"


def _needs_a_dump(_values: Mapping[str, Any], _protocol: type | None) -> System:
    raise WrongUsage("kubernetes-audit only replays traces; to check a cluster, run seatrial audit FILE")


AUDIT = _AuditScenario(
    "kubernetes-audit",
    "Eviction and placement in an audited cluster. Only the pods that matter to the outcome are shown.",
    (),
    _needs_a_dump,
    (workload_recovers, drain_completes),
    description=_AuditDescription(),
)


def trace_of(run: Run, workload: str | None) -> "Trace | None":
    """Convert a run to a trace that shows a workload failing to recover.

    If `workload` is None, the trace shows a blocked drain instead. Return None if the run does not end that
    way.
    """
    from seatrial.checker.search.verdict import Violation  # noqa: PLC0415  # only needed for traces
    from seatrial.checker.trace.file import make_trace  # noqa: PLC0415

    begin = Begin(run.problem, workload, run.state.stage)
    prop = drain_completes if workload is None else workload_recovers
    message = prop(Snapshot(begin, run.state))
    if message is None:
        return None
    actions = (_action(run.problem, begin), *(_action(run.problem, step) for step in run.steps))
    return make_trace(AUDIT.name, {}, None, _system(begin, run.steps), Violation(prop.name, message, actions))


def _system(begin: Begin, steps: Sequence[Step]) -> System:
    """Return a system that has only the actions of one trace. A large cluster has millions of actions."""
    problem = begin.problem

    def react(_: ProcessId, snapshot: Snapshot, event: Begin | tuple[Any, ...]) -> Outcome | None:
        if isinstance(event, Begin):
            return Outcome(Snapshot(begin, initial_state(problem))) if snapshot.state is None else None
        step = Step(*event)
        if snapshot.state is None or not Rules(problem, snapshot.state).allows(step):
            return None
        return Outcome(Snapshot(begin, successor(problem, snapshot.state, step)))

    kinds = [
        ActionKind(
            verb.value,
            verb.value,
            tuple(_action(problem, step) for step in dict.fromkeys(steps) if step.verb is verb),
        )
        for verb in Verb
    ]
    kinds.append(ActionKind(_BEGIN, "the failure", (_action(problem, begin),)))
    return System((_CLUSTER,), (Snapshot(begin, None),), react, tuple(kinds))


def _action(problem: Problem, event: Begin | Step) -> Action:
    if isinstance(event, Begin):
        lost = ", ".join(problem.nodes.names[node] for node in nodes_in(problem.down))
        return Action(
            _BEGIN, ((_CLUSTER, event),), description=f"unreachable: {lost}" if lost else "the drain begins"
        )
    stored = event if event.victims else event[:3]  # trace ids depend on this form
    return Action(event.verb.value, ((_CLUSTER, stored),), description=describe_step(problem, event))


def describe_step(problem: Problem, step: Step) -> str:
    node = Identifier(problem.nodes.names[step.node] if step.node != NOWHERE else "")
    replica = problem.replicas[step.replica] if step.replica != NOWHERE else None
    pod = Identifier(replica.name if replica else "")
    is_renamed = replica is not None and replica.node != NOWHERE and not replica.is_stateful
    new = say("the replacement of {}", pod) if is_renamed else pod
    batch = next((stage.batch for stage in problem.schedule if step.node in stage.batch), ())
    members = all_of(problem.nodes.names[member] for member in batch)
    nodes = say("{} are" if len(batch) > 1 else "{} is", members)
    victims = all_of(problem.replicas[victim].name for victim in step.victims) or "a terminating pod"
    is_down = step.verb is Verb.BIND and contains(problem.down, step.node)
    template = {
        Verb.TAINT: "{node} is tainted NoExecute before evictions stop",
        Verb.CORDON: "{nodes} cordoned",
        Verb.UNCORDON: "{nodes} removed" if problem.surge else "{nodes} uncordoned",
        Verb.PREEMPT: "{new} preempts {victims} on {node}",
        Verb.WITHDRAW: "{new} loses its nominated node",
        Verb.EVICT: "{pod} is evicted",
        Verb.TERMINATE: "the old pod {pod} ends",
        Verb.CREATE: "{pod} is created",
        Verb.BIND: "{new} is bound to {node}, which is down" if is_down else "{new} is bound to {node}",
        Verb.START: "{new} becomes ready",
        Verb.FAIL: "{new} starts, but is not ready",
    }[step.verb]
    return say(template, node=node, nodes=nodes, pod=pod, new=new, victims=victims)


def _decode(actions: Sequence[Json]) -> tuple[Begin, list[Step]]:
    """Read the events of a trace. Raises WrongUsage if they are not those of an audit."""
    import cattrs  # noqa: PLC0415  # slow to import

    try:
        first, *others = (action["parts"][0][1] for action in actions)
        begin = cattrs.structure(first, Begin)
        steps = [
            Step(Verb(verb), int(replica), int(node), *(tuple(map(int, victims)) for victims in more))
            for verb, replica, node, *more in others
        ]
        if begin.is_well_formed() and all(_fits(begin.problem, step) for step in steps):
            return begin, steps
    except (cattrs.BaseValidationError, LookupError, TypeError, ValueError, OverflowError):
        pass
    raise WrongUsage("its steps are not those of an audit; run seatrial audit again")


def _fits(problem: Problem, step: Step) -> bool:
    return (
        NOWHERE <= step.replica < len(problem.replicas)
        and NOWHERE <= step.node < len(problem.nodes.names)
        and all(0 <= victim < len(problem.replicas) for victim in step.victims)
    )
