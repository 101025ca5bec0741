"""The ``sizing`` command, which compares control-plane sizes by availability, cost and latency."""

from fractions import Fraction
from pathlib import Path

import click

from seatrial.article.render.charts import practice_chart
from seatrial.article.render.formatter import Formatter
from seatrial.article.render.plot import draw
from seatrial.article.render.studies import render_practice
from seatrial.article.studies import writes
from seatrial.article.studies.practice import EXACT_TABLES
from seatrial.article.studies.study import run_study
from seatrial.cli.article.options import plot_option, seed_option, trials_option
from seatrial.cli.options import FORMATS, availability_option, language_option, report_options
from seatrial.cli.output import publish, write_text
from seatrial.cli.screen import format_simulation_progress, progress_line
from seatrial.core.encoding import with_fractions
from seatrial.core.errors import WrongUsage


@click.command()
@availability_option
@trials_option
@seed_option
@plot_option
@language_option
@report_options(FORMATS)
def sizing(
    *,
    up: Fraction,
    trials: int,
    seed: int,
    plot: Path | None,
    language: str | None,
    form: str | None,
    output: Path | None,
) -> int:
    """Compare availability, cost and write latency for 1 to 9 control-plane nodes.

    The best size depends on the cost of an hour of downtime, so the report gives the range of costs for which
    each size is cheapest. All tables are exact except the last, which measures write latency on the model.
    """
    if not 0 < up < 1:
        raise WrongUsage(f"invalid --host-availability: {up}. Use a value strictly between 0 and 1.")
    with progress_line(format_simulation_progress) as on_progress:
        measured = run_study(writes.STUDY, {}, trials, seed, on_progress)
    report = {
        "host_availability": str(up),
        **{name: [*map(with_fractions, table.rows(up))] for name, table in EXACT_TABLES.items()},
        "assumptions": [table.assumption for table in EXACT_TABLES.values()],
        "measured": measured.as_json(),
    }
    formatter = Formatter(language or "en")
    code = publish(report, lambda _: render_practice(up, measured, formatter), form, output)
    if plot is not None:
        write_text(plot, draw(practice_chart(up), formatter))
    return code
