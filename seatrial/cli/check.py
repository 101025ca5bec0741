"""``seatrial check``: search every reachable state of a scenario."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import click

from seatrial.checker.case import CaseSettings
from seatrial.checker.plan import run_check
from seatrial.checker.plan.question import Listener, Method, Question, Resources
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import NAMES as ENGINES
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import INTERRUPTED, Limits, Result
from seatrial.cli.check_report import publish_report
from seatrial.cli.checkpoint import checkpoint_options, with_resumed_model
from seatrial.cli.errors import mentioning_mutant
from seatrial.cli.forecast import is_routine, quicker_commands, refuse_oversized, with_forecast
from seatrial.cli.limits import LimitedCommand
from seatrial.cli.options import (
    COUNT,
    MEMORY,
    SECONDS,
    WORKERS,
    addition_options,
    case_options,
    is_given,
    language_option,
    never_option,
    report_options,
)
from seatrial.cli.output import require_text, verbose_report_option
from seatrial.cli.screen import search_progress
from seatrial.cli.streams import print_error
from seatrial.core.lists import read_names
from seatrial.core.scenario import Scenario
from seatrial.support.cleanup import with_cleanup
from seatrial.support.platform import cpu_count
from seatrial.support.shrinking import keeping_failure

EXIT_CODES = """\b
Exit codes:
  0    All properties hold (or the selected witness is reachable).
  11   Deadlock.
  12   A safety property is violated (or the selected witness is unreachable).
  13   A liveness property is violated, or the protocol stops making progress.
  14   Vacuous: a required witness, property or action never occurred.
  20   Incomplete: a limit was hit, or liveness is undetermined at a bound.
  130  Interrupted.
  2    Invalid usage.
