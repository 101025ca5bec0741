"""Timed elections: reproducing Figure 16 of the Raft paper, and the `seatrial election` command."""

import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from console import assert_usage_error, run_in_process
from page_languages import FUNCTION_WORDS, HAN
from rich.cells import cell_len

from seatrial.article.studies import elections
from seatrial.article.studies.study import run_study
from seatrial.core.errors import WrongUsage
from seatrial.teaching.timing.clock import MS

pytestmark = pytest.mark.slow

TRIALS = 100


@cache
def crash_summaries(
    *spans: tuple[float, float], trials: int = TRIALS, seed: int = 0, logs_differ: bool = True
) -> Any:
    """Run the leader-crash study, and return its summaries by timeout range in milliseconds."""
    timeouts = tuple((round(low * MS), round(high * MS)) for low, high in spans)
    settings = {"timeouts": timeouts, "logs_differ": logs_differ}
    study_result = run_study(elections.STUDY, settings, trials, seed)
    return {span: row.summary for span, row in zip(spans, study_result.rows, strict=True)}


def test_fixed_timeouts_elect_no_leader() -> None:
    """In the absence of randomness, leader election consistently took longer than 10 seconds (§9.3)."""
    row = crash_summaries((150, 150), trials=5)[150, 150]
    assert (row["without_leader"], row["median_ms"], row["worst_ms"]) == (5, None, None)
    assert row["split_votes"] == row["elections"], "every vote is split"


@pytest.mark.deep
def test_randomness_helps() -> None:
    """A small amount of randomization avoids split votes, and more of it makes them rarer (§9.3)."""
    spans = ((150, 151), (150, 155), (150, 175), (150, 200))
    rows = crash_summaries(*spans, trials=150)
    for name in ("p99_ms", "split_votes", "elections", "trials_with_split_vote"):
        values = [float("inf") if rows[span][name] is None else rows[span][name] for span in spans]
        assert values == sorted(values, reverse=True), name
        assert values[0] > values[-1], name


def test_five_milliseconds_of_randomness() -> None:
    """Adding just 5ms of randomness helps significantly, resulting in a median downtime of 287ms (§9.3)."""
    assert crash_summaries((150, 155))[150, 155]["median_ms"] == pytest.approx(287, rel=0.15)


def test_fifty_milliseconds_of_randomness() -> None:
    """With 50ms of randomness the worst-case completion time (over 1000 trials) was 513ms (§9.3)."""
    row = crash_summaries((150, 200), trials=1000)[150, 200]
    assert row["worst_ms"] == pytest.approx(513, rel=0.35)
    assert row["p99_ms"] < 513


@pytest.mark.deep
def test_short_timeouts() -> None:
    """With 12 to 24ms it takes 35ms on average to elect a leader; the longest trial took 152ms (§9.3)."""
    row = crash_summaries((12, 24), trials=1000)[12, 24]
    assert row["mean_ms"] == pytest.approx(35, rel=0.15)
    assert row["worst_ms"] == pytest.approx(152, rel=0.35)


@pytest.mark.deep
def test_timeouts_below_broadcast_time_elect_no_leader() -> None:
    """Lowering timeouts beyond this point violates Raft's timing requirement (§9.3)."""
    assert crash_summaries((5, 10), trials=1)[5, 10]["without_leader"] == 1


def test_shorter_timeouts_reduce_downtime() -> None:
    """Downtime can be reduced by reducing the election timeout (§9.3)."""
    spans = ((25, 50), (50, 100), (100, 200), (150, 300))
    rows = crash_summaries(*spans)
    medians = [rows[span]["median_ms"] for span in spans]
    assert medians == sorted(medians)
    assert medians[0] < medians[-1] / 3


def test_downtime_is_at_least_half_the_minimum_timeout() -> None:
    """The smallest possible downtime was about half of the minimum election timeout (§9.3)."""
    study_result = run_study(elections.STUDY, {"timeouts": ((150 * MS, 300 * MS),)}, TRIALS)
    downtimes = [trial.downtime for trial in study_result.rows[0].observed]
    assert 75 * MS <= min(downtimes) <= 120 * MS


