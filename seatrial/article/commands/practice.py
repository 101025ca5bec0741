"""The command ``practice``: what more masters bring, and what they cost."""

from fractions import Fraction
from pathlib import Path

import click

from seatrial.article.commands.options import plot_option, seed_option, trials_option
from seatrial.article.render.charts import practice_chart
from seatrial.article.render.plot import draw
from seatrial.article.render.studies import render_practice
from seatrial.article.render.words import Speaker
from seatrial.article.studies import writes
from seatrial.article.studies.practice import LEDGERS
from seatrial.article.studies.study import conduct
from seatrial.checker.cli.options import FORMATS, PROBABILITY, language_option, report_options
from seatrial.checker.cli.output import publish, write_text
from seatrial.checker.cli.screen import progress_line, words_of_walks
from seatrial.core.encoding import with_fractions
from seatrial.core.errors import WrongUsage


@click.command()
@click.option(
    "--host-availability", "up", type=PROBABILITY, default="0.99", help="each host is up with probability P"
)
@trials_option
@seed_option
@plot_option
@language_option
@report_options(FORMATS)
def practice(
    *,
    up: Fraction,
    trials: int,
    seed: int,
    plot: Path | None,
    language: str | None,
    form: str | None,
    output: Path | None,
) -> int:
    """Print availability, cost and write latency of 1 to 9 masters, exact; P is, too: 0.99, 99/100.

    Which number is best depends on what an hour without a cluster costs: it is printed between which
    prices each number is the cheapest. The last table measures write latency on the model.
    """
    if not 0 < up < 1:
        raise WrongUsage(f"invalid --host-availability: {up} (expected more than 0, less than 1)")
    with progress_line(words_of_walks) as on_progress:
        measured = conduct(writes.STUDY, {}, trials, seed, on_progress)
    report = {
        "host_availability": str(up),
        **{name: [*map(with_fractions, ledger.rows(up))] for name, ledger in LEDGERS.items()},
        "assumptions": [ledger.assumption for ledger in LEDGERS.values()],
        "measured": measured.as_json(),
    }
    speaker = Speaker(language or "en")
    code = publish(report, lambda _: render_practice(up, measured, speaker), form, output)
    if plot is not None:
        write_text(plot, draw(practice_chart(up), speaker))
    return code
