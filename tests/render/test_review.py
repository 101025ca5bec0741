"""The report on a whole cluster as a document, in Markdown and HTML."""

import json
import shlex

import pytest
from console import run_in_process
from markdown_it import MarkdownIt
from pages import ParsedPage

from seatrial.checker.search.checkpoint import version

CHECK = ("check", "kubernetes-stacked", "--replicas", "1", "--events", "1")
SMALL = (*CHECK, "--worker-nodes", "2", "--categories", "host")
OUTAGE = (*CHECK, "--worker-nodes", "1", "--categories", "host", "--control-planes", "1")

pytestmark = [pytest.mark.slow, pytest.mark.stages("events")]


def page_of(document, form):
    """Parse a document strictly. Markdown is read as GitHub does, with tables and raw HTML."""
    return ParsedPage(MarkdownIt().enable("table").render(document) if form == "markdown" else document)


def text_of(page):
    return " ".join("".join(page.texts).split())


@pytest.mark.parametrize(
    ("words", "form"),
    [(SMALL, "html"), (OUTAGE, "markdown"), (OUTAGE, "html")],
    ids=["holds-html", "outage-markdown", "outage-html"],
)
def test_the_document_has_all_that_the_report_says(capsys, tmp_path, words, form):
    expected = run_in_process(capsys, *words, "--format", "json")
    result = run_in_process(capsys, *words, "--format", form, "-o", tmp_path / "review")
    assert (expected.code, "") == (result.code, result.err)
    document = (tmp_path / "review").read_text(encoding="utf-8")
    page = page_of(document, form)
    report = expected.json
    answer = report["answer"]
    table = report["survival"]["table"]
    statements = [
        answer["headline"],
        answer["model"],
        *answer["findings"],
        "the load balancer never fails",
        "pods stay on a lost node for 300 s",
        *(row["failure"] for row in table),
        *(effect["text"] for row in table for effect in row["effects"].values()),
        "the only zone",
        "a second failure before the cluster has recovered",
        shlex.join(["seatrial", *words, "--format", form]),
        f"seatrial {version()}",
    ]
    if words is OUTAGE:
        statements += [report["trace"]["id"], report["survival"]["remedy"], report["survival"]["explanation"]]
    assert [] == [statement for statement in statements if statement not in text_of(page)]
    tags = [tag for tag, _ in page.elements]
    assert len(table) + 1 == tags.count("tr")
    assert (form == "html") == ("svg" in tags)
    assert str(tmp_path) not in document
    assert form == "html" or len(document.splitlines()) < 80


def test_the_documents_commands_give_its_trace(capsys):
    document = run_in_process(capsys, *OUTAGE, "--format=markdown").out
    (block,) = (token.content for token in MarkdownIt().parse(document) if token.type == "fence")
    _, *arguments = shlex.split(block)
    assert document == run_in_process(capsys, *arguments).out
    (trace,) = (line.split()[-1] for line in document.splitlines() if line.startswith("## Trace"))
    assert "cp1" in run_in_process(capsys, "show", trace).out


@pytest.mark.parametrize("form", ["markdown", "html"])
def test_the_names_of_zones_stay_text(capsys, form):
    zones = ["<img src=x>|*a*", "[b](c) `d` &amp; ```"]
    options = ["--control-plane-zones", json.dumps(zones), "--categories", "zone", "--worker-nodes", "1"]
    page = page_of(run_in_process(capsys, *CHECK, *options, "--format", form).out, form)
    for zone in zones:
        assert f"zone {zone}: cp" in text_of(page)
        assert any(zone in text and "is lost" in text for text in page.texts)
    assert {"img", "a", "em"}.isdisjoint(tag for tag, _ in page.elements)


def test_an_incomplete_check_has_no_table_and_says_so(capsys):
    result = run_in_process(capsys, *OUTAGE, "--max-states", "1", "--format", "html")
    page = ParsedPage(result.out)
    assert (20, True) == (result.code, "INCOMPLETE" in text_of(page))
    assert "table" not in [tag for tag, _ in page.elements]


def test_the_suffix_of_a_file_selects_the_document(capsys, tmp_path):
    assert "" == run_in_process(capsys, *OUTAGE, "-o", tmp_path / "review.md").err
    assert (tmp_path / "review.md").read_text(encoding="utf-8").startswith("# Failure review of a cluster")
    shown = run_in_process(capsys, "show", tmp_path / "review.md", "--format", "markdown").out
    assert "## Steps" in shown
    assert "API writes" not in shown


@pytest.mark.parametrize(("zones", "stops"), [("x,x,y", True), ("x,y,z", False)])
def test_a_lesser_outage_does_not_hide_a_failure_that_stops_the_cluster(capsys, zones, stops):
    options = ["--control-plane-zones", zones, "--stateful-replicas", "1", "--worker-nodes", "2"]
    document = run_in_process(capsys, *CHECK, *options, "--categories=host,zone", "--format=markdown").out
    assert "One failure causes an outage: w" in document
    assert stops == ("Another failure stops this cluster: the zone x is lost." in document)
    assert stops == ("Another failure" in document) == ("FAIL until repair" in document)
