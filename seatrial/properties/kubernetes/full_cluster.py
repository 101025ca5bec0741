"""The whole cluster, with every modelled component and with etcd on Raft."""

from collections.abc import Mapping, Sequence
from functools import cache, partial
from typing import Any

from attrs import frozen

from seatrial.core.faults import ENVIRONMENT, Environment
from seatrial.core.process import Message
from seatrial.core.scenario import Description, Fields, Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.api.requests import Payload
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.kubernetes.whole.system import whole_cluster
from seatrial.model.raft.state import Server
from seatrial.properties.kubernetes.cluster_scenario import ClusterScenario
from seatrial.properties.kubernetes.description import KUBERNETES_DESCRIPTION, KubernetesDescription
from seatrial.properties.kubernetes.whole.layout import layout_of
from seatrial.properties.kubernetes.whole.parameters import (
    FIRST_REVISION_PARAMETERS,
    REVISION,
    parameters,
    validate,
)
from seatrial.properties.kubernetes.whole.properties import PROPERTIES
from seatrial.properties.kubernetes.whole.verbs import WholeClusterVerbs
from seatrial.properties.kubernetes.wording import with_host_names
from seatrial.properties.raft.description import RAFT_DESCRIPTION

OCCASIONAL_KINDS = ("turn-away", "lose-contact", "reset", "expire", "quorum", "abandon", "exit", "heal-link")
"""The action kinds that need a mutant, or a fault at the right moment."""


class FullClusterDescription(KubernetesDescription):
    """Describes the Raft servers and their messages as the Raft scenarios do, but by their hosts' names.

    Args:
        prefix: The name of a host with an etcd member, without its number.
    """

    is_folded = True
    cluster_verbs = WholeClusterVerbs

    def __init__(self, prefix: str = "cp") -> None:
        self._prefix = prefix

    def process(self, identity: str) -> str:
        return with_host_names(str(identity), self._prefix)

    def reword(self, text: str) -> str:
        return with_host_names(super().reword(text), self._prefix)

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        return self._for(after).delivery(message, before, after, sent)

    def is_background(self, identity: str) -> bool:
        return identity == ENVIRONMENT or super().is_background(identity)

    def summary(self, local: Any) -> str | None:
        return self._for(local).summary(local)

    def fields(self, local: Any) -> Fields | None:
        return self._for(local).fields(local)

    def is_down(self, local: Any) -> bool:
        return self._for(local).is_down(local)

    def message(self, message: Message) -> str | None:
        return (
            super().message(message)
            if isinstance(message.payload, Payload)
            else RAFT_DESCRIPTION.message(message)
        )

    def cuts(self, local_states: tuple[Any, ...]) -> Sequence[frozenset[str]]:
        links = (link for local in local_states if isinstance(local, Environment) for link in local.cut_links)
        return [*super().cuts(local_states), *sorted(links, key=sorted)]

    def _for(self, local: Any) -> Description:
        return RAFT_DESCRIPTION if isinstance(local, Server | Environment) else KUBERNETES_DESCRIPTION


@frozen
class WholeClusterScenario(ClusterScenario):
    """A whole cluster. The parameter ``revision`` selects its model. Old files lack it, and mean 1."""

    def at(self, values: Mapping[str, Any]) -> Scenario:
        if not self.is_outdated(values):
            return self
        from seatrial._compat.kubernetes.whole_scenario import first_revision  # noqa: PLC0415  # only old runs need it

        return first_revision(self)

    def is_outdated(self, values: Mapping[str, Any]) -> bool:
        return bool(values.get("revision", REVISION) < REVISION)

    def to_stored(self, values: Mapping[str, Any]) -> Mapping[str, Any]:
        if not self.is_outdated(values):
            return values
        return {name: value for name, value in values.items() if name in FIRST_REVISION_PARAMETERS}

    def from_stored(self, values: Mapping[str, Any]) -> Mapping[str, Any]:
        return {"revision": 1, **values}

    def adopt_mutant(self, protocol: type) -> type | None:
        return _adopt(protocol) if issubclass(protocol, Kubernetes) else None


@cache
def _adopt(protocol: type[Kubernetes]) -> type[WholeCluster]:
    """Add the rules of a whole cluster to a subclass of the basic ones."""
    if issubclass(protocol, WholeCluster):
        return protocol
    if protocol is Kubernetes:
        return WholeCluster
    members = {"__slots__": (), "__module__": protocol.__module__, "__doc__": protocol.__doc__}
    return type(protocol.__name__, (protocol, WholeCluster), members)


def _scenario(name: str, summary: str, *, is_external: bool) -> Scenario:
    def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
        return whole_cluster(layout_of(scenario.with_defaults(values)), _adopt(protocol or WholeCluster))

    declared = parameters(is_external=is_external)
    scenario: Scenario = WholeClusterScenario(
        name=name,
        summary=summary,
        parameters=declared,
        check_parameters=partial(validate, declared),
        build=build,
        spec=lambda values: layout_of(scenario.with_defaults(values)).spec,
        properties=PROPERTIES,
        protocol=WholeCluster,
        expected="incomplete",
        description=FullClusterDescription("db" if is_external else "cp"),
        never=OCCASIONAL_KINDS,
    )
    return scenario


FULL_CLUSTERS = (
    _scenario(
        "kubernetes-stacked", "A whole cluster with stacked etcd on Raft, for fuzzing.", is_external=False
    ),
    _scenario(
        "kubernetes-external", "A whole cluster with external etcd on Raft, for fuzzing.", is_external=True
    ),
)
