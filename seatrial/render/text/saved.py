"""The last line of a report that was also written to a file."""

from pathlib import Path
from shlex import quote

from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.trust import trust_options
from seatrial.render.language import localize
from seatrial.support.text import say


def describe_saved(path: Path, trace: Trace | None, language: str, form: str | None = None) -> str:
    """Say where a report or figure is, and how to replay its trace if the file has one."""
    # Paths are inserted after translation, which adjusts the spaces around Chinese characters.
    if form == "svg":
        return localize(say("The figure is in {}", "{}"), language).format(path)
    if trace is None:
        return localize(say("The report is in {}", "{}"), language).format(path)
    options = trust_options(trace.scenario, trace.mutant, trace.property_source)
    command = f"seatrial replay {quote(path.as_posix())}{options}"
    template = localize(say("The report is in {}; to replay its trace: {}", "{}", "{}"), language)
    return template.format(path, command)
