"""Timing assumptions under which a cluster must recover from the death of its leading host.

Without them, a lease could expire and a request time out again and again, and no bounded search could decide
whether a pod runs. Here both happen only after the host has died, so a lease needs no renewals.
"""

from attrs import evolve

from seatrial.core.process import Event, Local, Message, Outcome, ProcessId
from seatrial.core.system import Action, System
from seatrial.model.kubernetes.api.objects import Leadership
from seatrial.model.kubernetes.api.requests import Ask, Result, Update
from seatrial.model.kubernetes.events import BeginList, GiveUp, Submit
from seatrial.model.kubernetes.faults import FAULTS, IsDead, Lives
from seatrial.model.kubernetes.spec import Spec, component_on, host_of


def with_accurate_timeouts(system: System, spec: Spec, leader: str) -> System:
    """Let standbys campaign and the user retry only once the host `leader` is dead."""
    standbys = {component_on(host, role) for host, role in spec.placed if host != leader}

    def guarded(action: Action) -> Action:
        process, event = action.parts[0]
        if isinstance(event, Submit):  # as behind a load balancer with health checks
            return evolve(action, parts=(*action.parts, (FAULTS, Lives(host_of(event.via)))))
        if isinstance(event, GiveUp):  # the plan bounds these, so they need no budget
            return evolve(action, parts=((process, event), (FAULTS, IsDead(leader))))
        if isinstance(event, BeginList) and process in standbys:
            return evolve(action, parts=(*action.parts, (FAULTS, IsDead(leader))))
        return action

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if isinstance(event, Submit) and any(result is not Result.UNKNOWN for _, result in local.outcomes):
            return None  # a request that was answered is not repeated
        outcome = system.react(process, local, event)
        if outcome is None:
            return None
        return evolve(outcome, sends=tuple(message for message in outcome.sends if not _is_renewal(message)))

    kinds = tuple(evolve(kind, static=tuple(map(guarded, kind.static))) for kind in system.kinds)
    return evolve(system, kinds=kinds, react=react)


def _is_renewal(message: Message) -> bool:
    match message.payload:
        case Ask(request=Update(value=Leadership(renewals=renewals))):
            return renewals > 0
        case _:
            return False
