"""etcd's membership up to release 0.7, on which its traces and links open. Never correct it.

A server adopted a configuration when it appended the entry, and ``raft-etcd-server`` refused no change that
Raft allows.
"""

from collections.abc import Mapping
from copy import copy
from functools import cache
from typing import Any

from attrs import evolve

from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole import servers
from seatrial.model.kubernetes.whole.events import IfPossible
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.raft.state import Configuration, Log, Server
from seatrial.model.raft.variants.etcd import EtcdMembership
from seatrial.scenarios.raft.scripting._etcd_server_verbs import EtcdServerVerbs
from seatrial.scenarios.raft.scripting.verbs import RaftVerbs


class _AppendTime(EtcdMembership):
    """Skips the rules of `EtcdMembership`, in favour of those that it overrides."""

    __slots__ = ()

    def configuration(self, log: Log, commit_index: int) -> Configuration:
        return super(EtcdMembership, self).configuration(log, commit_index)

    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        return super(EtcdMembership, self).has_committed_in_term(log, commit_index, current_term)

    def value_to_append(self, configuration: Configuration) -> Configuration:
        return configuration


@cache
def _released(protocol: type) -> type:
    """Return a protocol with the earlier rules. Those of a mutant still take precedence."""
    return type(protocol.__name__, (protocol, _AppendTime), {"__slots__": ()})


def with_append_time_changes(scenario: Any) -> Any:
    """Return a scenario without this correction, or None if it has no members that change as in etcd."""
    if scenario.protocol is None:
        return None
    if issubclass(scenario.protocol, EtcdMembership):
        return _raft_group(scenario)
    return _whole_cluster(scenario) if issubclass(scenario.protocol, WholeCluster) else None


def _raft_group(scenario: Any) -> Any:
    def build(values: Mapping[str, Any], protocol: type | None = None) -> Any:
        return scenario.build(values, _released(protocol or scenario.protocol))

    description = copy(scenario.description)
    if description.cluster_verbs is EtcdServerVerbs:
        description.cluster_verbs = RaftVerbs
    return evolve(scenario, build=build, description=description)


def _whole_cluster(scenario: Any) -> Any:
    def build(values: Mapping[str, Any], protocol: type | None = None) -> Any:
        system = scenario.build(values, protocol)
        if not values.get("member-changes"):
            return system
        store = next(local for local in system.initial_locals if isinstance(local, ReplicatedStore))
        group = servers.Group(store.hosts, store.founders)
        current = group.rules()
        rules = _released(type(current))(current.servers, current.batch)

        def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
            if isinstance(local, Server) and not isinstance(event, IfPossible | None):
                return servers.react(group, rules, local, event)
            return system.react(process, local, event)

        return evolve(system, react=react)

    return evolve(scenario, build=build)
