"""Options that the article's commands share."""

import click

from seatrial.checker.cli.options import SEED, TRIALS, Output

trials_option = click.option(
    "--trials", type=TRIALS, default=1000, metavar="N", help="trials for each measured row [1000]"
)
seed_option = click.option("--seed", type=SEED, default=0, metavar="N", help="seed of the random numbers [0]")
plot_option = click.option(
    "--plot", type=Output(".svg"), help="draw a chart of the result into this SVG file"
)
