"""Open the traces that earlier releases recorded before the controllers were corrected."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from attrs import evolve, field, frozen

from seatrial.core.encoding import Json, encode
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, System
from seatrial.model.kubernetes.api.objects import Role
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.scenarios.kubernetes.cluster_scenario import ClusterScenario
from seatrial.scenarios.kubernetes.earlier.controllers import ReleasedControllers
from seatrial.stored.history import History, history_of
from seatrial.stored.migrations import to_format_v1

CORRECTED_ROLES = frozenset({Role.REPLICA_SET, Role.NODE_LIFECYCLE})


@frozen(repr=False)
class ClusterScenarioWithFallback(ClusterScenario):
    """A Kubernetes scenario that can also build its cluster with the released controllers.

    Attributes:
        is_corrected: Whether the cluster has a component that behaved differently in release 0.1.
    """

    is_corrected: bool = field(default=True, eq=False, kw_only=True)

    def at(self, values: Mapping[str, Any]) -> Scenario:
        spec = self.spec(values)
        differs = spec.elects or not CORRECTED_ROLES.isdisjoint(spec.components)
        return evolve(self, is_corrected=differs and spec.variant is None)


@history_of.register(ClusterScenarioWithFallback)
class _ControllersHistory(History[ClusterScenarioWithFallback]):
    """Traces of release 0.1 may need the controllers that it had."""

    def with_released_states(self) -> Scenario:
        return (
            evolve(self.scenario, build=self._build_released) if self.scenario.is_corrected else self.scenario
        )

    def for_trace(self, actions: Sequence[Json]) -> Scenario:
        """Use the released controllers only for a trace that the current ones cannot produce.

        The first system that is built decides, and that is the trace's own. The correct protocol is later
        built for comparison, and must not fall back merely because it rejects a mutant's trace.
        """
        chosen: list[Callable[[Mapping[str, Any], type | None], System]] = []

        def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
            if not chosen:
                builders = (self.scenario.build, self._build_released)
                chosen.append(
                    next(
                        (way for way in builders if _can_run(way(values, protocol), actions)),
                        self.scenario.build,
                    )
                )
            return chosen[0](values, protocol)

        return evolve(self.scenario, build=build) if self.scenario.is_corrected else self.scenario

    def _build_released(self, values: Mapping[str, Any], protocol: type | None = None) -> System:
        return cluster(
            evolve(self.scenario.spec(values), variant=ReleasedControllers), protocol or Kubernetes
        )


def _can_run(system: System, actions: Sequence[Json]) -> bool:
    state = system.initial()
    for stored in actions:
        action = next((action for action in system.candidates(state) if _matches(action, stored)), None)
        result = None if action is None else system.step(state, action)
        if result is None:
            return False
        state = result[0]
    return True


def _matches(action: Action, stored: Json) -> bool:
    if action.kind != stored.get("kind"):
        return False
    key, value = ("parts", action.parts) if action.message is None else ("message", action.message)
    encoded = encode(value)
    return stored.get(key) in (encoded, to_format_v1(encoded))
