"""The environment process, which injects and counts client requests and faults, and cuts and heals links."""

import pytest
from attrs import evolve
from raft_helpers import N1, N2, N3, action_by_prefix, play, role_of, server_in

from seatrial.core.faults import (
    ENVIRONMENT,
    Ask,
    Carry,
    Cut,
    Environment,
    Heal,
    Spend,
    budget,
    react,
)
from seatrial.core.process import Event
from seatrial.core.system import GlobalState, System
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.state import Role, Value

LINK, OTHER_LINK = frozenset((N1, N2)), frozenset((N1, N3))
FAULTS = RaftBounds(terms=1, requests=2, entries=2, crashes=2, losses=2, duplicates=2, cuts=2)


def environment_in(state: GlobalState) -> Environment:
    (found,) = (local for local in state.locals if isinstance(local, Environment))
    return found


def apply_events(environment: Environment, *events: Event) -> Environment:
    for event in events:
        outcome = react(environment, event)
        assert outcome is not None
        assert outcome.sends == ()
        environment = outcome.local
    return environment


def enabled(system: System, state: GlobalState) -> list[str]:
    return [str(action) for action, _, exceeded in system.actions(state) if not exceeded]


@pytest.fixture
def system() -> System:
    """Return a three-server group with a budget of two for requests and for each kind of fault."""
    return raft_group(FAULTS)


# The environment process


@pytest.mark.parametrize("field", ["crashes", "losses", "duplicates"])
def test_spend_increments_only_its_counter(field: str) -> None:
    assert evolve(Environment(), **{field: 2}) == apply_events(Environment(), Spend(field), Spend(field))


def test_requests_are_numbered_consecutively() -> None:
    """Numbering starts at 1, and ensures that each value is stored once."""
    assert Environment(requests=2) == apply_events(Environment(), Ask(1), Ask(2))
    assert react(Environment(), Ask(2)) is None
    assert react(Environment(requests=1), Ask(1)) is None


def test_cut_is_counted_and_heal_is_not() -> None:
    assert Environment(cuts=1, cut_links=frozenset({LINK})) == apply_events(Environment(), Cut(LINK))
    assert Environment(cuts=1) == apply_events(Environment(), Cut(LINK), Heal(LINK))


def test_redundant_cut_or_heal_is_disabled() -> None:
    assert react(apply_events(Environment(), Cut(LINK)), Cut(LINK)) is None
    assert react(Environment(), Heal(LINK)) is None


def test_only_the_cut_link_stops_carrying_messages() -> None:
    environment = apply_events(Environment(), Cut(LINK))
    assert react(environment, Carry(LINK)) is None
    assert environment == apply_events(environment, Carry(OTHER_LINK))


def test_budget_counts_healed_cuts() -> None:
    bound = budget("cuts", 1)
    environment = apply_events(Environment(), Cut(LINK), Heal(LINK))
    assert bound.name == "cuts"
    assert not bound.is_exceeded(environment)
    assert bound.is_exceeded(apply_events(environment, Cut(OTHER_LINK)))


def test_environment_is_the_last_process(system: System) -> None:
    assert system.processes == (N1, N2, N3, ENVIRONMENT)


# Requests


def test_request_requires_a_leader_and_is_counted_atomically(system: System) -> None:
    assert not any(description.startswith("a client") for description in enabled(system, system.initial()))
    state = play(system, "n1 times out", "n2 receives", "n1 receives RequestVoteResponse")
    assert [description for description in enabled(system, state) if description.startswith("a client")] == [
        "a client asks n1 to store v1"
    ]
    state = play(system, "a client asks n1", state=state)
    assert environment_in(state).requests == 1
    assert [Value("v1")] == [entry.value for entry in server_in(state, N1).durable.log]
    assert [description for description in enabled(system, state) if description.startswith("a client")] == [
        "a client asks n1 to store v2"
    ]


# Faults


