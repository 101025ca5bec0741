"""Elections in time: the shape of the paper's Figure 16, and who wins."""

import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest
from console import assert_refused, typed
from rich.cells import cell_len
from tongues import FUNCTION_WORDS, HAN

from seatrial.article.studies import elections
from seatrial.article.studies.clock import MS
from seatrial.article.studies.study import conduct
from seatrial.core.errors import WrongUsage

TRIALS = 100


@cache
def crashes(
    *spans: tuple[float, float], trials: int = TRIALS, seed: int = 0, logs_differ: bool = True
) -> Any:
    """Return the rows of the study of crashes, by their time-outs in milliseconds."""
    timeouts = tuple((round(low * MS), round(high * MS)) for low, high in spans)
    settings = {"timeouts": timeouts, "logs_differ": logs_differ}
    conducted = conduct(elections.STUDY, settings, trials, seed)
    return {span: row.summary for span, row in zip(spans, conducted.rows, strict=True)}


def test_without_randomness_there_is_no_leader_for_very_long() -> None:
    """In the absence of randomness, leader election consistently took longer than 10 seconds (§9.3)."""
    row = crashes((150, 150), trials=5)[150, 150]
    assert (row["without_leader"], row["median_ms"], row["worst_ms"]) == (5, None, None)
    assert row["split_votes"] == row["elections"], "every vote is split"


@pytest.mark.deep
def test_randomness_helps() -> None:
    """A small amount of randomization avoids split votes: more of it, and they are rarer (§9.3)."""
    spans = ((150, 151), (150, 155), (150, 175), (150, 200))
    rows = crashes(*spans, trials=150)
    for name in ("p99_ms", "split_votes", "elections", "trials_with_split_vote"):
        values = [float("inf") if rows[span][name] is None else rows[span][name] for span in spans]
        assert values == sorted(values, reverse=True), name
        assert values[0] > values[-1], name


def test_five_milliseconds_of_randomness() -> None:
    """Adding just 5ms of randomness helps significantly, resulting in a median downtime of 287ms (§9.3)."""
    assert crashes((150, 155))[150, 155]["median_ms"] == pytest.approx(287, rel=0.15)


def test_fifty_milliseconds_of_randomness() -> None:
    """With 50ms of randomness the worst-case completion time (over 1000 trials) was 513ms (§9.3)."""
    row = crashes((150, 200), trials=1000)[150, 200]
    assert row["worst_ms"] == pytest.approx(513, rel=0.35)
    assert row["p99_ms"] < 513


@pytest.mark.deep
def test_short_time_outs() -> None:
    """With 12 to 24ms it takes 35ms on average to elect a leader; the longest trial took 152ms (§9.3)."""
    row = crashes((12, 24), trials=1000)[12, 24]
    assert row["mean_ms"] == pytest.approx(35, rel=0.15)
    assert row["worst_ms"] == pytest.approx(152, rel=0.35)


@pytest.mark.deep
def test_time_outs_below_the_broadcast_time_elect_nobody() -> None:
    """Lowering timeouts beyond this point violates Raft's timing requirement (§9.3)."""
    assert crashes((5, 10), trials=1)[5, 10]["without_leader"] == 1


def test_shorter_time_outs_mean_less_downtime() -> None:
    """Downtime can be reduced by reducing the election timeout (§9.3)."""
    spans = ((25, 50), (50, 100), (100, 200), (150, 300))
    rows = crashes(*spans)
    medians = [rows[span]["median_ms"] for span in spans]
    assert medians == sorted(medians)
    assert medians[0] < medians[-1] / 3


def test_downtime_is_at_least_half_the_shortest_time_out() -> None:
    """The smallest possible downtime was about half of the minimum election timeout (§9.3)."""
    conducted = conduct(elections.STUDY, {"timeouts": ((150 * MS, 300 * MS),)}, TRIALS)
    downtimes = [one.downtime for one in conducted.rows[0].observed]
    assert 75 * MS <= min(downtimes) <= 120 * MS


def test_shortest_timer_usually_wins() -> None:
    """Where logs are alike, the server whose timer ends first wins nearly always, if timers differ enough."""
    rows = crashes((150, 155), (150, 300), logs_differ=False)
    shares = [row["first_can_win_and_wins"] / row["first_can_win"] for row in rows.values()]
    assert [row["first_can_win"] for row in rows.values()] == [TRIALS, TRIALS]
    assert shares[0] < 0.6
    assert shares[1] > 0.85


