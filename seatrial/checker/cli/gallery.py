"""The command ``gallery``: traces as a small site; `seatrial.checker.render.html.site` makes it."""

from pathlib import Path

import click

from seatrial.checker.cli.options import Output, trace_drivers, trace_modules
from seatrial.checker.cli.output import write_text
from seatrial.checker.cli.screen import complain, progress_line, say
from seatrial.checker.render.html.course import course_in
from seatrial.checker.render.html.site import INDEX, files_in, players_of, site_of, to_play
from seatrial.checker.render.text.lines import counted
from seatrial.checker.trace.file import written
from seatrial.checker.trace.library import SHIPPED
from seatrial.checker.zoo import exhibits, hunt
from seatrial.core.errors import WrongUsage

ZOO = "zoo"
"""The folder, among the traces, of those that the mutants' hunts find."""


@click.command()
@click.argument("folder", type=Output(is_folder=True))
@click.option(
    "--traces",
    type=click.Path(path_type=Path),
    metavar="FOLDER",
    help="directory to search for trace files [./traces if it exists, else the built-in traces]",
)
@click.option(
    "--hunt", "anew", is_flag=True, help="search for every mutant first, and write the traces found"
)
@click.option(
    "--play", is_flag=True, help="also write pages on which one goes on from each step (takes minutes)"
)
@trace_modules
@trace_drivers
def gallery(folder: Path, traces: Path | None, drivers: tuple[str, ...], *, anew: bool, play: bool) -> int:
    """Write to FOLDER a page for each trace, and an index of them, with a course if there is one.

    Each trace is replayed while its page is made; exit code 2 if one no longer shows its violation.
    """
    if traces is None:
        traces = Path("traces") if anew or Path("traces").is_dir() else SHIPPED
    if anew:
        Output(is_folder=True).check(traces, "--traces")
        _hunt(traces / ZOO)
    count = len(files_in(traces))
    with progress_line() as tell:
        pages, players = players_of(traces, tell, drivers) if play else ({}, {})
        site = pages | site_of(traces, players, drivers)
        site |= {lesson.to_play: to_play(lesson, tell) for lesson in course_in(traces, drivers)}
    folder.mkdir(exist_ok=True)
    for name, page in site.items():
        write_text(folder / name, f"{page}\n")
    say(f"{counted(count, 'trace')}: {folder / INDEX}")
    return 0


def _hunt(folder: Path) -> None:
    """Hunt every mutant of the catalogue, and write its trace to a file of its name."""
    folder.mkdir(parents=True, exist_ok=True)
    for exhibit in exhibits():
        complain(f"hunting {exhibit.name}")
        found = hunt(exhibit)
        if found.trace is None:
            raise WrongUsage(f"{exhibit.name} was not found: {found.verdict} (expected a violation)")
        write_text(folder / f"{exhibit.name}.json", written(found.trace))
