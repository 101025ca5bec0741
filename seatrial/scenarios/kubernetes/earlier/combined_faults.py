"""The whole cluster up to release 0.6, for the traces that only replay there. Never correct it.

Backups, restores and changes of members ignored the conditions, a pod could be deleted over the quota, and a
restarted kubelet still knew its pods. keepalived looked at the links to etcd, and k3s checked ``/readyz``.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.core.process import Event, Local, Outcome, ProcessId, React, replace
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, System
from seatrial.model.kubernetes.api.requests import Ask
from seatrial.model.kubernetes.events import Restart, Transact
from seatrial.model.kubernetes.node.kubelet import Kubelet, on_restart
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.store.effects import StoreWrite, effect_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.conditions import EXPIRY, QUOTA, ConditionKind, RestoreAlarm, SaveAlarm
from seatrial.model.kubernetes.whole.events import ChangeMembers, CheckHealth
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.whole.survey import Survey


def as_in_release_0_6(scenario: Scenario) -> Scenario:
    """Return a whole cluster without those corrections."""

    def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
        system = scenario.build({"health-check": 0, **values}, protocol)
        kinds = (evolve(kind, static=tuple(map(_without_alarm, kind.static))) for kind in system.kinds)
        return evolve(system, kinds=tuple(kinds), react=partial(_react, system.react))

    parameters = (
        evolve(item, default=0) if item.name == "health-check" else item for item in scenario.parameters
    )
    return evolve(scenario, build=build, parameters=tuple(parameters))


def _without_alarm(action: Action) -> Action:
    parts = (part for part in action.parts if not isinstance(part[1], SaveAlarm | RestoreAlarm))
    return evolve(action, parts=tuple(parts))


def _react(react: React, process: ProcessId, local: Local, event: Event) -> Outcome | None:
    match local, event:
        case Kubelet(), Restart():
            return on_restart(Kubernetes(), local, event)
        case ReplicatedStore(), Survey(question=ChangeMembers()):
            return react(process, local, _without(EXPIRY, event))
        case ReplicatedStore(), Survey(question=Transact() as question) if _deletes(question, local):
            return react(process, local, _without(QUOTA, event))
        case ReplicatedStore(), Survey(question=CheckHealth()) if (
            event.network.endpoint is Endpoint.KEEPALIVED
        ):
            return _check_keepalived(react, process, local, event)
    return react(process, local, event)


def _without(kind: ConditionKind, survey: Survey) -> Survey:
    conditions = frozenset(item for item in survey.network.conditions if item.name != kind.name)
    return evolve(survey, network=replace(survey.network, conditions=conditions))


def _deletes(event: Transact, store: ReplicatedStore) -> bool:
    ask = event.message.payload
    assert isinstance(ask, Ask)
    effect = effect_of(Kubernetes(), ask.request, store.latest)
    return isinstance(effect, StoreWrite) and effect.value is None


def _check_keepalived(react: React, process: ProcessId, store: ReplicatedStore, survey: Survey) -> Outcome:
    network = survey.network
    plain = react(process, store, evolve(survey, network=replace(network, endpoint=Endpoint.RELIABLE)))
    assert plain is not None
    check: CheckHealth = plain.passes
    hears_a_member = any(network.are_linked(check.host, member) for member in survey.serving)
    is_ready = check.is_ready or (bool(survey.serving) and not hears_a_member)
    is_linked = network.may_be_backend(check.host)
    return Outcome(store, passes=replace(check, is_linked=is_linked, is_ready=is_ready))
