"""``seatrial simulate``: look for violations with random runs."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path
from time import monotonic
from typing import TYPE_CHECKING, Any

import click
from attrs import evolve

from seatrial.checker.case import CaseSettings, build_case
from seatrial.checker.search.checkpoint import HEADER_FILE, CheckpointOpener, read_header
from seatrial.cli._review import review_document
from seatrial.cli.checkpoint import checkpoint_options, with_resumed_model
from seatrial.cli.errors import mentioning_mutant
from seatrial.cli.limits import LimitedCommand
from seatrial.cli.options import (
    DELAYS,
    MEMORY,
    RUNS,
    SECONDS,
    SEED,
    STEPS,
    WEIGHT,
    addition_options,
    case_options,
    is_given,
    language_option,
    never_option,
    report_options,
)
from seatrial.cli.output import opens_as_trace, publish, require_text, verbose_report_option
from seatrial.cli.scenario_command import refuse_events_parameters
from seatrial.cli.screen import format_simulation_progress, progress_line
from seatrial.cli.streams import print_error
from seatrial.core.errors import WrongUsage
from seatrial.core.lists import read_names
from seatrial.registry.modules import is_reference
from seatrial.render.language import ENGLISH
from seatrial.support.cleanup import with_cleanup

if TYPE_CHECKING:
    from seatrial.checker.fuzzing.simulation_report import SimulationReport

STRATEGIES = ["failures", "kinds", "uniform", "swarm", "macro-steps"]

_RANDOM_RUN_OPTIONS = ("runs", "steps", "seed", "weights", "recovery_steps")

COSTLY_RUNS = 200
"""The default for a scenario with a failure model, in which ten runs take about a second."""


@click.command(cls=LimitedCommand)
@click.option(
    "--runs",
    type=RUNS,
    default=10_000,
    help="Number of runs. [default: 10000; for the full Kubernetes model 200, unless you give a time limit, "
    "a checkpoint, a starting run or code of your own]",
)
@click.option("--steps", type=STEPS, default=200, help="Maximum number of steps per run. [default: 200]")
@click.option("--seed", type=SEED, default=0, metavar="N", help="Random seed. [default: 0]")
@click.option(
    "--strategy",
    type=click.Choice(STRATEGIES, case_sensitive=False),
    help="How to choose actions. failures injects partitions, crashes and delays, as in pytest. kinds, "
    "uniform and swarm are plain random walks. macro-steps runs only the search of --max-delays. "
    "[default: failures]",
)
@click.option(
    "--max-delays",
    type=DELAYS,
    metavar="N",
    help="Afterwards, search the runs in which messages arrive at once, except for up to N delayed ones. "
    "[default: no search with the strategy failures, otherwise 1]",
)
@click.option(
    "--recovery-steps",
    type=click.IntRange(min=0),
    metavar="N",
    help="End each run by repairing all faults and taking up to N fair steps, then check liveness. "
    "[default: 0 for no check, unless the scenario sets another]",
)
@click.option(
    "--weight", "weights", type=WEIGHT, multiple=True, help="Make an action kind X times as likely."
)
@click.option("--time-limit", type=SECONDS, help="Stop after this time, such as 90 or 10m.")
@click.option(
    "--max-memory",
    type=MEMORY,
    help="Stop at this memory use, such as 4G. [default: up to 75% of usable memory]",
)
@checkpoint_options
@never_option
@case_options
@addition_options
@verbose_report_option
@language_option
@report_options()
@with_cleanup
def simulate(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    runs: int,
    steps: int,
    seed: int,
    strategy: str | None,
    recovery_steps: int | None,
    weights: tuple[tuple[str, float], ...],
    time_limit: float | None,
    max_memory: int | None,
    never: tuple[str, ...],
    mutant: str | None,
    property_name: str | None,
    properties: tuple[str, ...],
    start_from: str | None,
    form: str | None,
    output: Path | None,
    open_checkpoint: CheckpointOpener | None,
    *,
    verbose: bool = False,
    language: str | None = None,
    max_delays: int | None = None,  # absent if the scenario has a parameter of that name
) -> int:
    """Look for violations in random runs of SCENARIO, and shrink any run that fails.

    Random runs are not exhaustive, so the verdict is never HOLDS. If they find nothing, a quarter as many
    runs follow with larger values for the size bounds that you did not set, such as --terms.

    Exit codes: 12 a property is violated; 13 a liveness property is violated; 14 a required witness, property
    or action cannot occur; 20 no violation was found; 130 interrupted; 2 invalid usage.
    """
    # Imported late to keep --help fast.
    from seatrial.checker.fuzzing.plan import Plan, Strategy  # noqa: PLC0415
    from seatrial.checker.fuzzing.related_runs import simulate_with_related  # noqa: PLC0415

    started = monotonic()
    require_text(form, output, verbose=verbose)
    refuse_events_parameters(given)
    given = with_resumed_model(scenario, given)

    settings = CaseSettings.of(scenario, given, mutant, property_name, properties, start_from)
    model = settings.scenario
    if model.failure_model() and not (is_given("runs") or time_limit or open_checkpoint):
        # seatrial's own rules are tested elsewhere, but a bug in the user's code may need every run.
        if properties or start_from or is_reference(scenario) or is_reference(mutant):
            print_error(f"{runs:,} runs of this model take many minutes; for fewer, use --runs {COSTLY_RUNS}")
        else:
            runs = COSTLY_RUNS
    goals = model.settled_goals() if recovery_steps == 0 else ()
    for goal in goals:
        if goal.name in read_names(property_name or ""):
            raise WrongUsage(f"{goal.name} is checked only in a recovery; remove --recovery-steps 0")
    stored = _stored_settings()
    strategy = strategy or (stored["strategy"] if stored.get("strategy") in STRATEGIES else "failures")
    if recovery_steps is None and stored and not stored.get("recovery steps"):
        recovery_steps = 0
    if max_delays is not None:
        case = build_case(evolve(settings, property=None, properties=(), is_random=True))
        if not any(kind.for_message for kind in case.system.kinds):
            raise WrongUsage("--max-delays has no effect, because the model sends no messages; remove it")
    elif strategy != "failures":
        max_delays = 1
    search_only = strategy == "macro-steps"
    if search_only:
        _refuse_options_of_random_runs()
    sampling = Strategy.KINDS if search_only else Strategy(strategy)
    plan = Plan(
        0 if search_only else runs,
        steps,
        seed,
        sampling,
        dict(weights),
        time_limit,
        max_delays,
        recovery_steps or 0,
    )
    with progress_line(format_simulation_progress) as on_progress, mentioning_mutant(scenario, mutant):
        report = simulate_with_related(
            settings,
            plan,
            default_recovery=recovery_steps is None and property_name is None,
            on_progress=on_progress,
            never=never,
            open_checkpoint=open_checkpoint,
            memory=max_memory and max_memory * 2**20,
        )
    report = evolve(report, total_seconds=monotonic() - started)
    _publish_report(report, form, output, language, verbose=verbose)
    return report.exit_code


def _publish_report(
    report: "SimulationReport", form: str | None, output: Path | None, language: str | None, *, verbose: bool
) -> None:
    from seatrial.render.text.simulation import simulation_lines  # noqa: PLC0415
    from seatrial.render.text.simulation_answer import answer_of  # noqa: PLC0415  # as above

    answer = answer_of(report)
    if opens_as_trace(form, output):  # the last line names the file instead
        answer = evolve(answer, replay=None)
    text = partial(simulation_lines, report, verbose=verbose, language=language or ENGLISH, answer=answer)
    document = (
        None if report.trace else review_document(answer, form, language, unmet=report.simulation.unmet)
    )
    publish(report.as_json(), text, form, output, report.trace, language=language, document=document)


def _refuse_options_of_random_runs() -> None:
    for option in click.get_current_context().command.params:
        if option.name in _RANDOM_RUN_OPTIONS and is_given(option.name):
            raise WrongUsage(
                f"{option.opts[0]} has no effect, because --strategy macro-steps makes no random runs; "
                "remove one of the two"
            )


def _stored_settings() -> Mapping[str, Any]:
    """Return the settings of the checkpoint to resume. They may differ from the current defaults."""
    directory = click.get_current_context().params["resume"]
    if directory is None or not (directory / HEADER_FILE).is_file():
        return {}
    return dict(read_header(directory)["of"])
