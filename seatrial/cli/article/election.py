"""The ``election`` command, which simulates Raft elections. Time options are in milliseconds."""

from fractions import Fraction
from pathlib import Path
from typing import Any

import click

from seatrial.article.render.charts import election_chart
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.plot import draw
from seatrial.article.render.studies import render_study
from seatrial.article.studies import elections, heartbeats
from seatrial.article.studies.study import run_study
from seatrial.cli.article.options import mutant_option, plot_option, seed_option, trials_option
from seatrial.cli.options import FORMATS, ParsedType, language_option, report_options
from seatrial.cli.output import publish, write_text
from seatrial.cli.screen import format_simulation_progress, progress_line
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import find_protocol
from seatrial.teaching.timing.clock import MS, Span

STUDIES = {"crash": elections.STUDY, "heartbeats": heartbeats.STUDY}

STUDY_OPTIONS = {"crash": ("spread", "apart", "broadcast", "vary", "logs", "plot"), "heartbeats": ("every",)}
"""Options that apply to only one study."""

MIN_MS, MAX_MS = 1, 5_000
"""The allowed range of a timeout."""


def _time(text: str) -> int | None:
    """Parse milliseconds into microseconds. Return None if the value is out of range."""
    return int(Fraction(text) * MS) if 0 < Fraction(text) <= MAX_MS else None


def _span(text: str) -> Span | None:
    low, high = (Fraction(bound) * MS for bound in text.split("-"))
    return (int(low), int(high)) if MIN_MS * MS <= low <= high <= MAX_MS * MS else None


def _variation(text: str) -> tuple[int, int] | None:
    return Fraction(text).as_integer_ratio() if 0 <= Fraction(text) <= 1 else None


VARIATION = ParsedType("FRACTION", _variation, "a fraction from 0 to 1, such as 1/2")
SPREAD = ParsedType(
    "MS", lambda text: _span(f"150-{150 + Fraction(text)}"), f"milliseconds from 0 to {MAX_MS - 150:,}"
)
TIME = ParsedType("MS", _time, f"milliseconds, more than 0 and up to {MAX_MS:,}, such as 15")
SPAN = ParsedType(
    "LOW-HIGH",
    _span,
    f"LOW-HIGH in milliseconds, from {MIN_MS} to {MAX_MS:,}, the lower one first, such as 150-300",
)
SERVERS = ParsedType("N", int, "an integer from 3 to 7")


@click.command()
@click.option(
    "--study",
    "study_name",
    type=click.Choice(list(STUDIES), case_sensitive=False),
    default="crash",
    help="Fault to simulate: a leader crash, or lost and late heartbeats. [default: crash]",
)
@click.option("--servers", type=SERVERS, help="Number of servers, 3 to 7. [default: 5]")
@click.option(
    "--timeouts",
    type=SPAN,
    multiple=True,
    metavar="LOW-HIGH",
    help=(
        "Election timeout range in ms. Repeat for more rows. [default: the ranges in Figure 16 of the Raft "
        "paper; 150-300 for heartbeats]"
    ),
)
@click.option("--spread", type=SPREAD, multiple=True, help="Shorthand for --timeouts from 150 to 150 + MS.")
@click.option(
    "--stagger", "apart", type=TIME, help="Offset between successive servers' timeouts. [default: 0]"
)
@click.option("--broadcast", type=TIME, help="Mean time until all peers respond to a request. [default: 15]")
@click.option(
    "--request",
    type=TIME,
    metavar="MS",
    help="Mean transit time of a request. [default: a sixth of --broadcast; 3 for heartbeats]",
)
@click.option(
    "--jitter",
    "vary",
    type=VARIATION,
    help="Vary transit times by up to this fraction of their mean. [default: 1/3]",
)
@click.option(
    "--heartbeat-interval",
    "every",
    type=TIME,
    multiple=True,
    help="Heartbeat interval. Repeatable. [default: 75, 100 and 140]",
)
@click.option(
    "--logs",
    type=click.Choice(["different", "equal"], case_sensitive=False),
    help="Start with logs of decreasing or equal length. [default: different]",
)
@mutant_option
@trials_option
@seed_option
@plot_option
@language_option
@report_options(FORMATS)
def election(  # noqa: PLR0917  # click passes every option by name
    study_name: str,
    mutant: str | None,
    trials: int,
    seed: int,
    plot: Path | None,
    language: str | None,
    form: str | None,
    output: Path | None,
    **options: Any,
) -> int:
    """Simulate Raft elections and measure the time without a leader after a crash.

    With --study heartbeats, measure how often a follower starts an election although the leader is alive.
    The same seed always produces identical output.
    """
    settings = {name: value for name, value in options.items() if value not in {None, ()}}
    for study, names in STUDY_OPTIONS.items():
        for name in names:
            if study != study_name and {**settings, "plot": plot}.get(name) is not None:
                option = next(param.opts[-1] for param in election.params if param.name == name)
                raise WrongUsage(
                    f"{option} does not apply to --study {study_name}. Remove it, or use --study {study}."
                )
    if "spread" in settings:
        settings["timeouts"] = (*settings.get("timeouts", ()), *settings.pop("spread"))
    for name in settings.keys() & {"timeouts", "every"}:
        settings[name] = tuple(dict.fromkeys(settings[name]))
    if "logs" in settings:
        settings["logs_differ"] = settings.pop("logs") == "different"
    if "broadcast" in settings:
        settings.setdefault("request", max(settings["broadcast"] // 6, 1))
    protocol = None if mutant is None else find_protocol(mutant)
    with progress_line(format_simulation_progress) as on_progress:
        result = run_study(STUDIES[study_name], settings, trials, seed, on_progress, mutant=protocol)
    formatter = Formatter(language or "en")
    code = publish(result.as_json(), lambda _: render_study(result, formatter), form, output)
    if plot is not None:
        write_text(plot, draw(election_chart(result), formatter))
    return code
