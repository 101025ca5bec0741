"""Liveness scenarios in which a server that cannot lead keeps sending messages to the others.

That server is taken to have the shortest timeout. So another server cannot time out if the last message that
it has handled has reset its election timer.
"""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.faults import Environment
from seatrial.core.process import Event, Outcome
from seatrial.core.property import properties_in
from seatrial.core.scenario import mutation_test
from seatrial.core.system import System
from seatrial.model.raft.events import ElectionTimeout, Restart
from seatrial.model.raft.group import RaftBounds, make_bounds, raft_group, servers_of
from seatrial.model.raft.initial_states import apply_event, start_from, with_late_server, with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.mutants import timers
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.term_renaming import ENDLESS_TERMS
from seatrial.model.raft.timer import handlers
from seatrial.model.raft.timer.rules import ElectionTimer
from seatrial.model.raft.timer.state import TimerServer
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.extension import extended
from seatrial.properties.raft import steps
from seatrial.properties.raft.liveness import latest_term_gets_a_leader
from seatrial.properties.raft.reachability import leader_elected
from seatrial.scenarios.raft.display.timers import TimerDescription
from seatrial.scenarios.raft.liveness_scenarios import with_term_spread
from seatrial.scenarios.raft.parameters import RAFT_PARAMETERS, invalid, with_defaults
from seatrial.scenarios.raft.scenarios import RAFT

PARAMETERS = tuple(parameter for parameter in RAFT_PARAMETERS if parameter.name in {"servers", "terms"})


def _group(setup: System, bounds: RaftBounds, protocol: type, deaf: ServerId | None = None) -> System:
    """Continue from a `setup` with timeouts that obey the timers. The messages to `deaf` are lost."""
    rules = protocol(servers_of(bounds))

    def react(server: TimerServer, event: Event) -> Outcome | None:
        if isinstance(event, ElectionTimeout) and server.has_reset_timer:
            return None
        outcome = handlers.react_alone(rules, server, event)
        return outcome and evolve(
            outcome, sends=tuple(item for item in outcome.sends if item.destination != deaf)
        )

    group = extended(raft_group(bounds, protocol), TimerServer, react, ())
    # If heartbeats could overlap, some message would always be in flight, and no timeout would be due.
    kinds = (evolve(kind, waits_for_urgent=True) if kind.name == "send" else kind for kind in group.kinds)
    *servers, _ = setup.initial_locals
    return evolve(group, kinds=tuple(kinds), initial_locals=(*servers, Environment()))


def _setup(parameters: Mapping[str, Any], protocol: type | None) -> System:
    """Build a cluster without a timing assumption, in which the steps to the initial state are taken."""
    bounds = RaftBounds(servers=parameters["servers"], terms=3, crashes=1)
    rules = with_memory_of(ElectionTimer, protocol)(servers_of(bounds))
    return extended(raft_group(bounds), TimerServer, lambda *step: handlers.react_alone(rules, *step), ())


def build_old_log(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build a cluster without a leader, whose last server lacks a committed entry."""
    first, *_, last = servers_of(bounds := make_bounds(parameters, timing=Timing.BROADCAST, requests=0))
    setup = with_late_server(_setup(parameters, protocol), first, last)
    setup = start_from(setup, apply_event(setup, setup.initial(), first, Restart()))
    return evolve(_group(setup, bounds, protocol or ElectionTimer), quotient=ENDLESS_TERMS)


def build_old_leader(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build a cluster whose leader n1 can send but not receive. The others have split their votes since."""
    leader, *others = servers_of(bounds := make_bounds(parameters, timing=Timing.BROADCAST, requests=0))
    setup = with_leader(_setup(parameters, protocol), leader)
    for server in others:
        setup = start_from(
            setup, evolve(apply_event(setup, setup.initial(), server, ElectionTimeout()), messages=())
        )
    # No timeout waits for a leader across a severed link. `_group` decides which messages pass.
    bounds = evolve(bounds, severed=tuple(frozenset((leader, server)) for server in others))
    return _group(setup, bounds, protocol or ElectionTimer, leader)


def _validate(parameters: Mapping[str, Any]) -> str | None:
    if parameters["servers"] < 3:
        return invalid(parameters, "servers", "at least 3, so that the others are a majority")
    return (
        invalid(parameters, "terms", "at least 3, which the setup needs") if parameters["terms"] < 3 else None
    )


OLD_LOG = evolve(
    RAFT,
    name="raft-timer-old-log",
    summary="A server whose log is too old to win always times out first.",
    parameters=with_term_spread(with_defaults(PARAMETERS, terms=5)),
    build=build_old_log,
    description=TimerDescription(),
    properties=(leader_elected, *properties_in(steps)),
    liveness=(latest_term_gets_a_leader,),
    mutation_tests=(mutation_test(timers.RefusedVoteResetsTimer, latest_term_gets_a_leader, {}),),
    protocol=ElectionTimer,
    check_parameters=_validate,
    play_parameters={},
    never=(),
)

OLD_LEADER = evolve(
    OLD_LOG,
    name="raft-timer-old-leader",
    summary="The leader of an old term can send but not receive, so it never steps down.",
    parameters=with_defaults(PARAMETERS, terms=3),
    build=build_old_leader,
    mutation_tests=(mutation_test(timers.StaleAppendResetsTimer, latest_term_gets_a_leader, {}),),
)

TIMER_SCENARIOS = (OLD_LOG, OLD_LEADER)
