"""The whole cluster up to release 0.7, whose members adopted a configuration on append. Never correct it."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole import servers
from seatrial.model.kubernetes.whole.events import IfPossible
from seatrial.model.raft.state import Server
from seatrial.scenarios.raft.earlier.append_time_changes import released_rules


def with_append_time_members(scenario: Scenario) -> Scenario:
    """Return a whole cluster whose Raft servers have the earlier rules."""

    def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
        system = scenario.build(values, protocol)
        if not values.get("member-changes"):
            return system
        store = next(local for local in system.initial_locals if isinstance(local, ReplicatedStore))
        group = servers.Group(store.hosts, store.founders)
        current = group.rules()
        rules_class: type = type(current)
        rules = released_rules(rules_class)(current.servers, current.batch)

        def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
            if isinstance(local, Server) and not isinstance(event, IfPossible | None):
                return servers.react(group, rules, local, event)
            return system.react(process, local, event)

        return evolve(system, react=react)

    return evolve(scenario, build=build)