def test_shortest_timer_usually_wins() -> None:
    """With equal logs and a wide timeout range, the first server to time out nearly always wins."""
    rows = crash_summaries((150, 155), (150, 300), logs_differ=False)
    shares = [row["first_can_win_and_wins"] / row["first_can_win"] for row in rows.values()]
    assert [row["first_can_win"] for row in rows.values()] == [TRIALS, TRIALS]
    assert shares[0] < 0.6
    assert shares[1] > 0.85


def test_shortest_timer_loses_with_a_stale_log() -> None:
    """A server whose log is behind a majority's never wins (§5.4.1). Here that is half of the servers."""
    row = crash_summaries((150, 300))[150, 300]
    assert row["first_is_behind_and_wins"] == 0
    assert row["first_is_behind"] + row["first_can_win"] == TRIALS
    assert 0.35 < row["first_is_behind"] / TRIALS < 0.65


def test_trials_are_independent_of_trial_count_and_other_rows() -> None:
    study = elections.STUDY
    span, other = (150 * MS, 200 * MS), (150 * MS, 300 * MS)
    few = run_study(study, {"timeouts": (span,)}, 10).rows[0].observed
    many = run_study(study, {"timeouts": (other, span)}, 30).rows[1].observed
    assert few == many[:10]
    assert few != run_study(study, {"timeouts": (span,)}, 10, seed=1).rows[0].observed


def test_staggered_fixed_timeouts_elect_a_leader() -> None:
    settings = {"timeouts": ((150 * MS, 150 * MS),), "apart": 10 * MS}
    for logs_differ in (True, False):
        row = run_study(elections.STUDY, {**settings, "logs_differ": logs_differ}, 50).rows[0].summary
        assert (row["trials"], row["without_leader"]) == (50, 0)


SHORT = ("--trials", 10, "--timeouts", "150-155", "--timeouts", "150-300")


@pytest.mark.parametrize("output_format", ["text", "json"])
def test_seed_determines_the_output(capsys: pytest.CaptureFixture[str], output_format: str) -> None:
    first, again, other = (
        run_in_process(capsys, "election", *SHORT, "--format", output_format, "--seed", seed)
        for seed in (7, 7, 8)
    )
    assert (first.code, first.out) == (0, again.out)
    assert first.out != other.out


def test_command_prints_a_table(capsys: pytest.CaptureFixture[str]) -> None:
    """The table has a row per timeout range, followed by a legend and the assumptions."""
    result = run_in_process(capsys, "election", *SHORT)
    rows = [line.split()[0] for line in result.out.splitlines() if line.lstrip().startswith("150-")]
    assert rows == ["150-155", "150-300"]
    assert "Up to 10 trials per row, seed 0." in result.out
    assert "Differences from the paper:" in result.out


def test_json_has_settings_and_consistent_counts(capsys: pytest.CaptureFixture[str]) -> None:
    report = run_in_process(
        capsys, "election", *SHORT, "--servers", 3, "--logs", "equal", "--format", "json"
    ).json
    assert report["settings"] == {
        "vary": [1, 3],
        "servers": 3,
        "timeouts": [[150_000, 155_000], [150_000, 300_000]],
        "apart": 0,
        "broadcast": 15_000,
        "request": 2_500,
        "logs_differ": False,
    }
    assert (report["study"], report["trials"], report["seed"]) == ("election", 10, 0)
    for row in report["rows"]:
        assert row["first_can_win"] + row["first_is_behind"] == row["trials"] == 10
        assert row["median_ms"] <= row["p99_ms"] <= row["worst_ms"]


def test_timeout_and_broadcast_options(capsys: pytest.CaptureFixture[str]) -> None:
    """--timeouts defines a row, and the request time defaults to a sixth of --broadcast."""
    result = run_in_process(
        capsys, "election", "--timeouts", "150-162.5", "--broadcast", 10, "--trials", 1, "--format", "json"
    )
    assert result.json["settings"]["timeouts"] == [[150_000, 162_500]]
    assert (result.json["settings"]["broadcast"], result.json["settings"]["request"]) == (10_000, 1_666)


