"""Turn the user's request into a `Question`. The command line and `seatrial.check` both call this."""

from collections.abc import Collection

from attrs import evolve

from seatrial.checker._phases.modes import can_choose
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker.case import CaseSettings, resolve_scenario
from seatrial.checker.search.checkpoint import CheckpointOpener
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.registry.modules import is_reference

PYTHON_SECONDS = 60
"""The default limit on the first search of a check from Python, so that a test of an endless model ends."""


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
    is_from_python: bool = False,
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
        is_from_python: Keeps three released differences from the command line. The user's mutant is not
            deepened by default, a reduction may replace the first search even with deepening, and that
            search has a default time limit.
    """
    needs_engine = names_engine or open_checkpoint is not None or engine.cluster is not None
    has_limit = lifts_time_limit or evolve(limits, deadlock=False) != Limits()
    has_mode = needs_engine or has_limit or deepen is not None or events is not None
    is_own_mutant = isinstance(settings.mutant, str) and is_reference(settings.mutant)
    if events is not None or settings.start_from is not None or deepen is False:
        extent = Extent.ONE_SEARCH
    elif deepen:
        extent = Extent.REQUESTED_DEEPENING
    elif is_from_python or settings.given or open_checkpoint or not is_own_mutant:
        extent = Extent.FURTHER_SEARCHES
    else:
        extent = Extent.DEFAULT_DEEPENING
    has_default_limit = is_from_python and not has_limit and events is None
    return Question(
        settings=settings,
        extent=extent,
        limits=limits,
        first_limits=Limits(seconds=PYTHON_SECONDS) if has_default_limit else limits,
        engine=engine,
        never=never,
        events=events,
        categories=categories,
        fair=fair,
        open_checkpoint=open_checkpoint,
        chooses_mode=not has_mode and can_choose(resolve_scenario(settings.scenario), settings.given),
        may_reduce=not needs_engine,
        may_reduce_first=is_from_python or not extent.deepens,
        processes=processes,
    )
