"""Logs as input: `Cluster.from_logs` and ``ask --logs``, against published answers and exhaustive search."""

from itertools import combinations_with_replacement
from pathlib import Path
from typing import Any

import logs_oracle
import pytest
from console import assert_usage_error, run_in_process

from seatrial import Cluster, NotPossible
from seatrial.core.errors import WrongUsage
from seatrial.teaching.logs import histories
from seatrial.teaching.logs.answers import Answers
from seatrial.teaching.logs.question import make_question, parse_logs

pytestmark = pytest.mark.slow

Capture = pytest.CaptureFixture[str]

FIGURE_7 = """1 1 1 4 4 5 5 6 6 6
1 1 1 4 4 5 5 6 6
1 1 1 4
1 1 1 4 4 5 5 6 6 6 6
1 1 1 4 4 5 5 6 6 6 7 7
1 1 1 4 4 4 4
1 1 1 2 2 2 3 3 3 3 3"""

MANY_GAPS = " / ".join(
    f"2 3 9 10 10 10 14 14 15 {end}" for end in ("", "16", "16", "16", "16 17", "16 17 17", "16 19")
)


def terms_in(cluster: Any) -> list[tuple[int, ...]]:
    return [tuple(entry.term for entry in server.log) for server in cluster.servers]


def small_logs(terms: int, length: int) -> list[tuple[int, ...]]:
    return [
        log for size in range(length + 1) for log in combinations_with_replacement(range(1, terms + 1), size)
    ]


def summarize(cases: list[bool], if_all: str, if_none: str) -> str:
    if all(cases):
        return if_all
    return "depends" if any(cases) else if_none


def compare(logs: Any, terms: int, length: int, leader: str | None) -> None:
    """Compare all answers. The search also uses longer logs. Only the last log may be None."""
    longest = max(length + 1, terms - 1)  # an unknown log may need an entry of each earlier term
    found = logs_oracle.explore(len(logs), terms, longest)
    filled = [(*logs[:-1], log) for log in small_logs(terms, longest) if logs[-1] in {None, log}]
    keys = {case: (tuple(sorted(case)), case[-1] if leader else None) for case in filled}
    cases = {case: found[key] for case, key in keys.items() if key in found}
    question = make_question(logs, terms, leader)
    if not cases:
        with pytest.raises(NotPossible, match="cannot occur"):
            Answers(question)
        return
    answers = Answers(question)
    assert all(log in {None, actual} for log, actual in zip(logs, terms_in(answers.cluster), strict=True))
    for index, name in enumerate(question.logs):
        victories = [logs_oracle.wins(case[index], case) for case in cases]
        assert summarize(victories, "always", "never") == answers.can_win(name), logs
        votes = [logs_oracle.grants(case[-1], case[index]) for case in cases]
        assert summarize(votes, "always", "never") == answers.vote(f"n{len(logs)}", name), logs
    for entry in question.entries:
        safety, run = answers.safety(entry)
        assert summarize([entry in safe for safe in cases.values()], "safe", "unsafe") == safety, (
            logs,
            entry,
        )
        if safety != "safe":
            assert run is not None
            assert not any(entry in logs_oracle.prefixes(log) for log in terms_in(run.cluster))


@pytest.mark.parametrize(
    ("size", "terms", "length"),
    [
        (1, 1, 1),
        (2, 2, 2),
        (3, 2, 1),
        *(
            pytest.param(*case, marks=pytest.mark.deep)
            for case in [(3, 3, 2), (3, 4, 1), (4, 3, 1), (5, 3, 1)]
        ),
    ],
)
def test_every_small_set_of_logs(size: int, terms: int, length: int) -> None:
    for logs in combinations_with_replacement([*small_logs(terms, length), None], size):
        if logs.count(None) <= 1:
            compare(logs, terms, length, None)
            compare(logs, terms, length, f"n{size}")


@pytest.mark.deep
def test_without_a_term_the_lowest_is_found_or_all_are_refuted() -> None:
    for logs in combinations_with_replacement(sorted(small_logs(3, 2)), 3):
        terms = [term for term in range(1, 6) if (logs, None) in logs_oracle.explore(3, term, 2)]
        if terms:
            assert terms[0] == max(1, Answers(make_question(logs, None, None)).term), logs
        else:
            with pytest.raises(NotPossible, match="cannot occur"):
                Cluster.from_logs(logs)


