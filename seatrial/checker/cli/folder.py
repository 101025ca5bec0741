"""The folder of a long run: the options for it, and the command ``status``."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial, wraps
from math import exp, log
from pathlib import Path
from time import time
from typing import Any

import click

from seatrial.checker.cli.options import FORMATS, Command, Output
from seatrial.checker.cli.screen import dump, say
from seatrial.checker.render.text.lines import paragraph
from seatrial.checker.search.folder import MARK, Folder, is_running, printable, read_mark
from seatrial.checker.search.records import Status
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage

MOST_LEVELS = 40
"""So many levels are shown, the last ones."""

MOST_FORECAST = 1_000_000
"""Levels that shrink so slowly that more than these would follow give no estimate."""


def folder_options(command: Command) -> Command:
    """Give a command the options for a folder that keeps how far it is; it gets what opens the `folder`."""

    @wraps(command)
    def run(*given: Any, checkpoint: Path | None, resume: Path | None, **named: Any) -> Any:
        if checkpoint and resume:
            raise WrongUsage("--resume goes on writing to its folder (expected no --checkpoint with it)")
        path = resume or checkpoint
        folder = None if path is None else partial(Folder, path, resumes=resume is not None)
        return command(*given, folder=folder, **named)

    run = click.option(
        "--resume", type=Path, metavar="DIR", help="go on from what a run has kept in this folder"
    )(run)
    return click.option(
        "--checkpoint",
        type=Output(is_folder=True),
        metavar="DIR",
        help="keep in this folder how far it is, for --resume and seatrial status",
    )(run)


@click.command()
@click.argument("folder", type=Path, metavar="DIR")
@click.option("--format", "form", type=FORMATS, default="text", help="how to print it [text]")
def status(folder: Path, form: str) -> None:
    """Say how far the run is that keeps itself in DIR, as of its last checkpoint.

    How much is left is reckoned from the last levels, once they get smaller: it may be half as much, or three
    times.
    """
    kept = read_mark(folder)
    told = {
        "state": "running" if is_running(folder) else "not running",
        "seconds_ago": round(time() - (folder / MARK).stat().st_mtime),
        "run": kept["of"],
        **{name: value for name, value in kept["told"].items() if name in Status.__annotations__},
    }
    levels = told.get("levels", [])
    if levels and "verdict" not in told:
        told["states_left"] = left_after([size for size in levels if size][:-1])
    say(dump(told) if form == "json" else "\n".join(map(printable, _lines(**told))))


def _lines(
    state: str, seconds_ago: int, run: Mapping[str, Json], verdict: str | None = None, **told: Any
) -> Iterator[str]:
    yield f"{verdict or state}; the last checkpoint is {seconds_ago:,} s old"
    shown = [f"{name} {value}" for name, value in run.items() if value and name != "source code"]
    yield from paragraph(", ".join(shown), "  ")
    if not any(told.get("levels", ())) or not {"seconds", "transitions"} <= told.keys():
        yield from paragraph(", ".join(f"{name} {value}" for name, value in told.items()), "  ")
        return
    sizes, seconds = [size for size in told["levels"] if size], told["seconds"]
    rate = sum(sizes) / max(seconds, 0.001)
    steps = told["transitions"]
    yield f"  {sum(sizes):,} states, {steps:,} transitions, {seconds:,.0f} s, {rate:,.0f} states/s"
    last = ["…"] * (len(sizes) > MOST_LEVELS) + [f"{size:,}" for size in sizes[-MOST_LEVELS:]]
    yield from paragraph(f"states by level: {', '.join(last)}", "  ", "    ")
    if verdict is None and told["states_left"] is None:
        yield "  how many are left cannot be said yet: the levels do not get smaller"
    elif verdict is None:
        more = told["states_left"]
        yield f"  about {more:,} states left ({more / rate:,.0f} s), if levels get smaller as the last did"


def left_after(levels: Sequence[int]) -> int | None:
    """Reckon how many states come after these levels, if they get smaller as the last did; else None."""
    if len(levels) < 7 or levels[-1] >= levels[-4]:
        return None
    first, middle, last = map(log, levels[-7::3])
    rate, change = (last - middle) / 3, min(0.0, (last - 2 * middle + first) / 9)
    size, more = float(levels[-1]), 0.0
    for _ in range(MOST_FORECAST):
        if size < 1:
            return int(more)
        rate += change
        size *= exp(rate)
        more += size
    return None
