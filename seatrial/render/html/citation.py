"""The citation of a trace, as the dialog of a page shows it."""

from pathlib import Path

from seatrial.checker.citation import cite_replay
from seatrial.checker.trace.replay import Replay
from seatrial.render.bilingual import text_pair


def page_citation(replayed: Replay, path: Path | None = None) -> dict[str, str] | None:
    """Return the parts of what ``seatrial cite`` prints for a trace, or None if it no longer reproduces.

    `path` is a link that holds the trace, if there is one. See ``createCitation`` in script.js.
    """
    if replayed.finding is None:
        return None
    citation = cite_replay(replayed, path)
    english, chinese = text_pair(citation.text)
    return {"english": english, "chinese": chinese, "bibtex": citation.bibtex, "command": citation.command}
