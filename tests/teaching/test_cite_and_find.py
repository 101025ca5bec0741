"""A student finds a trace in a gallery, understands its outcome, and cites it."""

import html
import re
import shutil
import tomllib
from fnmatch import fnmatch
from pathlib import Path

import pytest
from browser_tabs import Tab, blank_tab, make_moves, served
from browser_tabs import browser as browser  # noqa: PLC0414  # a fixture
from console import run_in_process
from narratives import TRACES, stored_replay
from pages import build_gallery
from test_course import copy_lessons

from seatrial import replay
from seatrial.checker.case import make_case
from seatrial.checker.citation import make_citation
from seatrial.render.html.page import trace_html
from seatrial.render.html.view import Page
from seatrial.render.narration.narrator import narrate
from seatrial.teaching.gallery import load_captions
from seatrial.teaching.running.html import recording_from
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.topics import all_topics

pytestmark = pytest.mark.slow

QUERIES = tomllib.loads(Path(__file__).with_name("student_queries.toml").read_text(encoding="utf-8"))

VOTE_TWICE = "ST-2PAWDJDPDQ"

MUTANTS = ("ack-before-fsync", "commit-quorum-half", "quorum-half", "local-read", "no-session-dedup")

FIRST_RESULTS = {
    "vote-twice": [
        "split brain",
        "two leaders",
        "double vote",
        "2PAWD",
        "腦裂",
        "兩個 Leader",
        "重複投票",
        f" {VOTE_TWICE.lower()}.",
    ],
    "lost-zone": [
        "lost zone",
        "Zone failure",
        "data center outage",
        "etcd loses quorum",
        "可用區故障",
        "ST-7M3BDLCELN",
    ],
    "ack-before-fsync": ["data loss", "資料遺失", "fsy"],
    "local-read": ["stale read"],
    "no-session-dedup": ["request executed twice"],
}
"""The queries that CI tests, on a small site. The deep tier tests `QUERIES` on all built-in traces."""


def write_site(traces, directory):
    for name, text in build_gallery(traces).items():
        (directory / name).write_text(text, encoding="utf-8")


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    traces, directory = tmp_path_factory.mktemp("traces"), tmp_path_factory.mktemp("site")
    copy_lessons(traces, "election")
    for name in ("course/lost-zone", "course/two-majorities", *(f"zoo/{mutant}" for mutant in MUTANTS)):
        shutil.copy(TRACES / f"{name}.json", traces / f"{name}.json")
    write_site(traces, directory)
    return directory


@pytest.fixture
def tab(browser, site):
    with blank_tab(browser, site) as tab:
        yield tab


def results(page, query):
    page.fill("#search", query)
    return page.locator("#results h3").all_inner_texts()


def copied(page, part):
    page.click(f"#cited-{part} button")
    return page.evaluate("navigator.clipboard.readText()")


@pytest.mark.parametrize("name", ["index", "index-of-traces"])
def test_a_trace_is_found_by_its_id_and_by_the_names_of_its_topics(tab, name):
    page = tab.open(name)
    expected = {query: [trace] for trace, queries in FIRST_RESULTS.items() for query in queries}
    assert expected == {query: results(page, query)[:1] for query in expected}


@pytest.mark.parametrize("name", ["index", "index-of-traces"])
def test_an_empty_result_suggests_topics_and_back_keeps_the_results(tab, name):
    page = tab.open(name)
    assert [] == results(page, "xyzzy")
    page.locator("#suggestions button", has_text="double vote").click()
    found = page.locator("#results h3").all_inner_texts()
    page.locator("#results h3 a").first.click()
    page.wait_for_url("**/vote-twice.html")
    page.go_back()
    assert "double vote" == page.input_value("#search")
    assert found == page.locator(".pieces h3:visible").all_inner_texts()


