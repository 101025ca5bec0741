"""On a terminal, `check` prints a short report that keeps every caveat."""

import re
import sys
from unicodedata import east_asian_width

import click
import pytest
from attrs import evolve
from console import run_in_process

from seatrial import check
from seatrial.checker.plan import run_check
from seatrial.checker.report import SearchSummary
from seatrial.render.text._check_answer import answer_of
from seatrial.render.text.summary import summarize

pytestmark = pytest.mark.slow  # a case is cheap only after another has made its report


@pytest.fixture(scope="module")
def reports():
    """The report of each search, which all its forms and languages share."""
    return {}


@pytest.fixture
def run(monkeypatch, capsys, reports):
    """Return a function that runs `check` at 80 columns, and returns its standard output."""
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.delenv("NO_COLOR", raising=False)

    def run(command, *, is_terminal=True):
        search = re.sub(r" --lang \S+| --verbose", "", command)

        def check_once(*arguments):
            if search not in reports:
                reports[search] = run_check(*arguments)
            return reports[search]

        monkeypatch.setattr("seatrial.cli.check.run_check", check_once)
        monkeypatch.setattr(sys.stdout, "isatty", lambda: is_terminal)
        return run_in_process(capsys, "check", *command.split()).out

    return run


@pytest.mark.parametrize("language", ["en", "zh-TW"])
@pytest.mark.parametrize(
    ("command", "english", "chinese"),
    [
        ("raft --no-deepen", "Not checked liveness", "未檢查"),
        ("raft --max-states 100 --no-deepen", "INCOMPLETE", "未完成"),
        ("raft --terms 1 --no-deepen", "VACUOUS", "空泛成立"),
        ("raft --no-deepen --property log-matching", "bounds 9 properties", "9 個性質"),
        ("raft --no-deepen --mutant vote-twice --servers 1", "mutated rule", "vote_is_free"),
        ("kubernetes --control-planes 2 --max-states 5000", "UNFINISHED", "未完成搜尋"),
        ("kubernetes-topology", "fairness assumed", "公平性假設"),
        ("kubernetes-stacked --events 1", "the load balancer never fails", "負載平衡器不會故障"),
        ("kubernetes-stacked --events 1 --zones 2", "the load balancer never fails", "負載平衡器不會故障"),
    ],
)
def test_summary_fits_and_keeps_its_caveat(run, command, english, chinese, language):
    text = click.unstyle(run(f"{command} --lang {language}"))
    lines = [line for line in text.splitlines() if not line.strip().startswith("seatrial check")]
    assert all(sum(2 if east_asian_width(char) in {"W", "F"} else 1 for char in line) <= 80 for line in lines)
    assert (english if language == "en" else chinese) in " ".join(text.split())


def test_caveats_outrank_the_length():
    report = check("lease-lock")
    result = evolve(report.result, doubt="doubt " * 300, collision_probability=0.1)
    report = evolve(report, result=result, skipped_searches=("a crash",))
    lines = summarize(report, None, language="en", answer=answer_of(report))
    text = "\n".join(line for line, _ in lines)
    assert text.count("doubt") == 300
    assert "fingerprint collision" in text
    assert "searches that your settings rule out" in " ".join(text.split())


def test_doubt_of_further_searches_is_shown_once():
    report = check("lease-lock")
    search = SearchSummary("a crash", {}, evolve(report.result, doubt="suspected"), None, ())
    report = evolve(report, other_searches=(search, search))
    lines = summarize(report, None, language="en", answer=answer_of(report))
    assert lines.count(("  suspected; the ordinary search was used", "yellow")) == 1


@pytest.mark.parametrize(
    ("command", "code"),
    [("lease-lock", 32), ("lease-lock --max-states 5", 33), ("raft --mutant vote-twice", 31)],
)
def test_verdict_is_coloured_unless_no_color_is_set(run, monkeypatch, command, code):
    coloured = run(command)
    assert coloured.startswith(f"\x1b[{code}m")
    monkeypatch.setenv("NO_COLOR", "1")
    assert click.unstyle(coloured) == run(command)


def test_other_outputs_are_full_and_plain(run, tmp_path):
    file = tmp_path / "report.txt"
    assert "transitions" not in run(f"lease-lock --format text -o {file}")
    for text in (
        file.read_text(encoding="utf-8"),
        run("lease-lock", is_terminal=False),
        run("lease-lock --verbose"),
        run("lease-lock --format json"),
    ):
        assert "transitions" in text
        assert "\x1b" not in text


def test_a_pass_says_what_held_and_leads_to_the_whole_cluster(run):
    text = " ".join(click.unstyle(run("kubernetes --no-deepen --verbose")).split())
    assert "bound-once A pod that is bound to a node is never bound to another." in text
    assert "seatrial check kubernetes-stacked --control-planes 3 --events 1" in text


