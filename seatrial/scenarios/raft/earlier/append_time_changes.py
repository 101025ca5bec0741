"""etcd's membership up to release 0.7, on which its traces and links open. Never correct it.

A server adopted a configuration when it appended the entry, and ``raft-etcd-server`` refused no change that
Raft allows.
"""

from collections.abc import Mapping
from copy import copy
from functools import cache
from typing import Any

from attrs import evolve

from seatrial.model.raft.state import Configuration, Log
from seatrial.model.raft.variants.etcd import EtcdMembership
from seatrial.model.raft.variants.membership import configurations_in
from seatrial.scenarios.raft.scripting.etcd_server_verbs import EtcdServerVerbs
from seatrial.scenarios.raft.scripting.verbs import RaftVerbs


class _AppendTime(EtcdMembership):
    """Skips the rules of `EtcdMembership`, in favour of those that it overrides."""

    __slots__ = ()

    logged_as = Configuration

    def configuration(self, log: Log, commit_index: int) -> Configuration:  # an override
        # This repeats the rule of `Membership`, so that a later correction of it cannot change old runs.
        return configurations_in(log, self.initial)[-1]

    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        return super(EtcdMembership, self).has_committed_in_term(log, commit_index, current_term)


@cache
def released_rules(protocol: type) -> type:
    """Return a protocol with the earlier rules. Those of a mutant still take precedence."""
    return type(protocol.__name__, (protocol, _AppendTime), {"__slots__": ()})


def with_append_time_changes(scenario: Any) -> Any:
    """Return a Raft scenario without this correction, or None if its members do not change as in etcd."""
    if not issubclass(scenario.protocol, EtcdMembership):
        return None

    def build(values: Mapping[str, Any], protocol: type | None = None) -> Any:
        return scenario.build(values, released_rules(protocol or scenario.protocol))

    description = copy(scenario.description)
    if description.cluster_verbs is EtcdServerVerbs:
        description.cluster_verbs = RaftVerbs
    return evolve(scenario, build=build, description=description)
