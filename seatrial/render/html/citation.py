"""The citation of a trace, as the dialog of a page shows it."""

import sys
from pathlib import Path

from seatrial.checker.citation import Citation, cite_replay
from seatrial.checker.trace.replay import Replay
from seatrial.render.bilingual import CHINESE
from seatrial.render.language import localize


def page_citation(replayed: Replay, path: Path | None = None) -> Citation | None:
    """Return what ``seatrial cite`` prints for a trace, or None if it no longer reproduces.

    A browser cannot run the engines, so its citation of a new trace gives the command that replays `path`.
    """
    if replayed.finding is None:
        return None
    return cite_replay(replayed, path, may_search=sys.platform != "emscripten")


def encode_citation(citation: Citation | None) -> dict[str, str] | None:
    """Return the texts of the dialog by their element's name. See ``createCitation`` in script.js."""
    if citation is None:
        return None
    return {"english": citation.text, "chinese": localize(citation.text, CHINESE), "bibtex": citation.bibtex}