@pytest.mark.parametrize("is_terminal", [True, False])
def test_an_outage_is_told_briefly_unless_verbose(run, is_terminal):
    command = "kubernetes-stacked --events 1 --zones 2 --cuts 0"
    text = " ".join(click.unstyle(run(command, is_terminal=is_terminal)).split())
    assert "One failure stops this cluster: the zone a is lost. Zone a has 2 of the 3 etcd members" in text
    assert "etcd loses its quorum" in text
    assert ("test object" in text, "revision 2" in text.partition("Statistics")[0]) == (False, False)
    assert "test object" in run(f"{command} --verbose")


def test_an_answer_for_some_goals_claims_nothing_about_the_others(run):
    text = run("kubernetes-stacked --control-planes 1 --events 1 --cuts 0 --property keeps-serving")
    text = " ".join(click.unstyle(text).split())
    assert "An outage is not ruled out, because this check ignores" in text
    assert "Judged only by keeps-serving, the cluster survives any 1 host" in text
    assert "The cluster survives" not in text


@pytest.mark.parametrize("options", ["--zones 2 --events 1 --property at-most-one", "--zones 3 --events 2"])
def test_an_outage_that_may_last_is_not_called_brief(run, options):
    text = run(f"kubernetes-stacked --cuts 0 {options}")
    assert "The application can go down: the zone a is lost" in " ".join(text.split())


def test_a_pass_names_the_actions_that_never_occurred(run):
    text = " ".join(click.unstyle(run("kubernetes-writes")).split())
    assert "these actions, which never occurred: turn-away" in text


def test_a_pass_names_the_situations_that_no_run_reached(run):
    text = " ".join(click.unstyle(run("kubernetes-stacked --zones 3 --events 1")).split())
    assert "these situations, which no run reached: pod-evicted-after-failover" in text


def test_a_simulation_names_the_limit_that_stopped_its_search(monkeypatch, capsys):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    command = "simulate raft --strategy macro-steps --max-memory 1"
    text = " ".join(click.unstyle(run_in_process(capsys, *command.split()).out).split())
    assert "arrive at once (stopped at the limit of 1 MiB of memory)" in text
    assert "chance" not in text


def test_a_proof_of_a_protocol_ends_with_the_next_step(monkeypatch, capsys):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    text = " ".join(click.unstyle(run_in_process(capsys, "prove", "raft").out).split())
    assert text.endswith("within bounds: seatrial check raft")


def test_vacuous_summary_names_the_option_that_helps(run):
    assert "with --terms 2" in run("raft --terms 1 --no-deepen")
    assert "with --down 0" in run("raft --down 2 --no-deepen")
    assert "HOLDS" in run("raft --servers 3 --no-deepen")


def test_the_searches_of_raft_have_a_column_for_each_bound_at_80_columns(run):
    headings = [
        "servers",
        "terms",
        "entries",
        "batch",
        "requests",
        "crashes",
        "faults",
        "per",
        "term",
        "states",
    ]
    assert headings in [line.split() for line in click.unstyle(run("raft --verbose")).splitlines()]


COUNTER = """
from seatrial import Process, System, may, require, scenario

class Counter(Process):
    value = 0

    @may
    def add(self):
        require(self.value < {limit})
        self.value += 1

@scenario
def counting():
    return System(counter=Counter())

@counting.always
def small(counter):
    return counter.value < 3
"""


@pytest.mark.parametrize(("limit", "verdict"), [(2, "INCOMPLETE"), (3, "VIOLATED")])
def test_macro_steps_search_a_model_without_messages(limit, verdict, tmp_path, capsys):
    model = tmp_path / f"counting_to_{limit}.py"
    model.write_text(COUNTER.format(limit=limit))
    text = run_in_process(capsys, "simulate", str(model), "--strategy", "macro-steps").out
    assert verdict in text.splitlines()[0]
    assert 1 == text.count("macro-step search, delayed messages")


def test_a_model_that_cannot_move_points_to_its_conditions(tmp_path, capsys):
    model = tmp_path / "counting_to_0.py"
    model.write_text(COUNTER.format(limit=0))
    text = run_in_process(capsys, "check", str(model)).out
    assert "VACUOUS" in text
    assert "no action can change the initial state" in text


PETERSON = ("simulate", "seatrial.examples.peterson:peterson")


@pytest.mark.parametrize("option", ["--runs", "--steps", "--seed", "--recovery-steps", "--max-delays"])
def test_simulate_refuses_an_option_without_effect(option, capsys):
    result = run_in_process(capsys, *PETERSON, "--strategy", "macro-steps", option, "2")
    assert 2 == result.code
    assert f"{option} has no effect" in result.err


def test_simulate_accepts_options_with_an_effect_silently(capsys):
    result = run_in_process(capsys, "simulate", "raft", "--runs", "5", "--max-delays", "0")
    assert 20 == result.code
    assert "warning" not in result.err
