"""Raft scenarios that test the article's claims: built-in scenarios with additional properties."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.article.evidence import raft_properties as article_properties
from seatrial.core.parameter import Parameter
from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.property import Property, properties_in
from seatrial.core.system import System
from seatrial.model.raft.events import Crash
from seatrial.model.raft.group import make_bounds, raft_group
from seatrial.model.raft.initial_states import with_leader
from seatrial.model.raft.mutants.disks import AckBeforeFsync
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server, ServerId
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeatPreVote
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.properties.raft.pre_vote import leader_deposed
from seatrial.scenarios.raft.liveness_scenarios import PROGRESS
from seatrial.scenarios.raft.parameters import (
    RAFT_PARAMETERS,
    Build,
    raft_builder,
    validate_prevote,
    validate_setup,
    with_defaults,
)
from seatrial.scenarios.raft.scenarios import PROPERTIES, RAFT, RETURN, rejoin_builder

ARTICLE_PROPERTIES: tuple[Property, ...] = properties_in(article_properties)

GROUP = evolve(
    RAFT,
    name="article-group",
    summary="A Raft group checked against the article's statements.",
    properties=(*PROPERTIES, *ARTICLE_PROPERTIES),
    mutation_tests=(),
)

CONNECTED = evolve(
    PROGRESS,
    name="article-connected",
    summary="A group in which all live servers can reach each other and messages arrive on time.",
    parameters=with_defaults(PROGRESS.parameters, entries=0, requests=0),
    properties=(*PROGRESS.properties, *ARTICLE_PROPERTIES),
    liveness=(*PROGRESS.liveness, article_properties.a_failed_leader_is_replaced),
)

CONNECTED_PREVOTE = evolve(
    CONNECTED,
    name="article-connected-prevote",
    summary=(
        "A connected group with PreVote and CheckQuorum: a server that gets no response does not become a "
        "candidate."
    ),
    build=raft_builder(ImmediateHeartbeatPreVote, timing=Timing.BROADCAST),
    protocol=ImmediateHeartbeatPreVote,
)


def _with_initial_leader(default_protocol: type[Raft]) -> Build:
    """Return a builder for a group whose initial leader is n1. Any timer may expire at any time."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        return with_leader(raft_group(make_bounds(parameters), protocol or default_protocol), ServerId("n1"))

    return build


LED = evolve(
    GROUP,
    name="article-group-led",
    summary="A group that starts with a leader. Timers may expire at any time.",
    parameters=with_defaults(RAFT_PARAMETERS, entries=0, requests=0, losses=1, in_flight=2),
    build=_with_initial_leader(Raft),
    properties=(*GROUP.properties, leader_deposed),
)

LED_IN_LEASE = evolve(
    LED,
    name="article-check-quorum-led",
    summary=(
        "A group that starts with a leader, with CheckQuorum: a server that recently heard from the leader "
        "ignores vote requests."
    ),
    build=_with_initial_leader(CheckQuorum),
    protocol=CheckQuorum,
)

TIMELY = evolve(
    RETURN,
    name="article-heartbeats",
    summary="A group with a leader whose heartbeats arrive on time unless a link is cut.",
    parameters=with_defaults(RETURN.parameters, cuts=0),
    properties=(*RETURN.properties, *ARTICLE_PROPERTIES),
    mutation_tests=(),
)

TIMELY_PREVOTE = evolve(
    TIMELY,
    name="article-heartbeats-prevote",
    summary=(
        "Timely heartbeats with PreVote and CheckQuorum: a partitioned server requests pre-votes before it "
        "becomes a candidate."
    ),
    build=rejoin_builder(PreVote),
    protocol=PreVote,
    check_parameters=validate_setup(rejoin_builder(PreVote), validate_prevote),
)


def unsynced(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build a group in which leaders or followers lose unsynced log entries when they crash.

    This models a leader that counts its own copy, or a follower that acknowledges an entry, before fsync.
    """
    values = dict(parameters)
    loses = {True: values.pop("leader-loses"), False: values.pop("follower-loses")}  # by whether it leads
    bounds = make_bounds(values)
    system = raft_group(bounds, protocol or Raft)
    without_fsync = raft_group(bounds, AckBeforeFsync)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        is_lost = isinstance(event, Crash) and isinstance(local, Server) and loses[local.leads()]
        return (without_fsync if is_lost else system).react(process, local, event)

    return evolve(system, react=react)


UNSYNCED = evolve(
    GROUP,
    name="article-unsynced",
    summary="Servers crash after counting or acknowledging entries that are not yet on disk.",
    parameters=(
        *with_defaults(RAFT_PARAMETERS, requests=1, crashes=1),
        Parameter("leader-loses", "1: a leader loses its log when it crashes", 0, maximum=1),
        Parameter("follower-loses", "1: a non-leader loses its log when it crashes", 0, maximum=1),
    ),
    build=unsynced,
)
