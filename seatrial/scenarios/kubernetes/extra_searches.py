"""The extra searches that ``check`` adds to the default search of a Kubernetes scenario."""

from collections.abc import Mapping

from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.support.text import say

BY_SCENARIO: Mapping[str, tuple[ExtraSearch, ...]] = {
    "kubernetes": (
        ExtraSearch(say("two schedulers"), {"control-planes": 2, "schedulers": 2, "deaths": 0}),
        ExtraSearch(say("external etcd"), {"control-planes": 2, "members": 3}),
        ExtraSearch(say("a lost quorum"), {"deaths": 2}),
        ExtraSearch(say("a host that returns"), {"returns": 1}),
    ),
    "kubernetes-two-schedulers": (ExtraSearch(say("a full node"), {"nodes": 1}),),
    "kubernetes-stateful-set": (ExtraSearch(say("one more write"), {"revisions": 7, "crashes": 0}),),
    "kubernetes-all-silent": (ExtraSearch(say("a node that is already tainted"), {"tainted": 1}),),
    "kubernetes-silent-workers": (ExtraSearch(say("excluded nodes"), {"silent": 3, "excluded": 1}),),
}


def extra_searches(scenario: Scenario) -> tuple[ExtraSearch, ...]:
    """Return the extra searches of a built-in scenario."""
    return BY_SCENARIO.get(scenario.name, ())
