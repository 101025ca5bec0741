"""The command ``check``: search every reachable state of a scenario."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

import click

from seatrial.checker.check import check as run_check
from seatrial.checker.cli.errors import suspecting
from seatrial.checker.cli.folder import folder_options
from seatrial.checker.cli.limits import LimitedCommand
from seatrial.checker.cli.options import (
    COUNT,
    MEMORY,
    SECONDS,
    WORKERS,
    case_options,
    never_option,
    report_options,
)
from seatrial.checker.cli.output import publish
from seatrial.checker.cli.screen import complain, progress_line
from seatrial.checker.render import FORMS
from seatrial.checker.render.text.report import render_report
from seatrial.checker.report import Report
from seatrial.checker.search.engines import NAMES as ENGINES
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.folder import OpenFolder
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage


@click.command(cls=LimitedCommand)
@case_options
@click.option("--deadlock", is_flag=True, help="also look for states in which nothing but a fault is enabled")
@click.option("--max-states", type=COUNT, metavar="N", help="stop after N distinct states")
@click.option("--time-limit", type=SECONDS, help="stop after this many seconds")
@click.option("--max-depth", type=COUNT, metavar="N", help="visit only states within N actions of the start")
@click.option(
    "--max-memory",
    type=MEMORY,
    help="stop when the program uses this much memory [up to 75% of usable memory]; "
    "with --checkpoint, have files for the rest",
)
@folder_options
@click.option(
    "--engine",
    type=click.Choice(ENGINES, case_sensitive=False),
    default=ENGINES[0],
    help="which engine searches",
)
@click.option(
    "--symmetry", is_flag=True, help="count states that differ only in interchangeable names as one"
)
@click.option("--no-fairness", is_flag=True, help="check liveness properties without assuming any fairness")
@never_option
@click.option(
    "--coverage", is_flag=True, help="say how often each rule of the protocol was called, and which never"
)
@click.option(
    "--deepen/--no-deepen",
    "deepens",
    default=None,
    help="then widen the bounds step by step, until --time-limit [60 s]; this is the default for a mutant of "
    "your own where no parameter is given",
)
@click.option("--workers", type=WORKERS, default="1", help="number of threads; auto: one per processor")
@click.option(
    "--cluster",
    metavar="ADDRESS",
    help="share the search out to a cluster of Ray; auto: the one that this machine is in; local:3: three "
    "processes here, to try it",
)
@report_options()
def check(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    mutant: str | None,
    stated: str | None,
    max_states: int | None,
    time_limit: float | None,
    max_depth: int | None,
    max_memory: int | None,
    folder: OpenFolder | None,
    engine: str,
    workers: int,
    cluster: str | None,
    never: tuple[str, ...],
    form: str | None,
    output: Path | None,
    *,
    coverage: bool,
    deepens: bool | None,
    deadlock: bool,
    symmetry: bool,
    no_fairness: bool,
) -> int:
    """Search every reachable state of SCENARIO, a name or my_module:scenario, within its bounds.

    Exit codes: 0 everything holds, and every state was visited; 12 a property is violated; 13 a liveness
    property is violated; 11 deadlock; 14 vacuous: nothing is violated, but a witness, a property or a kind of
    action never occurred, and --never does not name it; 20 incomplete: a limit ended the search, or a
    liveness property is undetermined at a bound; 130 interrupted; 2 wrong usage. With a witness as the
    --property: 0 it was reached; 12 it was not, though every state was visited.
    """
    limits = Limits(
        states=max_states,
        seconds=time_limit,
        memory=None if max_memory is None else max_memory * 2**20,
        depth=max_depth,
        deadlock=deadlock,
    )
    how = Engine(engine, workers, symmetry, cluster=cluster)
    if deepens and folder:
        raise WrongUsage("invalid --deepen: it is many searches, and a folder keeps one (expected none)")
    if deepens is None:
        deepens = folder is None and mutant is not None and ":" in mutant and not given
    with progress_line() as tell, suspecting(scenario, mutant):

        def search(parameters: Mapping[str, object], limits: Limits) -> Report:
            return run_check(
                scenario,
                parameters,
                mutant=mutant,
                property=stated,
                limits=limits,
                engine=how,
                fair=not no_fairness,
                tell=tell,
                never=never,
                coverage=coverage,
                folder=folder,
            )

        if deepens:
            from seatrial.checker.deepen import deepen  # noqa: PLC0415  # it loads the simulation, too

            report = deepen(search, given, limits)
        else:
            report = search(given, limits)
    publish(report.as_json(), partial(render_report, report), form, output, report.trace)
    if form in FORMS and output is None and report.violated_without_mutant:
        complain(f"the mutant {mutant} always returned what the correct rule returns: it did not cause this")
    if folder is not None and report.result.stopped_by:
        complain(
            "to go on from what is kept: the same command, with --resume and this folder; "
            "a --time-limit must also cover re-verifying the checkpoint"
        )
    return report.exit_code
