"""The `seatrial claims` command."""

import json
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from console import assert_usage_error
from rich.cells import cell_len

from seatrial.article.claim import Claim
from seatrial.article.claims import topologies
from seatrial.article.evaluation import ClaimEvaluator, ClaimResult
from seatrial.article.render import page
from seatrial.article.render.formatter import LANGUAGES, Formatter
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.cli.article import claims as commands
from seatrial.cli.main import main

pytestmark = pytest.mark.slow


def test_single_claim_report(run) -> None:
    """The report has the verdict, the reason, the evidence and the trace."""
    result = run("claims", "single-master-no-restart")
    for expected in (
        "While the only control-plane node is down, a failed pod cannot be restarted.\n\nFalse. The kubelet ",
        "✗ Possible: the kubelet on w1 restarts a container of p1 (container-restarted in",
        "✓ Never: A new pod replaces one that is removed",
        " 2 kubelet-w1 restarts container 1 of p1 by itself",
    ):
        assert expected in result.out
    assert (result.code, result.err) == (0, "")


def test_claim_refuted_by_lemma_shows_counterexample(run) -> None:
    output = " ".join(run("claims", "external-double-cost").out.split())
    counterexample = "✗ 2 control-plane nodes and 3 etcd members tolerate any one failure: 5 hosts"
    assert f"{counterexample} (lemma external-costs-twice)" in output


def test_saved_claim_replays(run, tmp_path: Path) -> None:
    file = tmp_path / "claim.json"
    result = run("claims", "no-leader-all-candidates", "-o", file)
    assert result.code == 0
    assert f"seatrial replay {file}" in result.out
    assert replay(load(file)).finding == "no server leads, and n1 is a follower"
    report = json.loads(file.read_text(encoding="utf-8"))
    assert [claim["id"] for claim in report["claims"]] == ["no-leader-all-candidates"]
    assert report["correct"].startswith("A group starts with no leader")


def test_mutant_option(run) -> None:
    """The claim is evaluated on the mutant, which must exist and affect the claim."""
    result = run("claims", "apiserver-authorises", "--mutant", "no-authoriser", "--format", "json")
    assert (result.code, result.json["verdict"]) == (0, "false")
    assert result.json["trace"]["mutant"].endswith("apiserver:NoAuthoriser")
    run_with_mutant = partial(run, "claims", "three-to-five", "--mutant")
    assert_usage_error(run_with_mutant("vote-twice"), "vote-twice does not affect three-to-five")
    assert_usage_error(run_with_mutant("vote-thrice"), "did you mean vote-twice")
    assert_usage_error(run_with_mutant("json:dumps"), "json:dumps is not a mutant")


def test_unknown_claim_or_language(run) -> None:
    assert_usage_error(
        run("claims", "pod-adress"), "there is no claim 'pod-adress'; did you mean pod-address?"
    )
    assert_usage_error(run("claims", "--lang", "de"), "en", "zh-TW")


def test_traditional_chinese_aliases(run) -> None:
    chinese, *others = (run("ask", "--lang", tag).out for tag in ("zh-TW", "zh", "zh-tw", "zh_TW"))
    assert "資料中心" in chinese
    assert {chinese} == {*others}


def test_interrupted(run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Ctrl-C reports the claims evaluated so far, and exits with 130."""
    evaluate = ClaimEvaluator.evaluate

    def evaluate_first_only(evaluator: ClaimEvaluator, claim: Claim, on_progress: Any) -> ClaimResult:
        if claim.id != "external-double-cost":
            raise KeyboardInterrupt
        return evaluate(evaluator, claim, on_progress)

    monkeypatch.setattr(ClaimEvaluator, "evaluate", evaluate_first_only)
    monkeypatch.setattr(commands, "CLAIMS", (topologies.EXTERNAL_DOUBLE_COST, topologies.STACKED_THREE))
    result = run("claims", "--format", "json")
    assert (result.code, [claim["id"] for claim in result.json["claims"]]) == (130, ["external-double-cost"])
    assert run("claims", "node-parts").code == 130


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("width", [80, 100])
def test_lines_fit(language: str, width: int, court: ClaimEvaluator, monkeypatch: pytest.MonkeyPatch) -> None:
    """Lines fit the terminal in both languages, and none starts with closing punctuation."""
    monkeypatch.setattr(page, "terminal_width", lambda: width)
    result, translator = court.evaluate(topologies.EXTERNAL_DOUBLE_COST), Formatter(language)
    output = page.on_screen(page.overview([result], translator) + page.claim_page(result, translator))
    assert width - 20 < max(map(cell_len, output.splitlines())) <= width
    assert [] == [line for line in output.splitlines() if line.lstrip()[:1] in set("，。；：）")]


def test_a_claim_as_a_diagram(run) -> None:
    """A trace format shows the claim's trace, so it requires a single claim."""
    result = run("claims", "no-leader-all-candidates", "--format", "mermaid")
    assert (result.code, result.err) == (0, "")
    assert result.out.startswith("sequenceDiagram\n")
    no_trace = run("claims", "three-to-five", "--format", "dot")
    assert (no_trace.code, no_trace.out) == (0, "")
    assert "there is no trace to show as dot" in no_trace.err
    assert_usage_error(run("claims", "--format", "dot"), "shows a single trace. Name a claim")


@pytest.mark.deep
def test_json_reports_whether_the_correction_holds(capsys):
    """A mutant can refute the corrected statement, too."""
    with pytest.raises(SystemExit):
        main(["claims", "votes-if-no-leader", "--mutant", "vote-twice", "--format", "JSON"])
    report = json.loads(capsys.readouterr().out)
    assert (report["correct_holds"], report["correct_by"]) == (False, None)
