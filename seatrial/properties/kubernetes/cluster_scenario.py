"""The class of the scenarios that are built from a `Spec`."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from attrs import field, frozen

from seatrial.core.scenario import FurtherSearch, Scenario
from seatrial.model.kubernetes.spec import Spec
from seatrial.properties.kubernetes.display.scope import omitted_parts, scope
from seatrial.properties.kubernetes.further_searches import further_searches


@frozen
class ClusterScenario(Scenario):
    """A Kubernetes scenario. `spec` returns its cluster for some parameter values."""

    spec: Callable[[Mapping[str, Any]], Spec] = field(eq=False, kw_only=True)
    further_searches: Callable[[Scenario], tuple[FurtherSearch, ...]] = field(
        default=further_searches, eq=False, kw_only=True
    )

    def describe_scope(self, parameters: Mapping[str, Any]) -> Sequence[str]:
        return [*scope(self.spec(self.with_defaults(parameters)), self.liveness), *omitted_parts(self.name)]
