"""Claim evaluation: how evidence determines a verdict, and how verdicts depend on the model's rules."""

from typing import Any

import pytest
from attrs import evolve

from seatrial.article.claim import Claim, Count, Evidence, Search, Trials, always, some_run
from seatrial.article.claims import CLAIMS
from seatrial.article.evaluation import ClaimEvaluator, ClaimVerdict, exit_code
from seatrial.article.evidence import raft_properties
from seatrial.article.evidence.raft_scenarios import GROUP
from seatrial.article.evidence.readings import MajorityOfFollowers
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import claim_page, overview
from seatrial.article.render.report import claim_json
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.replay import replay
from seatrial.core.process import Outcome
from seatrial.core.property import Property
from seatrial.model.kubernetes.api.data import Data, Item
from seatrial.model.kubernetes.control_plane import apiserver as kube_apiserver
from seatrial.model.kubernetes.events import Crash
from seatrial.model.kubernetes.mutants import apiserver, control, node, store
from seatrial.model.kubernetes.node import kubelet
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft import quorum
from seatrial.model.raft.messages import RequestVote
from seatrial.model.raft.mutants import commitment, votes
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Role, Server, ServerId, Volatile
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeat
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.support.text import say

pytestmark = pytest.mark.slow

BY_ID = {claim.id: claim for claim in CLAIMS}

english, chinese = Formatter(), Formatter("zh-TW")


def stub_evidence(*messages: str | None) -> tuple[Evidence, ...]:
    """Return evidence with the given results: None supports the claim, and a message refutes it."""
    return tuple(
        Count("a-count", "a test count", "no bounds", lambda _, message=message: message)  # type: ignore[misc]
        for message in messages
    )


def make_claim(*groups: tuple[Evidence, ...]) -> Claim:
    return Claim("a-claim", "A test claim.", "", *groups, correction="A test claim.")


# From evidence to verdict


@pytest.mark.parametrize(
    ("as_written", "conditional", "corrected", "verdict"),
    [
        ([None], [], [], ClaimVerdict.TRUE),
        ([None, None], ["no"], [None], ClaimVerdict.TRUE),
        ([None, "no"], [], [], ClaimVerdict.FALSE),
        (["no"], [None], [None], ClaimVerdict.ONLY_IF),
        (["no"], [None, "no"], [None], ClaimVerdict.FALSE),
        (["no"], [], [None], ClaimVerdict.FALSE),
        (["no"], [None], ["no"], ClaimVerdict.UNSETTLED),
        ([None], [], ["no"], ClaimVerdict.UNSETTLED),
    ],
)
def test_verdict_table(
    as_written: list[str | None],
    conditional: list[str | None],
    corrected: list[str | None],
    verdict: ClaimVerdict,
) -> None:
    """A refuted claim is "only if" when its conditional form holds. A refuted correction blocks a verdict."""
    claim = make_claim(stub_evidence(*as_written), stub_evidence(*conditional), stub_evidence(*corrected))
    assert verdict is ClaimEvaluator().evaluate(claim).verdict


def test_default_reason_quotes_the_violation() -> None:
    result = ClaimEvaluator().evaluate(
        make_claim(stub_evidence(say("{} and {} both lead term {}", "n1", "n2", 2)))
    )
    assert english.reason(result) == "The evidence contradicts it: n1 and n2 both lead term 2."
    assert chinese.reason(result) == "執行的結果與它不符：n1 與 n2 都是任期 2 的 Leader。"


def test_trials_decide_the_verdict_and_report_the_measurement() -> None:
    trials = next(
        evidence for evidence in BY_ID["fastest-timer-wins"].evidence if isinstance(evidence, Trials)
    )
    for holds, verdict in ((True, ClaimVerdict.TRUE), (False, ClaimVerdict.FALSE)):
        result = ClaimEvaluator().evaluate(
            make_claim((evolve(trials, trial_count=3, holds=lambda _, holds=holds: holds),))
        )  # type: ignore[misc]
        assert verdict is result.verdict
        assert (result.message or "").startswith("it won 3 of 3, 100 %")


def test_incomplete_search_gives_no_verdict() -> None:
    result = ClaimEvaluator(limits=Limits(states=5)).evaluate(BY_ID["majority-leads"])
    assert (result.verdict, exit_code([result])) == (ClaimVerdict.UNSETTLED, 20)
    assert "1 UNSETTLED: majority-leads" in overview([result], english)
    assert "This run could not establish the correct statement" in claim_page(result, english)
    assert claim_json(result, english)["correct"] is None


def test_searches_are_cached(monkeypatch: pytest.MonkeyPatch) -> None:
    evaluator = ClaimEvaluator()
    first = evaluator.evaluate(BY_ID["single-master-no-restart"])
    monkeypatch.setattr("seatrial.article.evaluation.search_case", None)
    again = evaluator.evaluate(BY_ID["single-master-no-restart"])
    assert [answer.trace for answer in first.evidence_results] == [
        answer.trace for answer in again.evidence_results
    ]


