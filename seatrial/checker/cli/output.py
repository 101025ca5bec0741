"""What becomes of a report: it is printed in a form, or its trace is, and written to a file."""

import json
import os
import shutil
from collections.abc import Callable
from pathlib import Path
from shlex import quote
from typing import TYPE_CHECKING

from seatrial.checker.cli.errors import blamed
from seatrial.checker.cli.main import WRONG_USAGE
from seatrial.checker.cli.screen import complain, dump, say
from seatrial.checker.render import FORMS
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.trust import trust_options
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage

if TYPE_CHECKING:
    from seatrial.checker.render.html.words import Caption
    from seatrial.checker.trace.narrative import Narrative


def publish(
    report: Json,
    text: "Callable[[Narrative | None], str]",
    form: str | None,
    output: Path | None,
    trace: Trace | None = None,
    *,
    language: str | None = None,
    claim: "Caption | None" = None,
    is_document: bool = False,
) -> int:
    """Print a report in a form, or else its `text`, which may tell its trace; with a file, print the text.

    The file has the report in the form, or else as JSON. In a form of a trace, which is one of
    `seatrial.checker.render.FORMS`, there is only that; a page opens in the `language`, and begins
    with the `claim` that the trace decides. With `is_document`, the `text` is a file format, too: it is
    printed as UTF-8 when redirected.

    Returns the exit code of a command that has no verdict: 2 if something could not be written. A verdict
    stays what it is.
    """

    def made(form: str, *, is_file: bool) -> str | None:
        if form == "json":
            return json.dumps(report, indent=2, ensure_ascii=False) if is_file else dump(report)
        if form not in FORMS:
            return text(None if trace is None else _narrative(trace))
        if trace is None:
            return None
        # The formats are loaded only where there is something to show.
        from seatrial.checker.render.formats import shown  # noqa: PLC0415
        from seatrial.checker.trace.replay import replay  # noqa: PLC0415

        return shown(replay(trace), form, language, claim)

    on_screen = made("text" if output else form or "text", is_file=False)
    is_written = on_screen is None or say(
        on_screen, is_document=output is None and (is_document or form in FORMS)
    )
    in_file = made(form or "json", is_file=True) if output else on_screen
    if in_file is None:
        complain(f"there is no trace to show as {form}: the verdict is {report['verdict']}")
    elif output:
        is_written &= save(output, f"{in_file}\n")
        if is_written:
            say(f"\nThe report is in {output}{_again(output, trace) if form in {None, 'json'} else ''}")
    return 0 if is_written else WRONG_USAGE


def _again(output: Path, trace: Trace | None) -> str:
    """Return how to run a trace again that is in a file."""
    if trace is None:
        return ""
    options = trust_options(trace.scenario, trace.mutant)
    return f"; to run its trace again: seatrial replay {quote(output.as_posix())}{options}"


def _narrative(trace: Trace) -> "Narrative | None":
    """Return the narrative of a trace; None if it fails, as a description may: the rest is still reported."""
    from seatrial.checker.trace.narrator import narrate  # noqa: PLC0415  # as above
    from seatrial.checker.trace.replay import replay  # noqa: PLC0415

    try:
        return narrate(replay(trace))
    except Exception as error:
        said = str(error) if isinstance(error, WrongUsage) else blamed(error)
        if said is None:  # the checker's own
            raise
        complain(f"no more is told of the trace than its steps: {said}")
        return None


def save(path: Path, text: str) -> bool:
    """Write a text to a file. If that fails, say so and return False: what was found is not lost with it."""
    try:
        write_text(path, text)
    except WrongUsage as error:
        complain(str(error))
        return False
    return True


def write_text(path: Path, text: str) -> None:
    """Write a text to a file: all of it, or what was there before stays."""
    # A device, a pipe or a link (/dev/stdout is one) stays what it is.
    stays = path.is_symlink() or (path.exists() and not path.is_file())
    try:
        if stays or not os.access(path.parent, os.W_OK):
            path.write_text(text, encoding="utf-8")
        else:
            _replace(path, text)
    except OSError as error:
        raise WrongUsage(f"{path} cannot be written: {error.strerror}") from error


def _replace(path: Path, text: str) -> None:
    """Put a file with this text in the place of another, if any, whose permissions it takes over."""
    beside = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        beside.write_text(text, encoding="utf-8", newline="\n")
        if path.exists():
            shutil.copymode(path, beside)
        beside.replace(path)
    except BaseException:
        beside.unlink(missing_ok=True)
        raise
