"""When timeouts are enabled under each timing assumption, with and without link failures."""

import pytest
from attrs import evolve
from raft_helpers import N1, N2, N3, action_by_prefix, play, server_in

from seatrial.core.system import GlobalState, System
from seatrial.model.raft.events import ElectionTimeout
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.initial_states import with_leader
from seatrial.model.raft.state import Role, ServerId
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote

ELECT_N1 = (
    "n1 times out",
    "n2 receives RequestVote(",
    "n1 receives RequestVoteResponse",
)
N1_N3_LINK = frozenset((N1, N3))


def group(timing: Timing, protocol: type = CheckQuorum, **bounds: object) -> System:
    return raft_group(RaftBounds(terms=3, timing=timing, **bounds), protocol)  # type: ignore[arg-type]


def servers_that_can_time_out(system: System, state: GlobalState) -> set[ServerId]:
    """Return the servers whose election timeout is enabled."""
    servers = set()
    for action, _, _ in system.actions(state):
        if action.kind == "time-out":
            servers |= {process for process, event in action.parts if isinstance(event, ElectionTimeout)}
    return servers


@pytest.mark.parametrize(
    ("timing", "initially", "during_election", "with_elected_leader"),
    [
        (Timing.ANY, {N1, N2, N3}, {N1, N2, N3}, {N2, N3}),
        (Timing.HEARTBEATS, {N1, N2, N3}, {N1, N2, N3}, set()),
        (Timing.BROADCAST, {N1, N2, N3}, set(), set()),
    ],
)
def test_enabled_election_timeouts(
    timing: Timing,
    initially: set[ServerId],
    during_election: set[ServerId],
    with_elected_leader: set[ServerId],
) -> None:
    """HEARTBEATS disables timeouts of servers connected to a leader. BROADCAST also waits for deliveries."""
    system = group(timing)
    assert initially == servers_that_can_time_out(system, system.initial())
    assert during_election == servers_that_can_time_out(system, play(system, *ELECT_N1[:1]))
    assert with_elected_leader == servers_that_can_time_out(system, play(system, *ELECT_N1))


def test_simultaneous_timeout_makes_every_server_a_candidate() -> None:
    system = group(Timing.TOGETHER)
    state = play(system, "all servers time out")
    assert {Role.CANDIDATE} == {server_in(state, name).running().role for name in (N1, N2, N3)}
    assert len(state.messages) == 6


def test_simultaneous_timeout_skips_crashed_servers_and_requires_no_leader() -> None:
    system = group(Timing.TOGETHER, down=1)
    state = play(system, "all servers time out")
    assert server_in(state, N3).volatile is None
    assert server_in(state, N1).durable.current_term == 1
    with_elected_leader = play(group(Timing.HEARTBEATS), *ELECT_N1)
    system = group(Timing.TOGETHER)
    assert (
        system.step(
            with_elected_leader, action_by_prefix(system, with_elected_leader, "all servers time out")
        )
        is None
    )


def test_permanently_severed_link() -> None:
    """A server cut off from the leader can time out, and messages sent over the link are dropped."""
    system = group(Timing.HEARTBEATS, severed=(N1_N3_LINK,))
    state = play(system, *ELECT_N1)
    assert {N3} == servers_that_can_time_out(system, state)
    assert {N2} == {message.destination for message in play(system, "n1 times out").messages}
    assert system.symmetries == ()


def test_cut_link_enables_timeouts_until_it_heals() -> None:
    system = group(Timing.HEARTBEATS, cuts=1)
    state = play(system, *ELECT_N1, "the link between n1 and n3 is cut")
    assert {N3} == servers_that_can_time_out(system, state)
    assert set() == servers_that_can_time_out(
        system, play(system, "the link between n1 and n3 is healed", state=state)
    )


def test_only_designated_links_can_be_cut() -> None:
    system = group(Timing.HEARTBEATS, cuts=1, cuttable=(N1_N3_LINK,))
    assert {N1_N3_LINK} == {
        action.parts[0][1].link for kind in system.kinds if kind.name == "cut" for action in kind.static
    }


def responder_sets(system: System, state: GlobalState) -> set[frozenset[ServerId]]:
    return {action.parts[0][1].heard for action, _, _ in system.actions(state) if action.kind == "quorum"}


def test_responders_in_a_quorum_check() -> None:
    """Under ANY, any subset may have responded. Under HEARTBEATS, every running, connected peer has."""
    all_subsets = {frozenset(responders) for responders in ((), (N2,), (N3,), (N2, N3))}
    assert all_subsets == responder_sets(group(Timing.ANY), play(group(Timing.ANY), *ELECT_N1))
    timed = group(Timing.HEARTBEATS, cuts=2, crashes=1)
    state = play(timed, *ELECT_N1)
    assert {frozenset((N2, N3))} == responder_sets(timed, state)
    state = play(timed, "the link between n1 and n3 is cut", state=state)
    assert {frozenset((N2,))} == responder_sets(timed, state)
    state = play(timed, "n2 crashes", state=state)
    assert {frozenset((N2,)), frozenset()} == responder_sets(timed, state)


def test_lease_expires_only_when_cut_off_from_the_leader() -> None:
    system = group(Timing.HEARTBEATS, PreVote, cuts=2)
    state = evolve(system.initial(), locals=with_leader(system, N1).initial_locals)
    lease_expiry = "n3, cut off from n1, has not heard"
    assert not [action for action, _, _ in system.actions(state) if action.kind == "lease"]
    state = play(system, "the link between n1 and n3 is cut", lease_expiry, state=state)
    assert server_in(state, N3).running().leader is None
    assert server_in(state, N2).running().leader == N1
