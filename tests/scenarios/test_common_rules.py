"""Every message of every feature passes through the rules that are common to all messages."""

from collections import defaultdict

import pytest
from sampled_runs import story_checks

from seatrial.checker.case import make_case
from seatrial.core.process import Receive
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.scenarios.raft.features.selection import NAMES

pytestmark = pytest.mark.slow

ASKED = defaultdict(set)
FROM_LEADER = {"AppendEntries", "InstallSnapshot", "Heartbeat", "LeaseRequest"}
LEADER_RULES = {"accepts_leader", "role_after_leader_contact", "vote_after_leader_contact", "known_leader"}
COMMON_RULES = {"ignores", "message_term", "is_newer_term"}


def recorder(base):
    def recording(name):
        def rule(self, *arguments):
            ASKED[type(self.server.message).__name__].add(name)
            return getattr(base, name)(self, *arguments)

        return rule

    return type(
        "Records", (base, SeesServer), {name: recording(name) for name in COMMON_RULES | LEADER_RULES}
    )


@pytest.mark.parametrize(
    ("scenario", "expected"),
    [
        (
            "+".join(["raft", *NAMES]),
            {"InstallSnapshot", "Heartbeat", "TimeoutNow", "TransferVote", "Rejection"},
        ),
        ("raft-reads-lease", {"LeaseRequest", "LeaseGrant"}),
    ],
)
def test_each_handler_asks_the_common_rules(scenario, expected):
    case = make_case(scenario, {})
    check = next(story_checks(case, {}))
    spy = case.scenario.build(check.run.case.values, recorder(case.scenario.protocol))
    ASKED.clear()
    received = set()
    for seed in range(12):
        assert check.sample(seed, recovers=True) is None
        state = spy.initial()
        for action in check.run.actions:
            for _, event in action.parts:
                if isinstance(event, Receive) and hasattr(event.message.payload, "term"):
                    received.add(type(event.message.payload).__name__)
            state, _ = spy.step(state, action)
    assert expected <= received
    assert {} == {
        kind: missing
        for kind in received
        if (missing := (COMMON_RULES | (LEADER_RULES if kind in FROM_LEADER else set())) - ASKED[kind])
    }