def test_crash_requires_a_running_server_and_is_counted_atomically(system: System) -> None:
    state = play(system, "n2 crashes")
    assert environment_in(state).crashes == 1
    assert server_in(state, N2).volatile is None
    assert system.step(state, action_by_prefix(system, state, "n2 crashes")) is None
    assert "n2 restarts" in enabled(system, state)


def test_restart_is_not_counted(system: System) -> None:
    state = play(system, "n2 crashes", "n2 restarts")
    assert Environment(crashes=1) == environment_in(state)
    assert role_of(server_in(state, N2)) is Role.FOLLOWER


def test_loss_removes_the_message_without_changing_any_server(system: System) -> None:
    before = play(system, "n1 times out")
    state = play(system, "lost: RequestVote", state=before)
    assert Environment(losses=1) == environment_in(state)
    assert before.messages[1:] == state.messages
    assert before.locals[:-1] == state.locals[:-1]


def test_duplicate_is_delivered_and_stays_in_flight(system: System) -> None:
    before = play(system, "n1 times out")
    duplicated = play(system, "n2 receives a duplicate of RequestVote", state=before)
    delivered = play(system, "n2 receives RequestVote", state=before)
    assert Environment(duplicates=1) == environment_in(duplicated)
    assert delivered.locals[:-1] == duplicated.locals[:-1]
    assert set(before.messages) | set(delivered.messages) == set(duplicated.messages)


# Links


def test_messages_on_a_cut_link_stay_in_flight(system: System) -> None:
    before = play(system, "n1 times out")
    state = play(system, "the link between n1 and n2 is cut", state=before)
    assert before.messages == state.messages
    assert not any(description.startswith("n2 receives") for description in enabled(system, state))
    assert any(description.startswith("n3 receives") for description in enabled(system, state))


def test_message_is_delivered_after_healing(system: System) -> None:
    state = play(system, "n1 times out", "the link between n1 and n2 is cut")
    healed = play(system, "the link between n1 and n2 is healed", state=state)
    assert environment_in(healed).cut_links == frozenset()
    assert server_in(play(system, "n2 receives RequestVote", state=healed), N2).durable.voted_for == N1


def test_link_is_cut_in_both_directions(system: System) -> None:
    state = play(system, "n1 times out", "n2 receives", "the link between n1 and n2 is cut")
    assert not any(description.startswith("n1 receives") for description in enabled(system, state))


def test_duplicate_is_disabled_on_a_cut_link(system: System) -> None:
    state = play(system, "n1 times out", "the link between n1 and n2 is cut")
    duplicate = action_by_prefix(system, state, "n2 receives a duplicate")
    assert system.step(state, duplicate) is None
    assert system.disabled_reason(state, duplicate) == (
        "environment does not accept Carry in its current state"
    )


def test_message_on_a_cut_link_can_be_lost(system: System) -> None:
    state = play(system, "n1 times out", "the link between n1 and n2 is cut", "lost: RequestVote")
    assert [message.destination for message in state.messages] == [N3]


def test_leader_is_elected_despite_a_cut_link(system: System) -> None:
    state = play(system, "the link between n1 and n2 is cut", "n1 times out", "n3 receives RequestVote")
    state = play(system, "n1 receives RequestVoteResponse(term 1, granted) from n3", state=state)
    assert role_of(server_in(state, N1)) is Role.LEADER


@pytest.mark.parametrize(
    ("fault", "fault_action"),
    [("crashes", "n1 crashes"), ("cuts", "the link between n1 and n2 is cut")],
)
def test_recovery_does_not_refund_the_budget(fault: str, fault_action: str) -> None:
    system = raft_group(RaftBounds(**{fault: 1}))
    recovery = {"crashes": "n1 restarts", "cuts": "the link between n1 and n2 is healed"}[fault]
    state = play(system, fault_action, recovery)
    result = system.step(state, action_by_prefix(system, state, fault_action))
    assert result is not None
    assert (fault,) == result[1]