# Verdicts depend on the model


class NeverCampaigns(ImmediateHeartbeat):
    """A server does not become a candidate when it times out."""

    def may_campaign(self, server: ServerId, role: Role) -> bool:
        return False


class AllMustVote(Raft):
    """A candidate needs every vote to win."""

    def vote_quorum(self) -> int:
        return len(self.servers)


class NobodyIsGranted(Raft):
    """A server refuses every vote request."""

    def grants_vote(self, request: RequestVote, candidate: ServerId, durable: Durable) -> bool:
        return False


class NobodyIsRefused(Raft):
    """A server grants every vote request."""

    def grants_vote(self, request: RequestVote, candidate: ServerId, durable: Durable) -> bool:
        return True


class AllMustWrite(Kubernetes):
    """A write is committed once it is on the disks of all members, dead ones included."""

    def write_quorum(self, members: int) -> int:
        return members


deep = pytest.mark.deep


@pytest.mark.parametrize(
    ("name", "mutant", "verdict"),
    [
        ("apiserver-authorises", apiserver.NoAuthoriser, "false"),
        ("single-master-down", node.StopWhenCutOff, "false"),
        ("ha-no-single-point", AllMustWrite, "false"),
        ("even-stops-at-one-loss", MajorityOfFollowers, "true"),
        ("majority-of-followers", MajorityOfFollowers, "unsettled"),
        pytest.param("pod-address", node.ReuseAddressEarly, "false", marks=deep),
        pytest.param("apiserver-down-paralyses", node.StopWhenCutOff, "unsettled", marks=deep),
        pytest.param("apiserver-down-paralyses", node.LeaveWhatFailed, "unsettled", marks=deep),
        pytest.param("controller-restarts", node.LeaveWhatFailed, "unsettled", marks=deep),
        pytest.param("backup-rebuilds", store.RestoreUnderApiservers, "false", marks=deep),
        pytest.param("backup-rebuilds", store.RestoreUnderKubelets, "false", marks=deep),
        pytest.param("backup-rebuilds", store.RestoreKeepsLaterWrites, "unsettled", marks=deep),
        pytest.param("reelection", NeverCampaigns, "false", marks=deep),
        pytest.param("majority-leads", AllMustVote, "unsettled", marks=deep),
        pytest.param("majority-leads", votes.NoStepdownOnHigherTerm, "false", marks=deep),
        pytest.param("leader-logs-first", votes.NoLogCheckInVote, "false", marks=deep),
        pytest.param("leader-logs-first", commitment.CommitQuorumHalf, "false", marks=deep),
        pytest.param("apiserver-relays-all", store.StoreOpenToAll, "false", marks=deep),
        pytest.param("etcd-copies", store.WriteOnOneDisk, "unsettled", marks=deep),
        pytest.param("votes-if-no-leader", votes.VoteTwice, "false", marks=deep),
        pytest.param("votes-if-no-leader", votes.NoLogCheckInVote, "false", marks=deep),
        pytest.param("heartbeats", votes.NoStepdownOnHigherTerm, "unsettled", marks=deep),
        pytest.param("fastest-timer-wins", votes.NoLogCheckInVote, "unsettled", marks=deep),
    ],
)
def test_mutants_change_verdicts(name: str, mutant: type, verdict: str) -> None:
    result = ClaimEvaluator(mutant).evaluate(BY_ID[name])
    assert verdict == result.verdict.value
    for trace in (answer.trace for answer in result.evidence_results if not answer.supports_claim):
        if trace is not None and trace.mutant is not None:
            assert replay(trace).finding == trace.finding


@pytest.mark.deep
def test_verdict_is_independent_of_load_balancing_policy() -> None:
    assert (
        ClaimEvaluator(control.StickToLast).evaluate(BY_ID["needs-load-balancer"]).verdict
        is ClaimVerdict.ONLY_IF
    )


def test_detects_state_that_survives_a_host_crash(monkeypatch: pytest.MonkeyPatch) -> None:
    """If sandboxes survived a crash, etcd would not hold all of the cluster's state."""
    crash = kubelet.HANDLERS[Crash]

    def survive(rules: Kubernetes, local: kubelet.Kubelet, event: Crash) -> Any:
        outcome = crash(rules, local, event)
        return outcome and evolve(outcome, local=evolve(outcome.local, sandboxes=local.sandboxes))

    monkeypatch.setitem(kubelet.HANDLERS, Crash, survive)
    result = ClaimEvaluator().evaluate(BY_ID["etcd-holds-state"])
    assert (result.verdict, result.message) == (
        ClaimVerdict.FALSE,
        "kubelet-w1 retained state across a crash",
    )


