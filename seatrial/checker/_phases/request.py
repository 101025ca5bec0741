"""Turn the user's request into a `Question`. The command line and `seatrial.check` both call this."""

from collections.abc import Collection

from attrs import evolve

from seatrial.checker._phases.modes import can_choose
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker.case import CaseSettings, resolve_scenario
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.core.parameter import without_events_parameters
from seatrial.registry.modules import is_reference


def question_of(
    settings: CaseSettings,
    *,
    deepen: bool | None,
    limits: Limits,
    engine: Engine,
    never: Collection[str],
    events: int | None,
    categories: Collection[str] | None,
    names_engine: bool = False,
    lifts_time_limit: bool = False,
    fair: bool = True,
    open_checkpoint: CheckpointOpener | None = None,
    processes: int = 1,
    default_seconds: float | None = None,
    is_command: bool = False,
    is_strict: bool = False,
) -> Question:
    """Decide from the user's options which searches a check may run.

    Args:
        settings: The model to check.
        deepen: Whether to deepen, or None if the user has not said.
        limits: The limits that the user has set.
        engine: The search engine and its options.
        never: Witnesses, properties and action kinds that need not occur.
        events: The length of the sequences of failures to search, if the user has given one.
        categories: The categories of those failures, if the user has chosen some.
        names_engine: Whether the user has selected the engine by name, even the default one.
        lifts_time_limit: Whether the user has asked for no time limit at all.
        fair: Whether liveness properties keep their fairness assumptions.
        open_checkpoint: Opens the checkpoint directory of the first search.
        processes: How many searches with a reduction may run at once.
        default_seconds: The time after which the first search gives up. It is ignored if the user has set
            or lifted a limit, or has given `events`, `categories` or an `EventsParameter`.
        is_command: Whether the request comes from the command line; see `Question.is_plain_command`.
        is_strict: Whether a remark that may be true of a correct model fails the check too.
    """
    scenario = resolve_scenario(settings.scenario)
    needs_engine = names_engine or open_checkpoint is not None or engine.cluster is not None
    has_limit = lifts_time_limit or evolve(limits, deadlock=False) != Limits()
    has_mode = needs_engine or deepen is not None or events is not None
    mutant = settings.mutant
    is_own_mutant = isinstance(mutant, str) and is_reference(mutant)
    if isinstance(mutant, type):
        is_own_mutant = scenario.find_mutation_test(mutant) is None
    if events is not None or settings.start_from is not None or deepen is False:
        extent = Extent.ONE_SEARCH
    elif deepen:
        extent = Extent.REQUESTED_DEEPENING
    elif is_own_mutant and open_checkpoint is None:
        extent = Extent.DEFAULT_DEEPENING
    else:
        extent = Extent.FURTHER_SEARCHES
    step_values = without_events_parameters(scenario.parameters, settings.given)
    asks_for_events = events is not None or categories is not None or step_values != settings.given
    return Question(
        settings=settings,
        extent=extent,
        limits=limits,
        first_limits=limits if has_limit or asks_for_events else evolve(limits, seconds=default_seconds),
        engine=engine,
        never=never,
        events=events,
        categories=categories,
        fair=fair,
        open_checkpoint=open_checkpoint,
        is_plain_command=is_command and not settings.given,
        chooses_mode=not has_mode and can_choose(scenario, settings.given),
        asks_for_all_states=has_limit and not asks_for_events,
        may_reduce=not needs_engine or mutant is not None,
        may_reduce_first=not needs_engine,
        processes=processes,
        is_strict=is_strict,
    )
