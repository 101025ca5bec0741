"""`check` fails if a user's mutant is safe but stops making progress."""

import json

import pytest
from attrs import evolve
from console import run_in_process

from seatrial import check
from seatrial.checker.case import CaseSettings
from seatrial.checker.plan import run_check
from seatrial.checker.plan.question import Question, Resources
from seatrial.core import Shape, always
from seatrial.model.raft.quorum import VoteResult
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role, Server
from seatrial.scenarios.raft.scenarios import RAFT

pytestmark = pytest.mark.slow

WARNING = "This mutant can stop making progress"
ELECTION = ("check", "raft-election", "--no-deepen")


class NeverElected(Raft):
    def vote_quorum(self):
        return len(self.servers) + 1


class NeverRepairs(Raft):
    def next_index_after_rejection(self, next_index, match_index):
        return next_index


class HidesCommitIndex(Raft):
    def commit_index_to_send(self, commit_index, match_index):
        return 0


class KeepsVote(Raft):
    def vote_after_term_update(self, voted_for):
        return voted_for


class CommitsOnAll(Raft):
    def commit_quorum(self):
        return len(self.servers)


class CampaignsOnce(Raft):
    def may_campaign(self, server, role):
        return role is Role.FOLLOWER


class Harmless(Raft):
    """It skips terms, waits out a lost election, and resends its log from the last match."""

    def campaign_term(self, current_term):
        return current_term + 1 + current_term % 2

    def vote_result(self, granted, refused):
        return VoteResult.WON if len(granted) >= self.vote_quorum() else VoteResult.PENDING

    def next_index_after_rejection(self, next_index, match_index):
        return match_index + 1


@pytest.mark.parametrize(
    ("mutant", "goal"),
    [
        ("NeverElected", "a-leader-is-elected"),
        ("NeverRepairs", "followers-catch-up"),
        ("CommitsOnAll", "a-request-commits"),
        ("HidesCommitIndex", "followers-catch-up"),
        pytest.param("KeepsVote", "a-leader-is-elected", marks=pytest.mark.deep),
        pytest.param("CampaignsOnce", "a-leader-is-elected", marks=pytest.mark.deep),
    ],
)
def test_a_stall_is_the_verdict(capsys, mutant, goal):
    result = run_in_process(capsys, *ELECTION, "--mutant", f"{__name__}:{mutant}", "--format", "json")
    report = json.loads(result.out)
    assert (13, goal) == (result.code, report["trace"]["property"])
    assert report["answer"]["findings"][0].startswith(WARNING)


def test_harmless_mutant_gets_no_warning(monkeypatch):
    monkeypatch.setattr("seatrial.checker.fuzzing.script_runs.STEPS", 3_000)
    remarks = check("raft-election", mutant=Harmless, deepen=False).as_json()["remarks"]
    assert [remark.split()[:2] for remark in remarks] == [["raft-election", "covers"], ["For", "all"]]


class SkipsTheLogCheck(Raft):
    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return True


# With a build function of its own, a scenario keeps its size, and its failures need a control.
UNSAMPLED = evolve(RAFT, name="own", build=lambda values, protocol=None: RAFT.build(values, protocol))
ONE_TERM = evolve(
    UNSAMPLED,
    parameters=tuple(evolve(item, default=1) if item.name == "terms" else item for item in RAFT.parameters),
    extra_searches=lambda _: (),
)


def test_a_violation_in_these_runs_is_the_verdict_of_a_plain_check():
    report = run_check(Question(CaseSettings.of(ONE_TERM, {}, SkipsTheLogCheck)), Resources())
    assert "violated" == report.verdict
    assert "leader-completeness" in str(report).partition("parameters:")[0]


class SameQuorum(Raft):
    def vote_quorum(self):
        return len(self.servers) // 2 + 1


@always(Shape.ONE, Server, cites="")
def small_terms(server):
    """This relies on the scenario's usual bounds."""
    return "the term is too high" if server.durable.current_term > 3 else None


@pytest.mark.parametrize(("mutant", "exit_code"), [(NeverRepairs, 13), (SameQuorum, 0)])
def test_a_property_that_relies_on_the_bounds_hides_no_stall(mutant, exit_code):
    scenario = evolve(UNSAMPLED, properties=(*RAFT.properties, small_terms))
    question = Question(CaseSettings.of(scenario, {}, mutant), deepen=False)
    assert exit_code == run_check(question, Resources()).exit_code