@pytest.mark.parametrize(
    ("logs", "options", "winners", "safe"),
    [
        pytest.param("5 6 7 / 5 8 / 5 8", [], "n2 n3", [5, 8], id="mit-longest-log"),
        pytest.param("3 / 3 3 4 / 3 3 5", [], "n2 n3", [3, 3], id="mit-divergence"),
        pytest.param(
            "1 1 1 2 3 3 3 3 / 1 1 1 2 3 / 1 1 1 2 3 3 3 3 / 1 1 / 1 1 1 2 3 3 3",
            [],
            "n1 n3 n5",
            [1, 1, 1, 2, 3, 3, 3],
            id="figure-6",
        ),
        pytest.param(FIGURE_7, ["--leader", "n1"], "n1 n2 n4 n5", [1, 1, 1, 4, 4, 5, 5, 6, 6], id="figure-7"),
        pytest.param("1 2 4 / 1 2 / 1 2 / 1 / 1 3", [], "n1 n2 n3 n5", [1], id="figure-8c"),
        pytest.param("1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3", [], "n1 n2 n3", [1, 2, 4], id="figure-8e"),
        pytest.param("1 2 5 / 1 4 / 1 4 / 3 / -", [], "n1 n2 n3", [], id="two-elections"),
        pytest.param("1 / 1 / -", ["--term", 3], "n1 n2", [], id="deposed-leader"),
        pytest.param("1 / 1 / 1 / 1 / 1", ["--term", 3], "n1 n2 n3 n4 n5", [], id="late-message"),
        pytest.param(MANY_GAPS, [], "n2 n3 n4 n5 n6 n7", [], id="many-gaps"),
    ],
)
def test_known_answers(capsys: Capture, logs: str, options: Any, winners: str, safe: list[int]) -> None:
    result = run_in_process(capsys, "ask", "--logs", logs, *options, "--format", "json")
    report = result.json
    assert winners.split() == [
        name for name, row in report["candidates"].items() if row["can_win"] == "always"
    ]
    assert safe == [entry["term"] for entry in report["entries"] if entry["safety"] == "safe"]
    assert result.code == 0


def test_earlier_questions_do_not_change_the_run() -> None:
    logs = [[1, 2, 4], [1, 2], None, [1], [1, 3]]
    assert len({Cluster.from_logs(logs).trace.id for _ in range(3)}) == 1


def test_from_logs_gives_a_run_that_can_continue() -> None:
    cluster = Cluster.from_logs([[1, 1, 2], [1, 1], None], term=3, leader="n2")
    assert terms_in(cluster)[:2] == [(1, 1, 2), (1, 1)]
    cluster.request()
    cluster.settle()
    assert terms_in(cluster) == [(1, 1, 3)] * 3


@pytest.mark.parametrize(
    ("logs", "reason"), [("1 3 2", "decrease"), ("1 2 / 2", "one leader"), ("1 / 2 / 3", "majority")]
)
def test_impossible_logs_have_a_reason(logs: str, reason: str) -> None:
    with pytest.raises(NotPossible, match=reason):
        Cluster.from_logs(parse_logs(logs))


def test_giving_up_is_no_proof(capsys: Capture, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(histories, "EFFORT", 1)
    with pytest.raises(WrongUsage, match="unknown") as caught:
        Cluster.from_logs([[1], [1], []])
    assert not isinstance(caught.value, NotPossible)
    result = run_in_process(capsys, "ask", "--logs", "1 / 1 / -", "--format", "json")
    assert (result.code, result.json["verdict"]) == (20, "unknown")


@pytest.mark.parametrize("text", ["1 2 / - / ?", "1,2/-/?", "1 2, -, ?", "S1: 1, 2\r\n\nS2: -\nS3: ?\n"])
def test_notations(text: str) -> None:
    assert parse_logs(text) == [(1, 2), (), None]


@pytest.mark.parametrize(
    ("arguments", "fragment"),
    [
        (["1,1,2 1,1 1"], "use slashes"),
        (["1,1,2, 1,1, 1"], "use slashes"),
        (["1 // 1"], "invalid log of n2"),
        (["1 1000000000"], "1 to 20"),
        (["1 " * 21], "at most 20"),
        (["1/" * 7 + "1"], "8 logs"),
        (["1", "--term", 99], "invalid term"),
        (["1", "--leader", "n2"], "n2"),
        (["1", "--overwrite", "n1:2"], "invalid --overwrite"),
        (["1", "--overwrite", "n1:1"], "is safe"),
        (["1", "--mutant", "vote-twice"], "takes no"),
        (["2 1", "--format", "svg"], "no run"),
    ],
)
def test_bad_input(capsys: Capture, arguments: list[object], fragment: str) -> None:
    assert_usage_error(run_in_process(capsys, "ask", "--logs", *arguments), fragment)


def test_saved_overwrite_replays(capsys: Capture, tmp_path: Path) -> None:
    file = tmp_path / "run.json"
    result = run_in_process(
        capsys, "ask", "--logs", "1 2 / 1 / 1", "--overwrite", "n1:2", "-o", file, "--lang", "zh-TW"
    )
    assert "可能被覆寫" in result.out
    assert "leads" not in result.out
    assert run_in_process(capsys, "replay", file).code == 0
    assert "leads term 3" in run_in_process(capsys, "show", file).out
