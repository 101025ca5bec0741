"""The command ``zoo``: every known mutant, found by a search, explained, and compared with a control."""

from collections.abc import Sequence
from contextlib import closing, nullcontext
from functools import partial
from pathlib import Path

import click
from attrs import evolve

from seatrial.checker.cli.folder import folder_options
from seatrial.checker.cli.options import MEMORY, RUNS, SECONDS, SEED, report_options
from seatrial.checker.cli.output import publish
from seatrial.checker.cli.screen import progress_of, words_of_search, words_of_walks
from seatrial.checker.render import FORMS
from seatrial.checker.render.text.simulation import Walked, render_walks, walked_json, walks_json
from seatrial.checker.render.text.zoo import explained_json, render_exhibit, render_walk, render_zoo, zoo_json
from seatrial.checker.search.folder import Folder, OpenFolder
from seatrial.checker.search.simulation import Plan
from seatrial.checker.search.verdict import INTERRUPTED, Limits
from seatrial.checker.search.verdict import exit_code as code_of
from seatrial.checker.zoo import (
    LIMITS,
    Controls,
    Exhibit,
    Hunted,
    exhibits,
    exit_code,
    find_exhibit,
    hunt,
    walk,
)
from seatrial.checker.zoo_checkpoint import ZooCheckpoint
from seatrial.core.catalogue import scenario_name
from seatrial.core.errors import WrongUsage

MIB = 2**20


@click.command()
@click.argument("mutant", required=False)
@click.option(
    "--all", "controlled", is_flag=True, help="also search the control of each: the correct protocol"
)
@click.option(
    "--scenario",
    metavar="NAME",
    help="only mutants of this scenario, a name or my_module:scenario",
)
@click.option(
    "--by",
    type=click.Choice(["search", "simulation"], case_sensitive=False),
    default="search",
    help="search: breadth first, for the shortest run [default]; simulation: random runs",
)
@click.option("--seed", type=SEED, metavar="N", help="seed of --by simulation [0]")
@click.option(
    "--runs", type=RUNS, metavar="N", help=f"maximum number of runs of --by simulation [{Plan().runs}]"
)
@click.option(
    "--time-limit", type=SECONDS, default=LIMITS.seconds, help="stop a search after this many seconds [300]"
)
@click.option(
    "--max-memory",
    type=MEMORY,
    default=(LIMITS.memory or 0) // MIB,
    metavar="MIB",
    help="stop a search when the program uses this much memory [6144]",
)
@folder_options
@report_options()
def zoo(  # noqa: PLR0917  # click passes every option by name
    mutant: str | None,
    scenario: str | None,
    by: str,
    seed: int | None,
    runs: int | None,
    time_limit: float,
    max_memory: int,
    form: str | None,
    output: Path | None,
    folder: OpenFolder | None,
    *,
    controlled: bool,
) -> int:
    """Find every mutant by a search, and list them; or explain MUTANT: its mistake, its rule, its trace.

    With --all the control of each is searched, too: the correct protocol with the same parameters.

    Here a mutant is expected to violate its property, so that is no failure as with `seatrial check`. Exit
    codes: 0 each mutant violated its property, and each control holds; 12 a mutant survived, or a control is
    violated; 20 incomplete: a limit ended a search, or random runs found nothing; 130 interrupted; 2 wrong
    usage.
    """
    if mutant is not None and controlled:
        raise WrongUsage(f"--all is for all mutants, and {mutant} is one (expected one of the two)")
    if mutant is None and form in FORMS:
        raise WrongUsage(
            f"--format {form} shows one trace, and each mutant has one (expected the name of a mutant)"
        )
    if by == "search" and (seed is not None or runs is not None):
        raise WrongUsage("--seed and --runs are for random runs (expected --by simulation with them)")
    if by == "simulation" and controlled:
        raise WrongUsage(
            "--all searches the controls, and random runs cannot exhaust one (expected either --all or "
            "--by simulation)"
        )
    if folder is not None and (mutant is not None or by == "simulation"):
        raise WrongUsage("a folder keeps what was found of all mutants (expected no --checkpoint with one)")
    scenario = scenario and scenario_name(scenario)
    chosen = exhibits(scenario) if mutant is None else (find_exhibit(mutant, scenario),)
    if not chosen:
        raise WrongUsage(f"the zoo has no mutant of {scenario} (see seatrial zoo)")
    if by == "simulation":
        plan = Plan(runs or Plan().runs, seed=seed or 0, seconds=time_limit, late=None)
        return _walk(chosen, plan, form, output, mutant, memory=max_memory * MIB)
    limits = Limits(seconds=time_limit, memory=max_memory * MIB)
    of = {"command": "zoo", "mutants of": scenario, "controls": controlled}
    with nullcontext() if folder is None else closing(folder(of)) as mine:
        return _hunt(chosen, limits, form, output, mutant, folder=mine, controlled=controlled)


def _hunt(
    chosen: Sequence[Exhibit],
    limits: Limits,
    form: str | None,
    output: Path | None,
    mutant: str | None,
    *,
    folder: Folder | None,
    controlled: bool,
) -> int:
    controls, hunted = Controls(limits), list[Hunted]()
    checkpoint = None if folder is None else ZooCheckpoint(folder, chosen)
    with progress_of(len(chosen), words_of_search) as progress:
        for number, exhibit in enumerate(chosen, start=1):
            name = exhibit.name if exhibit.is_exhausted else f"{exhibit.name}, which may take minutes"
            stored = None if checkpoint is None else checkpoint.restore(exhibit, controls)
            found = stored or hunt(exhibit, limits, progress(number, name))
            if controlled and not found.interrupted:
                tell = progress(number, f"{exhibit.name}, control")
                found = evolve(found, control=controls.of(exhibit, tell))
            hunted.append(found)
            if found.interrupted:
                break
            if checkpoint is not None:
                checkpoint.add(found)
    if mutant is None:
        publish(zoo_json(hunted), lambda _: render_zoo(hunted), form, output)
    else:
        first = hunted[0]
        publish(explained_json(first), partial(render_exhibit, first), form, output, first.trace)
    return exit_code(hunted)


def _walk(
    chosen: Sequence[Exhibit],
    plan: Plan,
    form: str | None,
    output: Path | None,
    mutant: str | None,
    *,
    memory: int,
) -> int:
    """Look for mutants by random runs; those that violate a liveness property only are none to find so."""
    walked, left = list[Walked](), [one for one in chosen if one.liveness is not None]
    if mutant is not None and left:
        raise WrongUsage(
            f"{mutant} violates the liveness property {left[0].hunt.killed_by}, which finite runs cannot "
            "show (expected no --by simulation)"
        )
    with progress_of(len(chosen), words_of_walks) as progress:
        for number, exhibit in enumerate(chosen, start=1):
            if exhibit not in left:
                walked.append((exhibit, walk(exhibit, plan, progress(number, exhibit.name), memory)))
                if walked[-1][1].simulation.interrupted:
                    break
    if mutant is None:
        publish(walks_json(walked, left), lambda _: render_walks(walked, left), form, output)
    else:
        (first,) = walked
        publish(walked_json(*first), partial(render_walk, *first), form, output, first[1].trace)
    if any(report.simulation.interrupted for _, report in walked):
        return INTERRUPTED
    return code_of(is_wrong=False, is_open=any(report.trace is None for _, report in walked))
