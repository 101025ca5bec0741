"""The text report fits the terminal, and that of the sample asks for no better dump."""

import sys

import pytest
from console import run_in_process
from rich.cells import cell_len

from seatrial import audit_cluster
from seatrial.audit.text import render_text
from seatrial.cli.audit import SAMPLE

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def reports():
    failures = ({}, {"drain": "north-1,north-2"}, {"lose": "zone=east", "drain": "north-1"})
    return [audit_cluster(SAMPLE, **failure).findings for failure in failures]


@pytest.mark.parametrize("language", ["en", "zh-TW"])
@pytest.mark.parametrize("width", [60, 80, 100])
def test_report_fits_the_terminal(reports, monkeypatch, width, language):
    monkeypatch.setenv("COLUMNS", str(width))
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    for findings in reports:
        for is_complete in (False, True):
            text = render_text(findings, is_complete=is_complete, language=language)
            assert [] == [line for line in text.splitlines() if cell_len(line) > width]


def test_table_that_is_too_wide_keeps_its_headings(reports, monkeypatch):
    monkeypatch.setenv("COLUMNS", "50")
    words = " ".join(render_text(reports[1]).split())
    assert "default/web: to evict 2, ready once settled 5 of 6, recovers never" in words


def test_sample_asks_for_no_better_dump(capsys):
    words = " ".join(run_in_process(capsys, "audit", "--sample", "--rolling").out.split())
    assert "kubectl" not in words
    assert "partial" not in words
