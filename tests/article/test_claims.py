"""The article's claims: pinned verdicts, replayable traces, and reports in English and Chinese."""

import json
import re
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import pytest
from attrs import asdict
from page_languages import FUNCTION_WORDS
from report_pages import assert_published, reports

from seatrial.article.claim import Claim, Count, Search
from seatrial.article.claims import CLAIMS
from seatrial.article.evaluation import ClaimEvaluator, ClaimResult, ClaimVerdict, EvidenceResult, exit_code
from seatrial.article.evidence import counts, messages
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.page import claims_page
from seatrial.article.render.report import claims_json
from seatrial.article.studies.practice import EXACT_TABLES, cheapest, cost, exponential_wait
from seatrial.checker.search.reference import search
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.checker.trace.library import CLAIM_EVIDENCE
from seatrial.checker.trace.replay import replay
from seatrial.cli.article.claims import caption_of
from seatrial.core.process import ProcessId
from seatrial.locale.zh_tw import CHINESE
from seatrial.registry.catalogue import find_protocol

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("claims")]
"""Use one worker, so that each claim is evaluated once."""

ROOT = Path(__file__).parents[2]

MANIFEST = json.loads(Path(__file__).with_name("manifest.json").read_text(encoding="utf-8"))
"""Maps a claim to its verdict and its evidence: kind, for or against, and trace id or state count."""

FALSE_CLAIMS = [claim.id for claim in CLAIMS if MANIFEST[claim.id][0] == "false"]

english, chinese = Formatter(), Formatter("zh-TW")


@pytest.fixture(scope="module")
def results(court: ClaimEvaluator) -> dict[str, ClaimResult]:
    """Evaluate every claim once."""
    return {claim.id: court.evaluate(claim) for claim in CLAIMS}


def evidence_results(results: dict[str, ClaimResult]) -> Iterator[EvidenceResult]:
    return (answer for result in results.values() for answer in result.evidence_results)


def test_results_match_manifest(results: dict[str, ClaimResult]) -> None:
    """Verdicts, evidence kinds, state counts and trace ids change only when a model does."""
    actual = {
        claim["id"]: [
            claim["verdict"],
            *(
                " ".join(
                    map(
                        str,
                        (
                            evidence["kind"],
                            evidence["speaks"],
                            evidence.get("trace") or evidence.get("states") or "",
                        ),
                    )
                ).strip()
                for group in claim["evidence"].values()
                for evidence in group
            ),
        ]
        for claim in claims_json(list(results.values()), english)["claims"]
    }
    assert MANIFEST == actual
    assert exit_code(list(results.values())) == 0


def test_corrected_statements_hold(results: dict[str, ClaimResult]) -> None:
    """Every claim that is not true has a correction, which is checked too."""
    for name, result in results.items():
        assert all(answer.supports_claim for answer in result.as_corrected), name
        assert result.as_corrected or result.verdict is ClaimVerdict.TRUE, name


@pytest.mark.parametrize("name", FALSE_CLAIMS)
def test_false_claims_have_shortest_counterexamples(name: str, results: dict[str, ClaimResult]) -> None:
    """The reference search finds no shorter one."""
    answer = next(evidence for evidence in results[name].as_said if evidence.trace is not None)
    assert answer.case is not None
    assert answer.trace is not None
    assert answer.trace is results[name].trace
    reference = search(
        answer.case.system, answer.case.checked, Limits(depth=max(1, len(answer.trace.actions) - 1))
    )
    assert reference.verdict is (Verdict.INCOMPLETE if answer.trace.actions else Verdict.VIOLATED)


def test_every_trace_replays(results: dict[str, ClaimResult]) -> None:
    """This includes lassos and traces of mutants."""
    traces = {answer.trace.id: answer.trace for answer in evidence_results(results) if answer.trace}
    assert len(traces) > 35
    for trace in traces.values():
        assert replay(trace).finding == trace.finding


def test_early_acknowledgement_covers_leader_and_follower(results: dict[str, ClaimResult]) -> None:
    """Counting an entry before it is on disk has a separate counterexample for each role."""
    crashed = [
        step.sentence.split()[0]
        for answer in results["leader-logs-first"].as_corrected
        if answer.trace is not None
        for step in answer.trace.steps
        if step.sentence.endswith(" crashes")
    ]
    assert crashed == ["n1", "n2"]


