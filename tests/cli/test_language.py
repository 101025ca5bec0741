"""``--lang`` for ``check``, ``simulate`` and ``show``."""

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from attrs import evolve
from console import CliResult
from markdown_it import MarkdownIt
from narratives import TRACES
from proof_notes import omit_proof_notes

from seatrial import Cluster, check
from seatrial.checker.trace.file import serialize
from seatrial.render.language import localize
from seatrial.support.text import Identifier, say

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]

ENGLISH_WORD = re.compile(
    r"(?<![\w./-])(?:the|of|and|is|in|to|with|steps?|states|sent|violate[sd]|never|forever)(?![\w./-])",
    re.IGNORECASE,
)


@pytest.fixture(autouse=True)
def _without_proofs(monkeypatch):
    omit_proof_notes(monkeypatch)


@pytest.mark.parametrize(
    "name", ["candidate-ignores-same-term-append", "leave-what-failed", "write-on-one-disk"]
)
@pytest.mark.parametrize(
    "options", ["", "--format markdown", "--format svg", "--summary", "--summary --format svg"]
)
def test_trace_is_in_chinese(run: Run, name: str, options: str) -> None:
    result = run("show", TRACES / "zoo" / f"{name}.json", "--lang", "zh-TW", *options.split())
    assert (0, "") == (result.code, result.err)
    text = MarkdownIt().render(result.out) if "markdown" in options else result.out
    # Source code, citations and markup are not translated.
    text = re.sub(r'(?s)<code class="language-python">.*?</code>|<title>.*?</title>|<[^>]*>', " ", text)
    assert [] == ENGLISH_WORD.findall(re.sub(r"(?s)(?<=[。」]) ?[（(].*?[)）]", "", text))


@pytest.mark.parametrize(
    ("options", "code", "verdict"),
    [
        ("", 0, "成立"),
        ("--max-states 20", 20, "達到 20 個狀態的上限"),
        ("--property both-believe", 0, "已到達"),
    ],
)
def test_report_is_in_chinese(run: Run, options: str, code: int, verdict: str) -> None:
    result = run("check", "lease-lock", "--lang", "zh-TW", *options.split())
    assert code == result.code
    assert verdict in result.out.splitlines()[0]
    assert [] == ENGLISH_WORD.findall(result.out.rpartition("\n\n")[2])


@pytest.mark.parametrize("form", ["json", "itf", "shiviz", "dot", "mermaid", "pytest"])
def test_machine_formats_do_not_change(run: Run, form: str) -> None:
    command = ("show", "ST-2PAWDJDPDQ", "--format", form)
    assert run(*command) == run(*command, "--lang", "zh-TW")


def test_page_opens_in_chinese(run: Run) -> None:
    assert '<html lang="zh-Hant"' in run("show", "ST-2PAWDJDPDQ", "--format", "html", "--lang", "zh-TW").out


def test_generated_captions_are_translated_even_after_saving(run: Run, tmp_path: Path) -> None:
    path = tmp_path / "trace.json"
    report = run(
        "check",
        "kubernetes-stacked",
        "--zones=2",
        "--cuts=0",
        "--worker-nodes=0",
        "--events=1",
        "--lang=zh-TW",
        "-o",
        path,
    )
    for result in (report, run("show", path, "--lang=zh-TW")):
        assert "(a) 叢集趨於穩定" in result.out
        assert "(b) 可用區 a 全部故障" in result.out
        assert "etcd 失去法定人數" in result.out
    assert "負載平衡器沒有可轉送的對象" in result.out


@pytest.mark.parametrize(
    "options", ["", "--verbose", "--format markdown", "--format svg", "--format html", "--summary"]
)
def test_only_built_in_scripts_are_translated(run: Run, tmp_path: Path, options: str) -> None:
    shown = run("show", TRACES / "course/pods-and-nodes.json", "--lang=zh-TW", *options.split()).out
    assert "只放得下兩個" in shown
    assert "分配給" in shown

    cluster = Cluster("raft")
    cluster.phase("The scheduler assigns p1 to w1")
    cluster.elect("n2")
    path = tmp_path / "own.json"
    path.write_text(serialize(evolve(cluster.trace, title="Three pods, and room for two")), encoding="utf-8")
    shown = run("show", path, "--lang=zh-TW", *options.split()).out
    assert "The scheduler" in shown
    assert "只放得下兩個" not in shown
    assert "分配給" not in shown


def test_untranslated_parts_stay_as_they_are() -> None:
    own = say("{} broke it after {:.1f} s", "leader", 0.25)
    assert f"送出：{own}" == localize(say("sent: {}", own), "zh-TW")
    assert localize(say("sent: {}", Identifier("none")), "zh-TW").endswith("none")


@pytest.mark.parametrize("options", ["", "--format markdown", "--format svg", "--summary"])
def test_users_data_is_not_translated(run: Run, tmp_path: Path, options: str) -> None:
    (path := tmp_path / "trace.json").write_text(
        serialize(check("catalogue_words:words", violates="is-empty").trace)
    )
    shown = run("show", path, "--import", "catalogue_words", "--lang", "zh-TW", *options.split()).out
    for word in ("leader", "follower", "role", "term", "log", "candidate", "down"):
        assert word in shown
        assert localize(word, "zh-TW") not in shown
    assert "ok" in shown
    assert "是" in shown  # seatrial's own word for True


@pytest.mark.parametrize(
    "command",
    [
        "raft --runs 2 --steps 5",
        "raft --runs 20 --verbose --strategy kinds --weight deliver=2",
        "raft --runs 20 --mutant vote-twice --servers 1",
        "raft --runs 1000000 --time-limit 0.1",
        "raft-progress --runs 20 --recovery-steps 1",
    ],
)
@pytest.mark.parametrize("is_terminal", [False, True])
def test_simulation_is_in_chinese(run: Run, monkeypatch, command: str, *, is_terminal: bool) -> None:
    monkeypatch.setattr("sys.stdout.isatty", lambda: is_terminal)
    result = run("simulate", *command.split(), "--lang", "zh-TW")
    assert "上限" in result.out or "種子" in result.out
    assert [] == ENGLISH_WORD.findall(result.out)