def test_shortest_timer_does_not_win_with_a_log_that_is_behind() -> None:
    """Where its log is behind that of a majority, it never wins; half of them are so here (§5.4.1)."""
    row = crashes((150, 300))[150, 300]
    assert row["first_is_behind_and_wins"] == 0
    assert row["first_is_behind"] + row["first_can_win"] == TRIALS
    assert 0.35 < row["first_is_behind"] / TRIALS < 0.65


def test_first_trials_of_many_are_those_of_few() -> None:
    """A trial depends on the seed, its row and its number: not on how many there are, or which others."""
    study = elections.STUDY
    span, other = (150 * MS, 200 * MS), (150 * MS, 300 * MS)
    few = conduct(study, {"timeouts": (span,)}, 10).rows[0].observed
    many = conduct(study, {"timeouts": (other, span)}, 30).rows[1].observed
    assert few == many[:10]
    assert few != conduct(study, {"timeouts": (span,)}, 10, seed=1).rows[0].observed


def test_fixed_time_outs_that_differ_elect_a_leader() -> None:
    """Without randomness, time-outs that end apart elect a leader, too."""
    settings = {"timeouts": ((150 * MS, 150 * MS),), "apart": 10 * MS}
    for logs_differ in (True, False):
        row = conduct(elections.STUDY, {**settings, "logs_differ": logs_differ}, 50).rows[0].summary
        assert (row["trials"], row["without_leader"]) == (50, 0)


SHORT = ("--trials", 10, "--timeouts", "150-155", "--timeouts", "150-300")


@pytest.mark.parametrize("form", ["text", "json"])
def test_same_seed_prints_the_same_bytes(capsys: pytest.CaptureFixture[str], form: str) -> None:
    """Two runs with one seed print the same, byte for byte; with another, something else."""
    first, again, other = (
        typed(capsys, "election", *SHORT, "--format", form, "--seed", seed) for seed in (7, 7, 8)
    )
    assert (first.code, first.out) == (0, again.out)
    assert first.out != other.out


def test_command_prints_a_table(capsys: pytest.CaptureFixture[str]) -> None:
    """A row for each span of time-outs, then what the columns mean, and what is assumed."""
    told = typed(capsys, "election", *SHORT)
    rows = [line.split()[0] for line in told.out.splitlines() if line.lstrip().startswith("150-")]
    assert rows == ["150-155", "150-300"]
    assert "Up to 10 trials a row, seed 0." in told.out
    assert "Where this departs from the source:" in told.out


def test_json_says_what_was_measured(capsys: pytest.CaptureFixture[str]) -> None:
    """The JSON has what it takes to make the table again, and counts that add up."""
    told = typed(capsys, "election", *SHORT, "--servers", 3, "--logs", "equal", "--format", "json").json
    assert told["settings"] == {
        "vary": [1, 3],
        "servers": 3,
        "timeouts": [[150_000, 155_000], [150_000, 300_000]],
        "apart": 0,
        "broadcast": 15_000,
        "request": 2_500,
        "logs_differ": False,
    }
    assert (told["study"], told["trials"], told["seed"]) == ("election", 10, 0)
    for row in told["rows"]:
        assert row["first_can_win"] + row["first_is_behind"] == row["trials"] == 10
        assert row["median_ms"] <= row["p99_ms"] <= row["worst_ms"]


def test_options_are_heeded(capsys: pytest.CaptureFixture[str]) -> None:
    """A span is a row, and the broadcast time is divided."""
    told = typed(
        capsys, "election", "--timeouts", "150-162.5", "--broadcast", 10, "--trials", 1, "--format", "json"
    )
    assert told.json["settings"]["timeouts"] == [[150_000, 162_500]]
    assert (told.json["settings"]["broadcast"], told.json["settings"]["request"]) == (10_000, 1_666)


