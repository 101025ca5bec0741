"""``gallery --homework`` leaves the solutions out, and a teacher can grade the links of students."""

import json
import re

import pytest
from browser_tabs import blank_tab
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import assert_usage_error, run_in_process
from narratives import TRACES
from test_course import LESSONS, copy_lessons, exercise_page
from test_exercise_goals import FAILURES

from seatrial import replay
from seatrial.checker.case import make_case
from seatrial.checker.trace.file import serialize
from seatrial.cli.play import trace_from_link
from seatrial.teaching._exercises.html import exercise_pages
from seatrial.teaching.gallery import exercise_html

pytestmark = [pytest.mark.slow, pytest.mark.xdist_group("course")]


@pytest.fixture
def build(tmp_path, capsys):
    def site(lesson, *options):
        traces = tmp_path / "traces"
        traces.mkdir()
        copy_lessons(traces, lesson)
        (traces / "unused.json").write_bytes((TRACES / "zoo" / "vote-not-persisted.json").read_bytes())
        result = run_in_process(capsys, "gallery", tmp_path, "--traces", traces, *options)
        assert "index.html" in result.out
        return tmp_path

    return site


@pytest.fixture
def tab(browser, tmp_path):
    with blank_tab(browser, tmp_path) as tab:
        yield tab
    assert tab.errors == []


@pytest.fixture(scope="module")
def cluster_homework():
    return exercise_html(LESSONS["three-members"], is_homework=True)


@pytest.mark.parametrize("options", [(), ("--homework",)])
def test_only_homework_lacks_the_answer_the_hints_and_other_traces(build, options):
    site = build("election", *options)
    lesson = (site / "lesson-election.html").read_text(encoding="utf-8")
    exercise = (site / "lesson-election-play.html").read_text(encoding="utf-8")
    clues = [clue in lesson for clue in ('class="right"', "Yes, this step.", "It comes later.")]
    clues += ['id="show"' in exercise, (site / "unused.html").exists()]
    assert {not options} == set(clues)


@pytest.mark.parametrize("is_homework", [False, True])
def test_rule_editor_has_no_rule_of_raft_in_homework(is_homework):
    page = dict(exercise_pages("page.html", {}, is_homework=is_homework))["page.html"].decode()
    assert (0 if is_homework else 5) == page.count('<pre lang="en">')


def test_only_homework_does_not_say_how_many_failures_are_needed(cluster_homework):
    assert "allows 2 of them" in exercise_page("three-members")
    assert "allows 2 of them" not in cluster_homework


@pytest.mark.parametrize(
    ("moves", "violated"),
    [
        ("crash:cp1+settle", "writes-succeed"),
        ("crash:w1+settle/crash:w2+settle", "new-pod-runs"),
        ("crash:w1+settle", "scripted-run"),
        ("crash:cp1+settle/restart:cp1+settle", "scripted-run"),
        ("crash:cp1", "scripted-run"),  # no time has passed
    ],
)
def test_the_trace_of_a_cluster_s_link_violates_the_goal_that_it_fails(moves, violated):
    case = make_case("kubernetes-stacked", {"control-planes": 1, "workers": 2, "replicas": 1})
    replayed = replay(json.loads(serialize(trace_from_link(f"#story/{moves}", case))))
    assert violated == replayed.trace.property
    assert replayed.finding is not None


@pytest.mark.parametrize("program", ["apiserver", "etcd", "scheduler", "controller-manager", "kube-proxy"])
def test_a_link_fails_a_goal_exactly_if_the_exercise_accepts_it(program):
    task = LESSONS["components"].task
    trace = trace_from_link(f"#story/stop:cp1:{program}+settle", make_case(task.scenario, task.parameters))
    assert ((f"stop:cp1:{program}",) in FAILURES["components"]) == (trace.property != "scripted-run")
    assert trace.property == replay(trace).trace.property
    assert replay(trace).finding is not None


@pytest.mark.stages("events")
def test_a_handout_of_an_outage_has_the_command_of_its_citation(run, tmp_path):
    run("check kubernetes-stacked --control-planes 1 --worker-nodes 1 --events 1 -o outage.json")
    command = re.search(r"seatrial check .*", run("cite outage.json").out)[0]
    for name in ("handout.md", "handout.html"):
        run("show outage.json -o", name)
        assert command in (tmp_path / name).read_text(encoding="utf-8")


def test_homework_is_refused_with_play_pages_or_without_lessons(tmp_path, capsys):
    assert_usage_error(run_in_process(capsys, "gallery", tmp_path, "--homework", "--play"), "remove --play")
    result = run_in_process(capsys, "gallery", tmp_path, "--homework", "--traces", TRACES / "zoo")
    assert_usage_error(result, "no lessons for --homework")


def test_the_link_to_a_run_is_graded_by_the_page(build, tab):
    build("split-vote", "--homework")
    page = tab.open("lesson-split-vote-play")
    assert page.locator("#statements button:enabled").count() == 0
    links = []
    for _ in range(3):
        before = tab.fragment
        page.locator("#stage button:not([aria-disabled])", has_text="time").first.click()
        page.wait_for_function("hash => location.hash !== hash", arg=before)
        links.append(page.evaluate("location.href"))
        assert "split the vote" in page.inner_text("#goal")
    verdicts = []
    for link in links:
        page.goto("about:blank")
        verdicts.append("You did it" in tab.load(link).inner_text("#said"))
    assert verdicts == [False, False, True]


@pytest.mark.parametrize(("hosts", "is_solved"), [(("w1", "w2"), False), (("cp1", "cp3"), True)])
def test_the_link_to_a_cluster_is_graded_by_the_page(cluster_homework, tab, hosts, is_solved):
    (tab.directory / "homework.html").write_text(cluster_homework, encoding="utf-8")
    page = tab.open("homework")
    for host in hosts:
        page.click(f'[title="crash {host}"]')
        page.wait_for_function("host => location.hash.includes(host)", arg=host)
    link = page.evaluate("location.href")
    page.goto("about:blank")
    tab.load(link).wait_for_selector("#moves li:nth-child(2)")
    assert is_solved == ("You did it" in page.inner_text("#said"))
