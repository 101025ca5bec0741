"""Describe an outage: a run in which a settled cluster meets some failures."""

from collections.abc import Sequence

from seatrial.checker.trace.captions import SETTLING, WORKING
from seatrial.checker.trace.file import Caption
from seatrial.support.text import as_typed, say


def is_outage(captions: Sequence[Caption]) -> bool:
    """Return whether a search of failures has written these captions of a trace."""
    return bool(captions) and captions[0].text == SETTLING


def _failures(captions: Sequence[Caption]) -> list[Caption]:
    """Return the captions of an outage's failures. Any other trace has none."""
    if not is_outage(captions):
        return []
    return [caption for caption in captions if caption.text not in {SETTLING, WORKING}]


def what_happened(captions: Sequence[Caption], finding: str) -> str:
    """Return a heading with the finding of a trace, after the failures of an outage."""
    failures = [as_typed(caption.text) for caption in _failures(captions)]
    return say("after {}, {}", failures, finding) if failures else finding
