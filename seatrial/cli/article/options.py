"""Options that the article's commands share."""

import click

from seatrial.cli.options import SEED, TRIALS, Output

mutant_option = click.option(
    "--mutant", metavar="NAME", help="Apply a mutant, by name or as my_module:MyMutant."
)
trials_option = click.option(
    "--trials", type=TRIALS, default=1000, metavar="N", help="Trials per measured row. [default: 1000]"
)
seed_option = click.option("--seed", type=SEED, default=0, metavar="N", help="Random seed. [default: 0]")
plot_option = click.option(
    "--plot", type=Output(".svg"), help="Write a chart of the result to this SVG, PDF or PNG file."
)
