"""The command ``claims``, as a user meets it."""

import json
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from console import Ran, assert_refused, typed
from rich.cells import cell_len

from seatrial.article.claim import Claim
from seatrial.article.claims import topologies
from seatrial.article.commands import claims as commands
from seatrial.article.render import page
from seatrial.article.render.words import LANGUAGES, Speaker
from seatrial.article.settle import Court, Settled
from seatrial.checker.cli.main import main
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay

Run = Callable[..., Ran]


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    return partial(typed, capsys)


def test_one_is_told(run: Run) -> None:
    """One claim is told with why, what is so, each piece of evidence, and the run step by step."""
    ran = run("claims", "single-master-no-restart")
    for told in (
        "When the only master node has failed, a pod that fails cannot be restarted.\n\nFalse. The kubelet ",
        "✗ Possible: the kubelet on w1 restarts a container of p1 (container-restarted in",
        "✓ Never: A new pod replaces one that is removed",
        " 2 kubelet-w1 restarts container 1 of p1 by itself",
    ):
        assert told in ran.out
    assert (ran.code, ran.err) == (0, "")


def test_one_of_a_lemma_is_told(run: Run) -> None:
    """A claim that a lemma decides is told with its counterexample."""
    told = " ".join(run("claims", "external-double-cost").out.split())
    found = "✗ 2 control planes and 3 members of etcd tolerate any one failure: 5 hosts"
    assert f"{found} (lemma external-costs-twice)" in told


def test_one_as_json_replays(run: Run, tmp_path: Path) -> None:
    """What -o writes of one claim has its trace, and the file runs again."""
    file = tmp_path / "claim.json"
    ran = run("claims", "no-leader-all-candidates", "-o", file)
    assert ran.code == 0
    assert f"seatrial replay {file}" in ran.out
    assert replay(load(file)).finding == "no server leads, and n1 is a follower"
    told = json.loads(file.read_text(encoding="utf-8"))
    assert [one["id"] for one in told["claims"]] == ["no-leader-all-candidates"]
    assert told["correct"].startswith("When a group starts, it has no leader")


def test_a_mutant(run: Run) -> None:
    """With a mutant, the same is asked of the wrong protocol, and its run names it; a name must be one."""
    ran = run("claims", "apiserver-authorises", "--mutant", "no-authoriser", "--format", "json")
    assert (ran.code, ran.json["verdict"]) == (0, "false")
    assert ran.json["trace"]["mutant"].endswith("apiserver:NoAuthoriser")
    refused = partial(run, "claims", "three-to-five", "--mutant")
    assert_refused(refused("vote-twice"), "vote-twice changes nothing that three-to-five asks")
    assert_refused(refused("vote-thrice"), "did you mean vote-twice")
    assert_refused(refused("json:dumps"), "json:dumps is no mutant")


def test_names(run: Run) -> None:
    """A name that is none is refused in one sentence, with the nearest."""
    assert_refused(run("claims", "pod-adress"), "there is no claim 'pod-adress'; did you mean pod-address?")
    assert_refused(run("claims", "--lang", "de"), "en", "zh-TW")


def test_names_of_a_language(run: Run) -> None:
    """Traditional Chinese is understood by each of its usual names."""
    chinese, *others = (run("ask", "--lang", tag).out for tag in ("zh-TW", "zh", "zh-tw", "zh_TW"))
    assert "資料中心" in chinese
    assert {chinese} == {*others}


def test_interrupted(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Ctrl-C ends the run; what was settled before it is told, and the exit code says what happened."""
    settle = Court.settle

    def settle_one(court: Court, claim: Claim, tell: Any) -> Settled:
        if claim.id != "external-double-cost":
            raise KeyboardInterrupt
        return settle(court, claim, tell)

    monkeypatch.setattr(Court, "settle", settle_one)
    monkeypatch.setattr(commands, "CLAIMS", (topologies.EXTERNAL_DOUBLE_COST, topologies.STACKED_THREE))
    ran = run("claims", "--format", "json")
    assert (ran.code, [one["id"] for one in ran.json["claims"]]) == (130, ["external-double-cost"])
    assert run("claims", "node-parts").code == 130


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("room", [80, 100])
def test_lines_fit(language: str, room: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """On a terminal no line is too wide, in either language, or begins with a comma or a stop."""
    monkeypatch.setattr(page, "columns", lambda: room)
    found, tell = Court().settle(topologies.EXTERNAL_DOUBLE_COST), Speaker(language)
    shown = page.on_screen(page.overview([found], tell) + page.claim_page(found, tell))
    assert room - 20 < max(map(cell_len, shown.splitlines())) <= room
    assert [] == [line for line in shown.splitlines() if line.lstrip()[:1] in set("，。；：）")]


def test_a_claim_as_a_diagram(run: Run) -> None:
    """In a form of a trace, the run that settles a claim is shown; it takes one claim."""
    ran = run("claims", "no-leader-all-candidates", "--format", "mermaid")
    assert (ran.code, ran.err) == (0, "")
    assert ran.out.startswith("sequenceDiagram\n")
    none = run("claims", "three-to-five", "--format", "dot")
    assert (none.code, none.out) == (0, "")
    assert "there is no trace to show as dot" in none.err
    assert_refused(run("claims", "--format", "dot"), "expected the NAME of a claim")


@pytest.mark.deep
def test_json_says_whether_the_correction_holds(capsys):
    """A mutant can refute the corrected statement, too."""
    with pytest.raises(SystemExit):
        main(["claims", "votes-if-no-leader", "--mutant", "vote-twice", "--format", "JSON"])
    report = json.loads(capsys.readouterr().out)
    assert (report["correct_holds"], report["correct_by"]) == (False, None)
