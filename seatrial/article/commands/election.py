"""The command ``election``: how long there is no leader. Times are in ms."""

from fractions import Fraction
from pathlib import Path
from typing import Any

import click

from seatrial.article.commands.options import plot_option, seed_option, trials_option
from seatrial.article.render.charts import election_chart
from seatrial.article.render.plot import draw
from seatrial.article.render.studies import render_study
from seatrial.article.render.words import Speaker
from seatrial.article.studies import elections, heartbeats
from seatrial.article.studies.clock import MS, Span
from seatrial.article.studies.study import conduct
from seatrial.checker.cli.options import FORMATS, Value, language_option, report_options
from seatrial.checker.cli.output import publish, write_text
from seatrial.checker.cli.screen import progress_line, words_of_walks
from seatrial.core.catalogue import find_protocol
from seatrial.core.errors import WrongUsage

STUDIES = {"crash": elections.STUDY, "heartbeats": heartbeats.STUDY}

ONLY_WITH = {"crash": ("spread", "apart", "broadcast", "vary", "logs", "plot"), "heartbeats": ("every",)}
"""The options that apply to one study only."""

LEAST, MOST = 1, 5_000
"""Milliseconds that a time-out can have."""


def _time(said: str) -> int | None:
    """Return a time in microseconds that was typed in milliseconds."""
    return int(Fraction(said) * MS) if 0 < Fraction(said) <= MOST else None


def _span(said: str) -> Span | None:
    low, high = (Fraction(one) * MS for one in said.split("-"))
    return (int(low), int(high)) if LEAST * MS <= low <= high <= MOST * MS else None


def _variation(text: str) -> tuple[int, int] | None:
    return Fraction(text).as_integer_ratio() if 0 <= Fraction(text) <= 1 else None


VARIATION = Value("PART", _variation, "a fraction from 0 to 1, such as 1/2")
SPREAD = Value(
    "MS", lambda text: _span(f"150-{150 + Fraction(text)}"), f"milliseconds from 0 to {MOST - 150:,}"
)
TIME = Value("MS", _time, f"milliseconds, more than 0 and up to {MOST:,}, such as 15")
SPAN = Value(
    "LOW-HIGH",
    _span,
    f"LOW-HIGH in milliseconds, from {LEAST} to {MOST:,}, the lower one first, such as 150-300",
)
SERVERS = Value("N", int, "an integer from 3 to 7")


@click.command()
@click.option(
    "--what",
    type=click.Choice(list(STUDIES), case_sensitive=False),
    default="crash",
    help="what goes wrong: the leader crashes, or its heartbeats are lost or late [crash]",
)
@click.option("--servers", type=SERVERS, help="servers in the group, 3 to 7 [5]")
@click.option(
    "--timeouts",
    type=SPAN,
    multiple=True,
    metavar="LOW-HIGH",
    help="election time-outs in ms; give it again for another row [those of Figure 16; heartbeats: 150-300]",
)
@click.option("--spread", type=SPREAD, multiple=True, help="short for --timeouts from 150 to 150 + MS")
@click.option("--apart", type=TIME, help="each next server's time-outs are longer by this [0]")
@click.option("--broadcast", type=TIME, help="mean time until all have answered a request [15]")
@click.option(
    "--request",
    type=TIME,
    metavar="MS",
    help="mean time for a request to arrive, part of --broadcast [a sixth of it; heartbeats: 3]",
)
@click.option("--vary", type=VARIATION, help="transit times vary by up to this fraction of their mean [1/3]")
@click.option(
    "--every", type=TIME, multiple=True, help="heartbeat interval; may be repeated [75, 100 and 140]"
)
@click.option(
    "--logs",
    type=click.Choice(["different", "equal"], case_sensitive=False),
    help="each server's log is shorter than that of the one before, or all are alike [different]",
)
@click.option("--mutant", metavar="NAME", help="with this mutant, a name or my_module:MyMutant")
@trials_option
@seed_option
@plot_option
@language_option
@report_options(FORMATS)
def election(  # noqa: PLR0917  # click passes every option by name
    what: str,
    mutant: str | None,
    trials: int,
    seed: int,
    plot: Path | None,
    language: str | None,
    form: str | None,
    output: Path | None,
    **options: Any,
) -> int:
    """Crash a leader again and again, and measure how long the group has no leader.

    With --what heartbeats, measure how often a follower starts an election although the leader is alive.

    The times are drawn from the seed: the same seed prints the same, byte for byte.
    """
    given = {name: said for name, said in options.items() if said not in {None, ()}}
    for study, names in ONLY_WITH.items():
        for name in names:
            if study != what and {**given, "plot": plot}.get(name) is not None:
                raise WrongUsage(
                    f"--{name} does not apply to --what {what}. Remove it, or use --what {study}."
                )
    if "spread" in given:
        given["timeouts"] = (*given.get("timeouts", ()), *given.pop("spread"))
    for name in given.keys() & {"timeouts", "every"}:
        given[name] = tuple(dict.fromkeys(given[name]))
    if "logs" in given:
        given["logs_differ"] = given.pop("logs") == "different"
    if "broadcast" in given:
        given.setdefault("request", max(given["broadcast"] // 6, 1))
    protocol = None if mutant is None else find_protocol(mutant)
    with progress_line(words_of_walks) as tell:
        conducted = conduct(STUDIES[what], given, trials, seed, tell, mutant=protocol)
    speaker = Speaker(language or "en")
    code = publish(conducted.as_json(), lambda _: render_study(conducted, speaker), form, output)
    if plot is not None:
        write_text(plot, draw(election_chart(conducted), speaker))
    return code
