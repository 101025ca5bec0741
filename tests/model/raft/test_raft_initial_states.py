"""Initial states that are built by running a scripted prefix on the correct protocol."""

import pytest
from raft_helpers import N1, N2, N3, make_server_ids, server_in

from seatrial.core.errors import WrongUsage
from seatrial.core.system import System
from seatrial.model.raft.group import MembershipBounds, RaftBounds, membership_group, raft_group
from seatrial.model.raft.initial_states import with_entry, with_late_server, with_leader, with_promotion
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, ServerId
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeatChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.registry.catalogue import find_scenario

GROUP = raft_group(RaftBounds())


def configuration_of(system: System, server: ServerId) -> object:
    """Return the value of the last entry in a server's initial log."""
    return server_in(system.initial(), server).durable.log[-1].value


def test_start_with_a_leader() -> None:
    """All servers know the result of the first election, and no messages are in flight."""
    system = with_leader(raft_group(RaftBounds(timing=Timing.HEARTBEATS), CheckQuorum), N2)
    state = system.initial()
    assert [1, 1, 1] == [server_in(state, name).durable.current_term for name in (N1, N2, N3)]
    assert server_in(state, N2).leads()
    assert [N2, N2] == [server_in(state, name).running().leader for name in (N1, N3)]
    assert state.messages == ()


def test_crashed_server_misses_the_initial_election() -> None:
    state = with_leader(raft_group(RaftBounds(down=1)), N1).initial()
    assert server_in(state, N1).leads()
    assert (server_in(state, N3).durable.current_term, state.messages) == (0, ())


def test_start_with_a_committed_entry() -> None:
    """Every server has committed the entry, and the request counts towards the budget."""
    state = with_entry(GROUP, N1).initial()
    assert [1, 1, 1] == [server_in(state, name).running().commit_index for name in (N1, N2, N3)]
    assert ["v1"] * 3 == [server_in(state, name).durable.log[0].value for name in (N1, N2, N3)]
    assert state.locals[-1].requests == 1  # type: ignore[attr-defined]  # the environment process


def test_start_with_a_lagging_server() -> None:
    """The partitioned server is two terms ahead but lacks the entry, and the leader has crashed."""
    state = with_late_server(GROUP, N1, N3).initial()
    assert server_in(state, N1).volatile is None
    assert [1, 3] == [server_in(state, name).durable.current_term for name in (N2, N3)]
    assert [1, 0] == [len(server_in(state, name).durable.log) for name in (N2, N3)]
    assert server_in(state, N2).running().commit_index == 1
    assert state.messages == ()


def test_start_with_a_learner_unaware_of_its_promotion() -> None:
    bounds = MembershipBounds(members=2, changes=2, learners=True)
    system = with_promotion(membership_group(bounds, ImmediateHeartbeatChange), N1, N3, frozenset((N1, N2)))
    assert Configuration(frozenset(make_server_ids(3))) == configuration_of(system, N2)
    assert Configuration(frozenset((N1, N2)), learners=frozenset((N3,))) == configuration_of(system, N3)
    assert [True, False, False] == [
        server_in(system.initial(), name).volatile is None for name in (N1, N2, N3)
    ]
    assert system.initial().locals[-1].changes == 2  # type: ignore[attr-defined]  # the environment process


def test_mutant_has_the_same_initial_state() -> None:
    """The prefix runs on the correct protocol, even if the mutant could never start an election."""

    class NeverCampaigns(Raft):
        def may_campaign(self, server: ServerId, role: object) -> bool:  # the injected bug
            return False

    scenario = find_scenario("raft-return")
    parameters = scenario.complete({})
    correct, mutated = (scenario.build(parameters, protocol) for protocol in (None, NeverCampaigns))
    assert correct.initial_locals == mutated.initial_locals


@pytest.mark.parametrize(
    ("scenario", "parameters", "message"),
    [
        (
            "raft-return",
            {"terms": 0},
            "invalid --terms: 0. Use a larger value, because the scenario's setup ",
        ),
        (
            "raft-return",
            {"down": 2},
            "invalid --down: 2. Use at most 1, because the scenario's setup needs a majority ",
        ),
        (
            "raft-single-change-of-four",
            {"requests": 0},
            "invalid --requests: 0. Use at least 1, ",
        ),
        (
            "raft-single-change-of-four",
            {"entries": 0},
            "invalid --entries: 0. Use a larger value, because the scenario's setup ",
        ),
        (
            "raft-prevote-migration",
            {"servers": 2},
            "invalid --servers: 2. Use at least 3, ",
        ),
        ("raft-learner", {"down": 1}, "invalid --down: 1. Use 0, because only the leader is down"),
        ("raft-learner", {"servers": 8}, "invalid --servers: 8; "),
    ],
)
def test_parameters_incompatible_with_the_prefix_are_rejected(
    scenario: str, parameters: dict[str, int], message: str
) -> None:
    with pytest.raises(WrongUsage) as excinfo:
        find_scenario(scenario).complete(parameters)
    assert str(excinfo.value).startswith(message)
