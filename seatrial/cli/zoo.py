"""``seatrial zoo``: run the mutation tests, or explain one mutant."""

from collections.abc import Sequence
from contextlib import closing, nullcontext
from functools import partial
from pathlib import Path

import click
from attrs import evolve

from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.mutation.checkpoint import ZooCheckpoint
from seatrial.checker.mutation.zoo import (
    LIMITS,
    Controls,
    MutationResult,
    ZooEntry,
    exit_code,
    find_entry,
    run_mutation_test,
    simulate_mutant,
    zoo_entries,
)
from seatrial.checker.search.budget import MIB
from seatrial.checker.search.checkpoint import Checkpoint, CheckpointOpener
from seatrial.checker.search.verdict import INTERRUPTED, Limits
from seatrial.checker.search.verdict import exit_code as combined_exit_code
from seatrial.cli.checkpoint import checkpoint_options
from seatrial.cli.help import GroupedCommand
from seatrial.cli.options import MEMORY, RUNS, SECONDS, SEED, report_options
from seatrial.cli.output import publish
from seatrial.cli.screen import format_search_progress, format_simulation_progress, task_progress
from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import scenario_name
from seatrial.render import TRACE_FORMATS
from seatrial.render.text.simulation import (
    SimulatedMutant,
    render_simulations,
    simulation_json,
    simulations_json,
)
from seatrial.render.text.zoo import (
    mutant_json,
    render_mutant,
    render_simulated_mutant,
    render_zoo,
    zoo_json,
)


@click.command(cls=GroupedCommand)
@click.argument("mutant", required=False)
@click.option("--all", "with_controls", is_flag=True, help="Also check the control of each mutant.")
@click.option("--scenario", metavar="NAME", help="Test only the mutants of this scenario.")
@click.option(
    "--by",
    type=click.Choice(["search", "simulation"], case_sensitive=False),
    default="search",
    help="Use breadth-first search or random runs. [default: search]",
)
@click.option("--seed", type=SEED, metavar="N", help="Random seed for --by simulation. [default: 0]")
@click.option("--runs", type=RUNS, help=f"Maximum runs for --by simulation. [default: {Plan().runs}]")
@click.option(
    "--time-limit", type=SECONDS, default=LIMITS.seconds, help="Time limit for each search. [default: 300]"
)
@click.option(
    "--max-memory",
    type=MEMORY,
    default=(LIMITS.memory or 0) // MIB,
    help="Stop a search at this memory use. [default: 6G]",
)
@checkpoint_options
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
    open_checkpoint: CheckpointOpener | None,
    *,
    with_controls: bool,
) -> int:
    """Run the mutation tests, or show the bug, source code and counterexample of one MUTANT.

    A mutant is a protocol with one deliberately broken rule, and is expected to violate a property. Its
    control is the correct protocol with the same parameters.

    Exit codes: 0 every mutant was detected and every exhaustible control holds; 12 a mutant survived or a
    control is violated; 20 a limit was hit or random runs found nothing; 130 interrupted; 2 invalid usage.
    """
    if mutant is not None and with_controls:
        raise WrongUsage(f"--all tests every mutant; remove either --all or {mutant}")
    if mutant is None and form in TRACE_FORMATS:
        raise WrongUsage(f"--format {form} shows a single trace; add the name of a mutant")
    if by == "search" and (seed is not None or runs is not None):
        raise WrongUsage("--seed and --runs require --by simulation")
    if by == "simulation" and with_controls:
        raise WrongUsage("--all needs exhaustive searches; remove either --all or --by simulation")
    if open_checkpoint is not None and (mutant is not None or by == "simulation"):
        raise WrongUsage("checkpoints require a search of all mutants; remove --checkpoint or --resume")
    scenario = scenario and scenario_name(scenario)
    entries = zoo_entries(scenario) if mutant is None else (find_entry(mutant, scenario),)
    if not entries:
        raise WrongUsage(f"the zoo has no mutant of {scenario} (see seatrial zoo)")
    if by == "simulation":
        plan = Plan(runs or Plan().runs, seed=seed or 0, seconds=time_limit, late=None)
        return _simulate(entries, plan, form, output, mutant, memory=max_memory * MIB)
    limits = Limits(seconds=time_limit, memory=max_memory * MIB)
    identity = {"command": "zoo", "mutants of": scenario, "controls": with_controls}
    with nullcontext() if open_checkpoint is None else closing(open_checkpoint(identity)) as directory:
        return _search(
            entries, limits, form, output, mutant, directory=directory, with_controls=with_controls
        )


def _search(
    entries: Sequence[ZooEntry],
    limits: Limits,
    form: str | None,
    output: Path | None,
    mutant: str | None,
    *,
    directory: Checkpoint | None,
    with_controls: bool,
) -> int:
    controls, results = Controls(limits), list[MutationResult]()
    checkpoint = None if directory is None else ZooCheckpoint(directory, entries)
    with task_progress(len(entries), format_search_progress) as progress:
        for number, entry in enumerate(entries, start=1):
            name = entry.name if entry.is_exhaustible else f"{entry.name}, which may take minutes"
            stored = None if checkpoint is None else checkpoint.restore(entry, controls)
            result = stored or run_mutation_test(entry, limits, progress(number, name))
            if with_controls and not result.interrupted:
                on_progress = progress(number, f"{entry.name}, control")
                result = evolve(result, control=controls.result_for(entry, on_progress))
            results.append(result)
            if result.interrupted:
                break
            if checkpoint is not None:
                checkpoint.add(result)
    if mutant is None:
        publish(zoo_json(results), lambda _: render_zoo(results), form, output)
    else:
        first = results[0]
        publish(mutant_json(first), partial(render_mutant, first), form, output, first.trace)
    return exit_code(results)


def _simulate(
    entries: Sequence[ZooEntry],
    plan: Plan,
    form: str | None,
    output: Path | None,
    mutant: str | None,
    *,
    memory: int,
) -> int:
    """Test mutants by simulation, skipping those that violate only a liveness property."""
    results, skipped = list[SimulatedMutant](), [entry for entry in entries if entry.liveness is not None]
    if mutant is not None and skipped:
        raise WrongUsage(
            f"{mutant} violates the liveness property {skipped[0].test.killed_by}, which finite runs cannot "
            "show; remove --by simulation"
        )
    with task_progress(len(entries), format_simulation_progress) as progress:
        for number, entry in enumerate(entries, start=1):
            if entry not in skipped:
                report = simulate_mutant(entry, plan, progress(number, entry.name), memory)
                results.append((entry, report))
                if report.simulation.interrupted:
                    break
    if mutant is None:
        publish(
            simulations_json(results, skipped), lambda _: render_simulations(results, skipped), form, output
        )
    else:
        ((entry, report),) = results
        render = partial(render_simulated_mutant, entry, report)
        publish(simulation_json(entry, report), render, form, output, report.trace)
    if any(report.simulation.interrupted for _, report in results):
        return INTERRUPTED
    return combined_exit_code(
        has_violation=False, has_undecided=any(report.trace is None for _, report in results)
    )
