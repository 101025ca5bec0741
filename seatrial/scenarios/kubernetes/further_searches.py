"""The further searches that ``check`` adds to the default search of a Kubernetes scenario."""

from collections.abc import Mapping

from seatrial.core.scenario import FurtherSearch, Scenario
from seatrial.support.text import say

BY_SCENARIO: Mapping[str, tuple[FurtherSearch, ...]] = {
    "kubernetes": (
        FurtherSearch(say("two schedulers"), {"control-planes": 2, "schedulers": 2, "deaths": 0}),
        FurtherSearch(say("external etcd"), {"control-planes": 2, "members": 3}),
        FurtherSearch(say("a lost quorum"), {"deaths": 2}),
        FurtherSearch(say("a host that returns"), {"returns": 1}),
    ),
    "kubernetes-two-schedulers": (FurtherSearch(say("a full node"), {"nodes": 1}),),
    "kubernetes-stateful-set": (FurtherSearch(say("one more write"), {"revisions": 7, "crashes": 0}),),
    "kubernetes-all-silent": (FurtherSearch(say("a node that is already tainted"), {"tainted": 1}),),
    "kubernetes-silent-workers": (FurtherSearch(say("excluded nodes"), {"silent": 3, "excluded": 1}),),
}


def further_searches(scenario: Scenario) -> tuple[FurtherSearch, ...]:
    """Return the further searches of a built-in scenario."""
    return BY_SCENARIO.get(scenario.name, ())
