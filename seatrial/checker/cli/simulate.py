"""The command ``simulate``: walk through a scenario at random."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

import click

from seatrial.checker.cli.errors import suspecting
from seatrial.checker.cli.folder import folder_options
from seatrial.checker.cli.limits import LimitedCommand
from seatrial.checker.cli.options import (
    LATE,
    MEMORY,
    RUNS,
    SECONDS,
    SEED,
    STEPS,
    WEIGHT,
    case_options,
    never_option,
    report_options,
)
from seatrial.checker.cli.output import publish
from seatrial.checker.cli.screen import progress_line, words_of_walks
from seatrial.checker.search.folder import OpenFolder

STRATEGIES = ["kinds", "uniform", "swarm", "calm"]


@click.command(cls=LimitedCommand)
@click.option("--runs", type=RUNS, default=10_000, metavar="N", help="number of runs [10000]")
@click.option(
    "--steps", type=STEPS, default=200, metavar="N", help="maximum number of actions in a run [200]"
)
@click.option("--seed", type=SEED, default=0, metavar="N", help="seed of the random numbers [0]")
@click.option(
    "--strategy",
    type=click.Choice(STRATEGIES, case_sensitive=False),
    default=STRATEGIES[0],
    help="kinds [default]: every kind of action is equally likely; uniform: every enabled action is; "
    "swarm: as uniform, but each run leaves out some kinds; calm: no run, only the search that follows",
)
@click.option(
    "--late",
    type=LATE,
    default=1,
    metavar="N",
    help="then search calmly: whole exchanges, in which messages arrive at once, but for 0 to N of them [1]",
)
@click.option(
    "--weight", "weights", type=WEIGHT, multiple=True, help="make a kind of action X times as likely"
)
@click.option("--time-limit", type=SECONDS, help="stop after this many seconds")
@click.option(
    "--max-memory",
    type=MEMORY,
    help="stop when the program uses this much memory [up to 75% of usable memory]",
)
@folder_options
@never_option
@case_options
@report_options()
def simulate(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    runs: int,
    steps: int,
    seed: int,
    strategy: str,
    late: int,
    weights: tuple[tuple[str, float], ...],
    time_limit: float | None,
    max_memory: int | None,
    never: tuple[str, ...],
    mutant: str | None,
    stated: str | None,
    form: str | None,
    output: Path | None,
    folder: OpenFolder | None,
) -> int:
    """Walk through SCENARIO at random, then search it calmly; shrink a run that fails.

    Exit codes: 12 a property is violated; 14 vacuous: none is, but a witness, a property or a kind of action
    never occurred, and more runs would not change that; 20 incomplete: no run violated a property, which does
    not show that none can; 130 interrupted; 2 wrong usage.
    """
    # The walks load the machine code: only where they are used.
    from seatrial.checker.render.text.simulation import render_simulation  # noqa: PLC0415
    from seatrial.checker.search.simulation import Plan, Strategy  # noqa: PLC0415
    from seatrial.checker.simulate import simulate as run_simulation  # noqa: PLC0415

    is_calm = strategy == "calm"
    drawn = Strategy.KINDS if is_calm else Strategy(strategy)
    plan = Plan(0 if is_calm else runs, steps, seed, drawn, dict(weights), time_limit, late)
    with progress_line(words_of_walks) as tell, suspecting(scenario, mutant):
        report = run_simulation(
            scenario,
            given,
            plan,
            mutant=mutant,
            property=stated,
            tell=tell,
            never=never,
            folder=folder,
            memory=max_memory and max_memory * 2**20,
        )
    publish(report.as_json(), partial(render_simulation, report), form, output, report.trace)
    return report.exit_code
