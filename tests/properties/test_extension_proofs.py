"""Snapshots and leadership transfer refine the proof of Raft, and bugs in them do not."""

import json
from functools import partial

import pytest
from attrs import evolve
from click.testing import CliRunner

from seatrial.checker.proof import protocol
from seatrial.checker.proof.conformance import Conformance, reactions
from seatrial.checker.proof.induction import InductionResult, ObligationResult
from seatrial.checker.proof.mutant import analyze_mutant
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.cli.prove import prove
from seatrial.core.lemma import Induction
from seatrial.core.system import System
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Compact, Snapshot
from seatrial.model.raft.state import History, Log, Server, ServerId
from seatrial.model.raft.transfer import handlers
from seatrial.model.raft.transfer.rules import PreVoteTransfer
from seatrial.properties.raft.proof.extensions import SNAPSHOTS_ARE_SAFE as SNAPSHOTS
from seatrial.properties.raft.proof.extensions import TRANSFER_IS_SAFE as TRANSFER
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

SMALL = {"servers": 2, "terms": 1, "requests": 1, "crashes": 0, "duplicates": 0}


def build(proof: Induction, rules: type | None = None, **bounds: int) -> System:
    scenario = find_scenario(proof.scenario)
    return (proof.build or scenario.build)(scenario.complete(SMALL | bounds), rules)


def failure(proof: Induction, rules: type | None = None, **bounds: int) -> str:
    """Return the reason why the refinement check fails."""
    checked = protocol.check_refinement(proof, build(proof, rules, **bounds))
    assert not isinstance(checked, int), "the check passed"
    return str(checked[0].reason)


@pytest.mark.deep
@pytest.mark.parametrize("name", ["raft-snapshots", "raft-transfer"])
def test_command_checks_the_refinement(name: str) -> None:
    (report,) = json.loads(CliRunner().invoke(prove, [name, "--format", "json"]).stdout)["inductions"]
    assert ("proved", []) == (report["outcome"], report["open"])
    assert "reactions" in report["within_bounds"][0]


def test_a_transfer_between_two_servers_refines_the_proof() -> None:
    """The target campaigns within these bounds: see the test in which it overstates its log."""
    checked = protocol.check_refinement(TRANSFER, build(TRANSFER, terms=2, requests=0))
    assert isinstance(checked, int), checked


def test_unexercised_feature_is_not_proved(monkeypatch: pytest.MonkeyPatch) -> None:
    """Two servers compact their logs, but neither falls behind a commit."""
    monkeypatch.setattr(protocol, "prove_induction", partial(InductionResult, obligations=0, seconds=0))
    ((obligation, result),) = protocol.prove_protocol(evolve(SNAPSHOTS, refinements=(SMALL,))).unproved
    assert result is ObligationResult.UNKNOWN
    assert "too small to reach snapshot-installed" in str(obligation.reason)


def test_unfinished_search_is_not_proved(monkeypatch: pytest.MonkeyPatch) -> None:
    search = Engine.search
    monkeypatch.setattr(Engine, "search", lambda *arguments: search(*arguments, Limits(states=5)))
    assert "stopped at" in failure(SNAPSHOTS)


def test_fact_that_another_server_can_invalidate_is_not_proved() -> None:
    def constraints(s, subject):
        if not isinstance(subject, Server):
            return {}
        return {"nobody has voted": s.forall(lambda m, t, n: ~s.voted(m, t, n))}

    abstraction = evolve(SNAPSHOTS.abstraction, constraints=constraints, steps=lambda *_: ())
    assert "nobody has voted (vote)" in failure(evolve(SNAPSHOTS, abstraction=abstraction))


def test_proved_goal_is_not_reused_without_its_premises() -> None:
    """The same steps and the same outcome are allowed only if the compacted entry was committed."""
    system = build(SNAPSHOTS)
    checker = Conformance(SNAPSHOTS, system, 0.5)
    reaction = next(item for item in reactions(system) if item.event == Compact())
    assert checker.check_reaction(reaction) is None
    uncommitted = evolve(reaction.local, volatile=None, history=History())
    compacted = evolve(uncommitted, snapshot=reaction.outcome.local.snapshot)
    wrong = evolve(reaction, local=uncommitted, outcome=evolve(reaction.outcome, local=compacted))
    assert "that its snapshot is committed" == str(checker.check_reaction(wrong))

    # Here the goal is a precondition, which Z3 proves from the vote in the message.
    election = next(
        item
        for item in reactions(system)
        if isinstance(item.local, Server) and item.outcome.local.leads() and not item.local.leads()
    )
    assert checker.check_reaction(election) is None
    assert "a quorum voted for n1" == str(checker.check_reaction(evolve(election, event=Compact())))


@pytest.mark.deep
@pytest.mark.parametrize(
    ("name", "condition"),
    [
        ("compact-uncommitted", "that its snapshot is committed"),
        ("snapshot-discards-matching-suffix", "has no entry or one of another term"),
        ("snapshot-keeps-conflicting-suffix", "the length of its log"),
    ],
)
def test_unsafe_snapshot_mutant_deviates(name: str, condition: str) -> None:
    assert condition in str(analyze_mutant(SNAPSHOTS, name).deviation)


class SnapshotForgetsTerm(Snapshots):
    def create_snapshot(self, log: Log, index: int) -> Snapshot:
        return Snapshot(index, 0)


class RestartCommitsOneMore(Snapshots):
    def commit_index_after_snapshot(self, snapshot: Snapshot, commit_index: int) -> int:
        return snapshot.index + 1 if snapshot.index else 0


class PreVoteClearsVote(PreVoteTransfer):
    def vote_after_pre_vote(self, voted_for: ServerId | None, candidate: ServerId) -> ServerId | None:
        return None


def test_snapshot_without_its_term_fails() -> None:
    assert "the last term of its snapshot" in failure(SNAPSHOTS, SnapshotForgetsTerm)


def test_restart_beyond_the_snapshot_fails() -> None:
    assert "its commit index" in failure(SNAPSHOTS, RestartCommitsOneMore, crashes=1)


def test_pre_vote_that_clears_the_vote_fails() -> None:
    assert "its vote" in failure(TRANSFER, PreVoteClearsVote)


def test_transferee_that_overstates_its_log_fails(monkeypatch: pytest.MonkeyPatch) -> None:
    def overstated(message):
        return evolve(message, payload=evolve(message.payload, last_log_term=message.payload.term))

    monkeypatch.setattr(handlers, "_flagged", overstated)
    assert "the candidate's last log index and term" in failure(TRANSFER, terms=2, requests=0)
