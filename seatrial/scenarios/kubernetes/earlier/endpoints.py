"""The whole cluster up to release 1.0, for the traces that only replay there. Never correct it.

A virtual IP left a host that had lost its link to the users, and a Service had no route to a terminating pod.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.core.process import Event, Local, Outcome, ProcessId, React, replace
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.variants import with_variant
from seatrial.model.kubernetes.whole.events import CheckHealth
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.kubernetes.whole.survey import Survey


class _OnlyReadyEndpoints(WholeCluster):
    __slots__ = ()

    def reconciler_for(self, role: Role, default: Any) -> Any:
        return default if role is Role.ENDPOINTS else super().reconciler_for(role, default)


def with_earlier_endpoints(scenario: Scenario) -> Scenario:
    """Return a whole cluster without those corrections."""

    def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
        system = scenario.build(values, with_variant(protocol or WholeCluster, _OnlyReadyEndpoints))
        return evolve(system, react=partial(_react, system.react))

    return evolve(scenario, build=build)


def _react(react: React, process: ProcessId, local: Local, event: Event) -> Outcome | None:
    outcome = react(process, local, event)
    match local, event:
        case ReplicatedStore(), Survey(question=CheckHealth(host=host)) if (
            outcome and not event.network.are_linked(BALANCER, host)
        ):
            return Outcome(outcome.local, passes=replace(outcome.passes, is_linked=False))
    return outcome
