"""Check the reports on the claims and questions, which `make site` builds."""

import json
import os
import re
import sys
from pathlib import Path

import seatrial
from seatrial.checker.trace.file import load
from seatrial.checker.trace.library import is_shipped

sys.path.insert(0, str(Path(__file__).parents[2] / "docs"))

from generator import reports
from generator.evidence import bundle

__all__ = ["assert_published", "reports"]

TRACE_ID = r"\bST-[A-Z2-7]{10}\b"


def figures(page):
    """Return the trace ids, state counts and tables' numbers in each section of an English report."""
    figure = re.compile(rf"{TRACE_ID}|[\d,]+ (?:states?|steps?)\b|(?<=\| )[\d.,/]+(?= \|)")
    return [" ".join(figure.findall(section)) for section in re.split(r"(?m)^##+ ", page)]


def assert_published(pages, results, evidence, recorded):
    """Check that the figures are those in the file `recorded`, and that every trace id opens and replays.

    After an intended change, update the file with RENEW=1, and the traces with ``docs/generate.py --all``.
    """
    english, chinese = pages.values()
    if os.environ.get("RENEW"):
        recorded.write_text(json.dumps(figures(english), indent=0) + "\n", encoding="utf-8")
    assert json.loads(recorded.read_text(encoding="utf-8")) == figures(english)
    for file, text in bundle(evidence, results).items():
        assert text == file.read_text(encoding="utf-8"), file
    ids = set(re.findall(TRACE_ID, english))
    assert ids == set(re.findall(TRACE_ID, chinese, re.ASCII))
    assert [] == [name for name in sorted(ids) if not is_shipped(name)]
    assert [] == [name for name in sorted(ids) if seatrial.replay(load(Path(name))).finding is None]
