"""A user's mutant may override several rules. Each of them is monitored and narrated."""

from itertools import count

import pytest

from seatrial import CheckFailed, check
from seatrial.checker.trace.replay import replay
from seatrial.core.errors import WrongUsage
from seatrial.model.raft.rules import Raft
from seatrial.render.narration.narrator import narrate

ELECTION = {"terms": 1, "entries": 0, "requests": 0, "in_flight": None, "deepen": False}


class NoSelfVote(Raft):
    def self_vote(self, candidate):
        return None


class SameQuorum(Raft):
    def commit_quorum(self):
        return 2


class Inherited(SameQuorum, NoSelfVote):
    pass


class Nested(Raft):
    """The first rule is correct, and calls the second."""

    def grants_vote(self, request, candidate, durable):
        return super().grants_vote(request, candidate, durable)

    def vote_is_free(self, voted_for, candidate):
        return True


class WrongType(SameQuorum):
    def commit_quorum(self):
        return 2

    def self_vote(self, candidate):
        return 1


TICKS = count()


class Impure(Raft):
    def commit_quorum(self):
        return 2

    def vote_quorum(self):
        return 2 + next(TICKS) % 2


class WrongArguments(Raft):
    def commit_quorum(self):
        return 2

    def vote_quorum(self, servers):
        return None


def violation_of(mutant):
    with pytest.raises(CheckFailed) as failure:
        check("raft", mutant=mutant, **ELECTION)
    return failure.value.report


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mutant", "harmless", "harmful"),
    [(Inherited, "commit_quorum", "self_vote"), (Nested, "grants_vote", "vote_is_free")],
)
def test_deviations_are_counted_and_narrated_for_each_rule(mutant, harmless, harmful):
    report = violation_of(mutant)
    calls = report.as_json()["mutant_rule"]
    assert [part.rule for part in report.rule_calls.by_rule] == [harmless, harmful]
    assert [part["otherwise"] > 0 for part in calls["rules"]] == [False, True]
    assert calls["name"] == calls["rules"][1]["name"]
    assert not report.violated_without_mutant
    narrative = narrate(replay(report.trace))
    assert {deviation.rule for step in narrative.steps() for deviation in step.deviations} == {harmful}
    for source in (narrative.correct_source, narrative.mutated_source):
        assert [line.split("(")[0] for line in source if line.startswith("def ")] == [
            f"def {harmless}",
            f"def {harmful}",
        ]
    assert narrative.correct_source != narrative.mutated_source


def test_mutant_of_one_rule_keeps_its_json_keys():
    assert list(violation_of(NoSelfVote).as_json()["mutant_rule"]) == ["name", "asked", "otherwise", "first"]


@pytest.mark.parametrize(
    ("mutant", "message"),
    [
        (WrongType, "self_vote of the mutant .* returned 1"),
        (Impure, "vote_quorum of the mutant .* for the same arguments"),
        (WrongArguments, r"vote_quorum takes \(self, servers\)"),
    ],
)
def test_second_rule_is_checked_like_the_first(mutant, message):
    with pytest.raises(WrongUsage, match=message):
        check("raft", mutant=mutant, **ELECTION)