def test_detects_two_values_for_a_key(monkeypatch: pytest.MonkeyPatch) -> None:
    """If a write kept the key's old value, etcd would not be a key-value store."""

    def put(data: Data, key: Any, value: Any) -> Data:
        return Data(data.revision + 1, data.items | {Item(key, value, data.revision + 1)})

    monkeypatch.setattr(Data, "put", put)
    result = ClaimEvaluator().evaluate(BY_ID["etcd-holds-state"])
    assert any("has two values for" in (answer.message or "") for answer in result.as_said)


def test_detects_apiserver_that_outlives_its_host(monkeypatch: pytest.MonkeyPatch) -> None:
    """If it did, a stacked host's failure would not take down both an API server and an etcd member."""
    crash = kube_apiserver.HANDLERS[Crash]

    def outlive(rules: Kubernetes, local: kube_apiserver.Apiserver, event: Crash) -> Any:
        return Outcome(local) if event.with_host else crash(rules, local, event)

    monkeypatch.setitem(kube_apiserver.HANDLERS, Crash, outlive)
    assert ClaimEvaluator().evaluate(BY_ID["stacked-loses-both"]).verdict is ClaimVerdict.FALSE


@pytest.mark.parametrize("name", ["stacked-three", "external-three-three", "external-double-cost"])
def test_host_count_claims_depend_on_quorum_size(
    name: str, court: ClaimEvaluator, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = court.evaluate(BY_ID[name]).verdict
    monkeypatch.setattr(quorum, "majority", lambda members: members // 2 + 2)
    assert ClaimEvaluator().evaluate(BY_ID[name]).verdict is not before


@pytest.mark.parametrize(
    ("prop", "mutant"),
    [
        (raft_properties.nobody_votes_for_less_than_it_has, NobodyIsRefused),
        (raft_properties.a_refusal_has_a_reason, NobodyIsGranted),
        (raft_properties.nobody_stands_who_has_won, AllMustVote),
    ],
    ids=lambda value: getattr(value, "name", None) or value.__name__,
)
def test_vote_properties_kill_their_mutants(prop: Property, mutant: type) -> None:
    broken = always(GROUP, prop, terms=2, entries=1, requests=1, protocol=mutant)
    assert ClaimEvaluator().evaluate(make_claim((broken,))).verdict is ClaimVerdict.FALSE


def test_message_for_leader_without_votes() -> None:
    servers = tuple(
        Server(ServerId(f"n{number}"), Durable(2), Volatile(Role.LEADER if number == 1 else Role.FOLLOWER))
        for number in (1, 2, 3)
    )
    message = raft_properties.a_leader_had_a_majority(servers)
    assert message == "n1 leads term 2 with no vote at all"
    assert chinese(message) == "n1 是任期 2 的 Leader，卻沒有得到任何選票"


class DeafToNobody(CheckQuorum):
    """A server handles vote requests even during its leader's lease."""

    def ignores(self, payload: Any, role: Role, leader: ServerId | None, current_term: int) -> bool:
        return False


def test_lease_claim_depends_on_ignoring_vote_requests() -> None:
    claim = BY_ID["votes-if-no-leader"]
    leased = claim.as_corrected[1]
    assert isinstance(leased, Search)
    result = ClaimEvaluator().evaluate(make_claim((evolve(leased, protocol=DeafToNobody),)))
    assert result.verdict is ClaimVerdict.FALSE
    assert "votes for" in (result.message or "")


# Reports with a mutant


def test_correction_refers_to_the_unmutated_model() -> None:
    """With a mutant, the reason is the violation found, but the correction describes the correct model."""
    result = ClaimEvaluator(apiserver.NoAuthoriser).evaluate(BY_ID["apiserver-authorises"])
    assert english.reason(result).startswith("The evidence contradicts it: ")
    for translator, prefix in ((english, "Without the mutant: "), (chinese, "依正確的規則：")):
        assert translator.correction(result) == prefix + translator(
            result.claim.correction or result.claim.reason
        )
        assert prefix.strip() in claim_page(result, translator).replace("*", "")


def test_evidence_unaffected_by_the_mutant_is_marked() -> None:
    votes_given = some_run(GROUP, raft_properties.nobody_votes_for_another, terms=1, entries=0, requests=0)
    result = ClaimEvaluator(votes.VoteTwice).evaluate(make_claim((votes_given, *stub_evidence(None))))
    assert [answer.mutant_skipped for answer in result.evidence_results] == [False, True]
    assert english.evidence(result.as_said[1]).endswith("(mutant not applied)")


def test_trials_give_no_verdict_if_mutant_elects_no_leader() -> None:
    trials = next(
        evidence for evidence in BY_ID["fastest-timer-wins"].evidence if isinstance(evidence, Trials)
    )
    result = ClaimEvaluator(NobodyIsGranted).evaluate(make_claim((trials,)))
    assert result.verdict is ClaimVerdict.UNSETTLED
    assert result.message == "this protocol does not elect n1 even with every vote"
    assert "no trial could be run, with the mutant NobodyIsGranted" in english.evidence(result.as_said[0])