"""

REPORT_OPTIONS = frozenset({"form", "output", "language", "verbose", "coverage", "strict"})
"""The options that do not affect the search."""


@click.command(cls=LimitedCommand, epilog=EXIT_CODES)
@case_options
@addition_options
@click.option(
    "--method",
    type=click.Choice([method.value for method in Method], case_sensitive=False),
    help="Run only one kind of stage: searches of states, sequences of Kubernetes failures, or random "
    "runs. [default: all that apply]",
)
@click.option(
    "--events",
    type=COUNT,
    help="For the full Kubernetes model, search every sequence of N failures and repairs, settling after "
    "each. [default: 1, or 2 if you allow two host failures or cuts]",
)
@click.option(
    "--categories",
    metavar="NAMES",
    help="For the full Kubernetes model, try only these failures: host, zone, partition, condition or "
    "program.",
)
@click.option("--deadlock", is_flag=True, help="Also report states in which only faults are enabled.")
@click.option("--max-states", type=COUNT, help="Stop after N distinct states.")
@click.option("--time-limit", type=SECONDS, help="Stop after this time, such as 90 or 10m.")
@click.option("--max-depth", type=COUNT, help="Explore at most N steps from the initial state.")
@click.option(
    "--max-memory",
    type=MEMORY,
    help="Stop at this memory use, such as 4G. With --checkpoint, spill to disk instead. "
    "[default: up to 75% of usable memory]",
)
@checkpoint_options
@click.option(
    "--engine",
    type=click.Choice(ENGINES, case_sensitive=False),
    default=ENGINES[0],
    help=f"Select the search engine. [default: {ENGINES[0]}]",
)
@click.option("--symmetry", is_flag=True, help="Merge states that differ only in interchangeable names.")
@click.option("--no-fairness", is_flag=True, help="Check liveness without fairness assumptions.")
@never_option
@click.option(
    "--strict",
    is_flag=True,
    help="Also fail for remarks that may be true of a correct model, such as an extra search that "
    "did not finish.",
)
@click.option("--coverage", is_flag=True, help="Report how often each protocol rule was called.")
@click.option(
    "--deepen/--no-deepen",
    "should_deepen",
    default=None,
    help="Repeat the search with growing bounds until --time-limit, or for about a minute. "
    "On by default for your own mutant, within the bounds that you set. --no-deepen runs one exhaustive "
    "search, without the extra searches of the scenario. Random runs may follow it.",
)
@click.option(
    "--workers",
    type=WORKERS,
    default="1",
    help="Search on N CPUs, or all with auto. Not the number of worker nodes. "
    "[default: 1 for each search; independent searches run side by side]",
)
@click.option(
    "--cluster",
    metavar="ADDRESS",
    help="Distribute the search over a Ray cluster. Use auto for this machine's cluster, or local:3 "
    "for three local processes.",
)
@verbose_report_option
@language_option
@report_options()
@with_cleanup  # the report replays the trace, which should not wait again for a call that never ends
def check(  # noqa: PLR0917  # click passes every option by name
    scenario: str,
    given: Mapping[str, object],
    mutant: str | None,
    property_name: str | None,
    properties: tuple[str, ...],
    start_from: str | None,
    max_states: int | None,
    time_limit: float | None,
    max_depth: int | None,
    max_memory: int | None,
    open_checkpoint: CheckpointOpener | None,
    engine: str,
    workers: int,
    cluster: str | None,
    never: tuple[str, ...],
    language: str | None,
    form: str | None,
    output: Path | None,
    *,
    coverage: bool,
    should_deepen: bool | None,
    deadlock: bool,
    symmetry: bool,
    no_fairness: bool,
    verbose: bool = False,
    strict: bool = False,
    method: str | None = None,
    events: int | None = None,
    categories: str | None = None,
) -> int:
    """Search every reachable state of SCENARIO, within its bounds, for a property violation.

    SCENARIO is a name from `seatrial list`, or my_module:scenario. The full Kubernetes model has too many
    states, so its check tries sequences of failures, and random runs for whatever those cannot cover. Its
    Markdown and HTML are a document for a design review.
    """
    require_text(form, output, verbose=verbose)
    model: Scenario = click.get_current_context().obj
    given = with_resumed_model(scenario, given)
    question = Question(
        CaseSettings.of(scenario, given, mutant, property_name, properties, start_from, coverage),
        method=None if method is None else Method(method),
        deepen=should_deepen,
        events=events,
        categories=None if categories is None else read_names(categories),
        never=never,
        deadlock=deadlock,
        fair=not no_fairness,
        resumes=is_given("resume"),
        is_strict=strict,
    )
    memory = None if max_memory is None else max_memory * 2**20
    resources = Resources(
        Limits(states=max_states, seconds=time_limit, memory=memory, depth=max_depth),
        Engine(engine, workers, symmetry, cluster=cluster),
        open_checkpoint,
        processes=workers if is_given("workers") else cpu_count(),
    )
    if not _search_options():
        refuse_oversized(model, given)
    has_limit = max_states or max_depth or time_limit
    is_planned = (
        has_limit
        or open_checkpoint
        or cluster
        or question.deepens
        or (question.is_about_events and events is None)
        or question.method is Method.RANDOM
        or is_routine(model, given, _search_options())
    )
    advice = quicker_commands(model, given, _search_options())
    with (
        search_progress() as (show_progress, on_search_start),
        mentioning_mutant(scenario, mutant),
        keeping_failure() as shrinking,
    ):
        forecast = with_forecast(show_progress, model, events, workers, advice)

        def on_search_end(result: Result, is_main: bool) -> None:  # noqa: FBT001  # a callback
            forecast.end_search(result.seconds, will_restart=result.stop is not None and is_main)

        listener = Listener(
            on_search_start=on_search_start,
            on_progress=show_progress if is_planned else forecast,
            on_search_end=on_search_end,
            on_notice=print_error,
        )
        report = run_check(question, resources, listener)
    if question.is_about_events and workers > 1:
        print_error("--workers counts CPUs, and events use one; for the cluster's size, use --worker-nodes")
    can_resume = open_checkpoint is not None and bool(report.result.stopped_by)
    publish_report(report, form, output, language, verbose=verbose, can_resume=can_resume)
    return INTERRUPTED if shrinking.is_interrupted else report.exit_code


def _search_options() -> dict[str, Any]:
    """Return the given options that affect the search, besides the scenario's parameters."""
    values = click.get_current_context().params
    others = {"scenario", "given", *REPORT_OPTIONS}
    return {name: value for name, value in values.items() if name not in others and is_given(name)}