def test_a_mutant_is_timed(capsys: pytest.CaptureFixture[str]) -> None:
    """With no look at logs, who stands first wins though its log is behind; the table names the mistake."""
    words = ("election", "--timeouts", "150-300", "--trials", 30, "--mutant", "no-log-check-in-vote")
    told = typed(capsys, *words, "--format", "json").json
    assert told["mutant"] == "seatrial.model.raft.mutants.votes:NoLogCheckInVote"
    (row,) = told["rows"]
    assert row["first_is_behind_and_wins"] > row["first_is_behind"] / 2 > 0
    assert "seed 0, with the mutant NoLogCheckInVote." in typed(capsys, *words).out


def test_plot_is_drawn(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    """The rows of the paper's panels are drawn in theirs, others in one of their own."""
    path = tmp_path / "plot.svg"
    typed(capsys, "election", "--trials", 5, "--timeouts", "150-300", "--timeouts", "20-30", "--plot", path)
    picture = path.read_text(encoding="utf-8")
    assert picture.count('class="head"') == 3
    assert ">20-30<" in picture
    assert "half within" in picture


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("--timeouts", "300-150"), "invalid --timeouts: 300-150 (expected LOW-HIGH"),
        (("--timeouts", "150"), "invalid --timeouts: 150"),
        (("--timeouts", "a-b"), "invalid --timeouts: a-b"),
        (("--timeouts", "150-9000"), "invalid --timeouts: 150-9000"),
        (("--timeouts", "0-9"), "invalid --timeouts: 0-9"),
        (("--broadcast", "0"), "invalid --broadcast: 0"),
        (("--broadcast", "1e9"), "invalid --broadcast: 1e9"),
        (("--request", "16"), "invalid --request: 16 (expected a part of --broadcast"),
        (("--servers", "2"), "invalid --servers: 2 (expected an integer from 3 to 7"),
        (("--servers", "8"), "invalid --servers: 8 (expected an integer from 3 to 7"),
        (("--trials", "0"), "invalid --trials: 0"),
        (("--plot", "/no/such/folder/x.svg"), "invalid --plot: /no/such/folder/x.svg (there is no folder"),
        (("--plot", "x.png"), "invalid --plot: x.png (expected a file that ends in .svg)"),
        (("--plot", "x"), "invalid --plot: x (expected a file that ends in .svg)"),
        (("--broadcast", ""), "invalid --broadcast:  (expected milliseconds"),
        (("--servers", "five"), "invalid --servers: five (expected an integer from 3 to 7"),
        (("--apart", "-1"), "invalid --apart: -1 (expected milliseconds"),
        (("--mutant", "vote-thrice"), "there is no mutant 'vote-thrice'"),
        (("--mutant", "no-authoriser"), "NoAuthoriser is no mutant of election (expected a subclass of"),
    ],
)
def test_invalid_options_are_refused(
    capsys: pytest.CaptureFixture[str], words: tuple[str, ...], said: str
) -> None:
    """Each invalid option is answered with one sentence that says what was expected."""
    assert_refused(typed(capsys, "election", *words), said)


def test_a_study_refuses_invalid_settings() -> None:
    """Whoever conducts a study without the command line is told the same."""
    with pytest.raises(WrongUsage, match="invalid --servers: 9"):
        conduct(elections.STUDY, {"servers": 9}, 1)


@pytest.mark.parametrize(
    "words", [("election", "--trials", 2, "--timeouts", "150-300"), ("practice",)], ids=str
)
def test_it_is_told_in_chinese(capsys: pytest.CaptureFixture[str], words: tuple[Any, ...]) -> None:
    """With --lang zh-TW no English word is left, and no line is too wide or begins with a comma or a stop."""
    lines = typed(capsys, *words, "--lang", "zh-TW").out.splitlines()
    assert [] == [line for line in lines if FUNCTION_WORDS.search(line)]
    assert sum(bool(HAN.search(line)) for line in lines) > 10
    told = [line for line in lines if not re.search(r"\S  +\S|─", line)]
    assert max(map(cell_len, told)) <= 100
    assert [] == [line for line in told if line.lstrip()[:1] in set("，。；：）")]


@pytest.mark.parametrize("command", ["election", "practice"])
def test_no_form_of_a_trace(capsys: pytest.CaptureFixture[str], command: str) -> None:
    """What has no trace is not offered in the forms of one."""
    assert_refused(typed(capsys, command, "--format", "html"), "'html' is not one of 'text', 'json'")
