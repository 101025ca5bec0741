"""Run the commands in a page's console blocks, and update the output shown there.

A command follows ``$ ``, and a line ``…`` marks omitted output. A page's commands run in order, in this
process, in a temporary directory that contains the page's example modules.
"""

import re
import shlex
import sys
from collections.abc import Iterator
from contextlib import chdir, contextmanager, redirect_stderr, redirect_stdout
from difflib import SequenceMatcher
from io import StringIO
from pathlib import Path
from shutil import copy
from tempfile import TemporaryDirectory

from seatrial.cli.main import WRONG_USAGE, main

ROOT = Path(__file__).parents[2]

SLOW = (
    "seatrial prove raft-single-change",
    "seatrial table topology",
    "seatrial check raft --real",  # this and the next need Go and etcd's Raft library
    "seatrial check raft-single-change --real",
    "seatrial check ongaro --cluster",  # it needs Ray
    "seatrial check synced:synced",  # it needs PySyncObj
    "seatrial election",
    "seatrial sizing",
    "seatrial prove raft --",
)
"""Commands too slow for ``make test-all``. ``make deep`` checks them."""

CONSOLE = re.compile(r"(?<=^```console\n).*?(?=^```$)", re.DOTALL | re.MULTILINE)
COMMAND = re.compile(r"^\$ (seatrial .*)\n((?:(?!\$ ).*\n)*)", re.MULTILINE)
MODULE = re.compile(
    r"(?:as `(\w+\.py)`:\n\n)?^```python\n(?:# (\w+\.py)\n)?(.*?)^```$", re.DOTALL | re.MULTILINE
)
"""Matches an example module, named either just before its code block or in its first line."""

COPIED = re.compile(r"\]\((?:\.\./)+(examples/[\w/]+\.(?:py|json|yaml))\)")
"""Matches a link to an example module or data file in the repository."""

TIME = re.compile(r"\d[\d.,]* s\b(?:,\s+[\d,]+\s+(?:states|steps)/s)?")
"""Matches timings, which differ between runs."""

WIDTH = 100
"""The width of command output without a terminal."""

MIN_SIMILARITY = 0.5
"""The minimum similarity for a line to count as a reworded version of another."""


def with_transcripts(page: str, *, slow: bool) -> tuple[str, dict[str, str]]:
    """Rerun a page's slow or fast commands. Return the updated page and any plots that they wrote."""

    def replace(shown: re.Match[str]) -> str:
        command, output = shown.groups()
        if command.startswith(SLOW) is not slow:
            return shown.group()
        return f"$ {command}\n{_update_excerpts(command, output, printed(command))}"

    with _page_directory(page):
        text = CONSOLE.sub(lambda block: COMMAND.sub(replace, block.group()), page)
        return text, {plot.name: plot.read_text(encoding="utf-8") for plot in Path().glob("*.svg")}


def printed(command: str) -> str:
    """Run a command in this process, and return what it prints."""
    out, err = StringIO(), StringIO()
    try:
        with redirect_stdout(out), redirect_stderr(err):
            main(shlex.split(command)[1:])
    except SystemExit as error:
        if error.code == WRONG_USAGE:
            raise ValueError(f"{command}\n{err.getvalue()}") from error
    return out.getvalue()


@contextmanager
def _page_directory(page: str) -> Iterator[None]:
    """Enter a temporary directory with the page's example modules, and unload them afterwards."""
    modules = {
        caption or comment: text for caption, comment, text in MODULE.findall(page) if caption or comment
    }
    path = list(sys.path)
    with TemporaryDirectory() as directory, chdir(directory):
        for name, text in modules.items():
            Path(name).write_text(text, encoding="utf-8")
        for example in COPIED.findall(page):
            copy(ROOT / example, ".")
        yield
        written = [file.stem for file in Path().glob("*.py")]  # includes files created by commands
    sys.path[:] = path
    for name in written:
        sys.modules.pop(name, None)


def _update_excerpts(command: str, shown: str, output: str) -> str:
    """Replace each outdated excerpt in `shown` with the matching lines of `output`."""
    output = re.sub(r"\n{3,}", "\n\n", output.strip("\n")) + "\n"
    parts, lines, begin = re.split(r"^ *…\n", shown, flags=re.MULTILINE), output.splitlines(), 0
    if len(parts) == 1 and _normalize(shown) != _normalize(output):
        return _with_times(shown, output)
    for index, part in enumerate(parts):
        if _normalize(part) in _normalize(output):
            continue
        first, *_, last = [*part.splitlines()] * 2  # doubled, so that a single line is both
        begin = _nearest(command, first, lines, begin)
        end = _nearest(command, last, lines, begin) + 1
        while end < len(lines) and _is_wrapped(lines[end - 1], lines[end]):
            end += 1
        parts[index] = _with_times(part, "\n".join(lines[begin:end]) + "\n")
    return "…\n".join(parts)


def _normalize(text: str) -> str:
    """Normalize timings and line breaks, for comparison."""
    return " ".join(TIME.sub("… s", " ".join(text.split())).split())


def _with_times(old_output: str, new_output: str) -> str:
    """Copy the old timings into new output, since they were measured on an idle machine."""
    times = [match.group() for match in TIME.finditer(old_output)]
    return (
        TIME.sub(lambda _: times.pop(0), new_output)
        if len(times) == len(TIME.findall(new_output))
        else new_output
    )


def _is_wrapped(line: str, after: str) -> bool:
    """Return whether `after` continues `line` because its first word did not fit."""
    return bool(after.strip()) and len(line) + 1 + len(after.split(maxsplit=1)[0]) > WIDTH


def _nearest(command: str, wanted: str, lines: list[str], begin: int) -> int:
    """Return the index of the line most similar to `wanted`, searching from `begin`."""
    similarity = [SequenceMatcher(None, wanted.strip(), line.strip()).ratio() for line in lines[begin:]]
    best = max(similarity, default=0.0)
    if best < MIN_SIMILARITY:
        raise LookupError(f"{command}: no output resembles {wanted!r}; update the excerpt in the page")
    return begin + similarity.index(best)