def test_mutant_names_in_evidence_are_accepted_by_the_cli(results: dict[str, ClaimResult]) -> None:
    with_mutant = [
        result
        for result in evidence_results(results)
        if isinstance(result.evidence, Search) and result.evidence.protocol
    ]
    assert with_mutant
    for answer in with_mutant:
        (name,) = re.findall(r"with the mutant ([\w.]+:\w+)", english.evidence(answer))
        assert find_protocol(name) is answer.mutant


# Costs, latency and process kinds


def test_prices() -> None:
    """Adjacent cluster sizes cost the same at a break-even price, and the claim's prices lie in between."""
    up, rows = counts.UP, {row["masters"]: row for row in EXACT_TABLES["prices"].rows(counts.UP)}
    lowest, highest = rows[3]["from_host_years"], rows[5]["to_host_years"]
    assert cost(1, lowest, up) == cost(3, lowest, up)
    assert cost(5, highest, up) == cost(7, highest, up)
    assert lowest < counts.MIN_PRICE < counts.MAX_PRICE < highest
    prices = (lowest * Fraction(99, 100), counts.MIN_PRICE, counts.MAX_PRICE, highest + 1)
    assert [cheapest(price, up) for price in prices] == [1, 3, 5, 7]


def test_latency() -> None:
    """The leader waits for the first of two replies with three members, and the second of four with five."""
    assert ["0", "1", "1/2", "5/6", "7/12"] == [str(exponential_wait(members)) for members in range(1, 6)]


@pytest.mark.parametrize(
    ("process", "kind"),
    [
        ("balancer", "load balancer"),
        ("apiserver-cp1", "kube-apiserver"),
        ("n12", "etcd"),
        ("faults", "faults"),
    ],
)
def test_every_process_has_a_kind(process: str, kind: str) -> None:
    """A process is labelled with the article's term, or else with its own name."""
    assert kind == messages.kind_of(ProcessId(process))


# Translations

TERMS = set(
    re.findall(
        r"\S+",
        "Pod Node Master Worker Cluster cluster Control Plane etcd key-value kubelet kube-apiserver "
        "kube-proxy kube-scheduler kube-controller-manager apiserver container runtime controller Service "
        "static topology "
        "Stacked stacked External external server Leader Follower Candidate Log Raft PreVote client revision "
        "AppendEntries endpoints CheckQuorum key value hostNetwork nodeName Cilium kubeconfig Volume HA "
        "Kubernetes",
    )
)
"""Technical terms and model names that stay in English."""

WORDS = re.compile(r"[A-Za-z][A-Za-z-]{2,}")


def texts_of(claim: Claim) -> Iterator[str]:
    """Yield the translatable strings of a claim."""
    yield from filter(None, (claim.statement, claim.reason, claim.correction, claim.quoted))
    yield from (evidence.bounds for evidence in claim.evidence if isinstance(evidence, Count))
    yield from (evidence.description for evidence in claim.evidence if not isinstance(evidence, Search))


@pytest.mark.parametrize("claim", CLAIMS, ids=lambda claim: claim.id)
def test_chinese_is_complete(claim: Claim) -> None:
    """Every string is translated, leaving only technical terms in English."""
    for text in texts_of(claim):
        assert set() == set(WORDS.findall(re.sub(r"article-[a-z-]+", "", CHINESE[text]))) - TERMS, text


def test_chinese_page_has_no_english_prose(results: dict[str, ClaimResult]) -> None:
    page = claims_page(list(results.values()), chinese)
    lines = [re.sub("`[^`]*`", "", line) for line in page.splitlines()]
    assert [] == [line for line in lines if FUNCTION_WORDS.search(line)]


def test_generated_pages_are_current(results: dict[str, ClaimResult]) -> None:
    evaluated, recorded = list(results.values()), Path(__file__).with_name("claims_figures.json")
    assert_published(reports.claim_pages(evaluated), evaluated, CLAIM_EVIDENCE, recorded)


def test_gallery_captions_are_current(results: dict[str, ClaimResult]) -> None:
    """The gallery must not show sentences that a claim no longer makes. ``make traces`` updates them."""
    stored = json.loads((ROOT / "seatrial" / "traces" / "captions.json").read_text(encoding="utf-8"))
    current = {name: asdict(caption_of(result)) for name, result in results.items() if result.trace}
    assert current == {Path(path).stem: caption for path, caption in stored.items()}