def test_the_example_of_a_topic_is_a_built_in_trace():
    assert {topic.example for topic in all_topics()} <= {
        None,
        *(file.stem for file in TRACES.rglob("*.json")),
    }


@pytest.mark.deep
def test_most_queries_of_students_find_a_fitting_trace(browser, tmp_path):
    write_site(TRACES, tmp_path)
    page = Tab(browser, tmp_path).open("index")
    missed = [
        query
        for query, fitting in QUERIES.items()
        if not any(fnmatch(name, pattern) for name in results(page, query)[:3] for pattern in fitting.split())
    ]
    assert len(QUERIES) - len(missed) >= 27, missed


def test_the_page_of_a_trace_copies_what_cite_prints(tab):
    citation = make_citation(replay(VOTE_TWICE).trace, Path(VOTE_TWICE))
    tab.context.grant_permissions(["clipboard-read"])
    page = tab.open("vote-twice", "#step-3")
    page.click("#cite")
    link = (tab.directory / "vote-twice.html").as_uri()
    assert [citation.text, citation.bibtex, link] == [
        copied(page, part) for part in ("text", "bibtex", "link")
    ]
    page.click("#close-citation")
    page.click('[data-speak="zh-Hant"]')
    page.click("#cite")
    chinese = copied(page, "text")
    assert "n1 與 n3 都在任期 1 當選" in chinese
    assert chinese.endswith(citation.command)


def test_a_player_cites_the_run_so_far_with_a_command_that_replays_it(tab, capsys):
    with served(tab, make_case("kubernetes-stacked", {"control-planes": 1})) as page:
        make_moves(page, "crash w1")
        page.click("#cite")
        page.wait_for_selector("#cited-text:visible")
        text = page.inner_text("#cited-text pre")
    identifier, link = re.search(r"Trace (\S+) of .* seatrial replay '(.*)'", text).groups()
    assert identifier == replay(link).trace.id
    assert text in run_in_process(capsys, "cite", link).out


def test_the_recording_of_figure_8_ends_with_its_last_step_and_has_its_citation(tab):
    figure = replay("figure-8")
    (tab.directory / "figure.html").write_text(recording_from(Setup.playing(figure)), encoding="utf-8")
    page = tab.open("figure")
    page.keyboard.press("End")
    page.get_by_text("59 / 59").wait_for()
    headline, finding = page.locator("#said p").all_inner_texts()
    assert (True, f"Step 43: {figure.finding}") == (figure.finding not in headline, finding)
    page.click("#cite")
    page.locator("#cited-bibtex", has_text=figure.trace.id).wait_for()


@pytest.mark.parametrize(
    ("name", "start", "ending", "cause", "is_failure"),
    [
        (
            "two-zones",
            90,
            "Zone a fails, and nothing replaces p1",
            "Zone a has 2 of the 3 etcd members",
            True,
        ),
        ("three-members", 88, "cp2 dies, and etcd has no quorum", "quorum of 2, but 1 of 3", True),
        ("balancer-with-checks", 19, "The retry succeeds", "quorum of 2, and 2 of 3", False),
        ("raft-in-brief", 0, "n2 is elected", "", False),
    ],
)
def test_a_script_opens_after_the_start_up_and_states_its_outcome(name, start, ending, cause, is_failure):
    narrative = narrate(stored_replay(f"course/{name}"), has_pictures=False, is_safe=True)
    page = Page(narrative)
    assert (start, ending, is_failure) == (narrative.start, page.ending.english, page.is_failure)
    assert cause in (narrative.availability.text if narrative.availability else "")


def test_the_verdict_on_a_claim_is_followed_by_its_reason():
    claim = load_captions(TRACES)["claims/etcd-copies.json"]
    page = trace_html(narrate(stored_replay("claims/etcd-copies"), has_pictures=False), claim=claim)
    (answer,) = re.findall(r'<p class="answer.*?</p>', page)
    assert claim.why.english in html.unescape(answer)
    assert "is on none now" not in answer