def test_mutant_option(capsys: pytest.CaptureFixture[str]) -> None:
    """Without the log check, the first candidate wins even with a stale log. The output names the mutant."""
    args = ("election", "--timeouts", "150-300", "--trials", 30, "--mutant", "no-log-check-in-vote")
    report = run_in_process(capsys, *args, "--format", "json").json
    assert report["mutant"] == "seatrial.model.raft.mutants.votes:NoLogCheckInVote"
    (row,) = report["rows"]
    assert row["first_is_behind_and_wins"] > row["first_is_behind"] / 2 > 0
    assert "seed 0, with the mutant NoLogCheckInVote." in run_in_process(capsys, *args).out


def test_plot_is_drawn(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    """Ranges from the paper go in the paper's panels, and other ranges in an extra panel."""
    path = tmp_path / "plot.svg"
    run_in_process(
        capsys, "election", "--trials", 5, "--timeouts", "150-300", "--timeouts", "20-30", "--plot", path
    )
    svg = path.read_text(encoding="utf-8")
    assert svg.count('class="head"') == 3
    assert ">20-30<" in svg
    assert "20-30: median " in svg


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (("--timeouts", "300-150"), "invalid --timeouts: 300-150; use LOW-HIGH"),
        (("--timeouts", "150"), "invalid --timeouts: 150"),
        (("--timeouts", "a-b"), "invalid --timeouts: a-b"),
        (("--timeouts", "150-9000"), "invalid --timeouts: 150-9000"),
        (("--timeouts", "0-9"), "invalid --timeouts: 0-9"),
        (("--broadcast", "0"), "invalid --broadcast: 0"),
        (("--broadcast", "1e9"), "invalid --broadcast: 1e9"),
        (("--request", "16"), "invalid --request: 16. All requests must arrive within --broadcast"),
        (("--servers", "2"), "invalid --servers: 2. Use an integer from 3 to 7"),
        (("--servers", "8"), "invalid --servers: 8. Use an integer from 3 to 7"),
        (("--trials", "0"), "invalid --trials: 0"),
        (
            ("--plot", "/no/such/directory/x.svg"),
            "invalid --plot: /no/such/directory/x.svg (the directory",
        ),
        (("--plot", "x.gif"), "invalid --plot: x.gif (the file name must end in .svg or .pdf or .png)"),
        (("--plot", "x"), "invalid --plot: x (the file name must end in .svg or .pdf or .png)"),
        (("--broadcast", ""), "invalid --broadcast: ; use milliseconds"),
        (("--servers", "five"), "invalid --servers: five; use an integer from 3 to 7"),
        (("--stagger", "-1"), "invalid --stagger: -1; use milliseconds"),
        (("--mutant", "vote-thrice"), "there is no mutant 'vote-thrice'"),
        (("--mutant", "no-authoriser"), "NoAuthoriser does not apply to election. Use a subclass of"),
    ],
)
def test_invalid_options_are_rejected(
    capsys: pytest.CaptureFixture[str], args: tuple[str, ...], message: str
) -> None:
    assert_usage_error(run_in_process(capsys, "election", *args), message)


def test_api_rejects_invalid_settings() -> None:
    with pytest.raises(WrongUsage, match="invalid --servers: 9"):
        run_study(elections.STUDY, {"servers": 9}, 1)


@pytest.mark.parametrize("args", [("election", "--trials", 2, "--timeouts", "150-300"), ("sizing",)], ids=str)
def test_chinese_output(capsys: pytest.CaptureFixture[str], args: tuple[Any, ...]) -> None:
    """No English prose remains, lines fit, and none starts with closing punctuation."""
    lines = run_in_process(capsys, *args, "--lang", "zh-TW").out.splitlines()
    assert [] == [line for line in lines if FUNCTION_WORDS.search(line)]
    assert sum(bool(HAN.search(line)) for line in lines) > 10
    prose = [line for line in lines if not re.search(r"\S  +\S|─", line)]
    assert max(map(cell_len, prose)) <= 100
    assert [] == [line for line in prose if line.lstrip()[:1] in set("，。；：）")]


@pytest.mark.parametrize("command", ["election", "sizing"])
def test_trace_formats_are_not_offered(capsys: pytest.CaptureFixture[str], command: str) -> None:
    assert_usage_error(
        run_in_process(capsys, command, "--format", "html"), "'html' is not one of 'text', 'json'"
    )
